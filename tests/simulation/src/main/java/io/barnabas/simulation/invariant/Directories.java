package io.barnabas.simulation.invariant;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.files.Inode;
import io.barnabas.simulation.disk.SegmentBytes;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Walks through a log directory. It includes the directories of deleted logs and of moves. */
final class Directories {
    private static final Pattern LOG = Pattern.compile("([^.]+)-(\\d+)(\\..*)?");

    private Directories() {}

    static Optional<TopicPartition> partition(Inode log) {
        Matcher name = LOG.matcher(log.name());
        return name.matches()
                ? Optional.of(new TopicPartition(name.group(1), Integer.parseInt(name.group(2))))
                : Optional.empty();
    }

    /** Empty if this is not the directory of a log. */
    static String topic(Inode log) {
        return partition(log).map(TopicPartition::topic).orElse("");
    }

    static List<Inode> logs(Inode logDirectory) {
        return logDirectory.children().values().stream()
                .filter(each -> partition(each).isPresent())
                .toList();
    }

    static List<Inode> segments(Inode logDirectory) {
        return logs(logDirectory).stream()
                .flatMap(log -> log.children().values().stream())
                .filter(SegmentBytes::isSegment)
                .toList();
    }
}
