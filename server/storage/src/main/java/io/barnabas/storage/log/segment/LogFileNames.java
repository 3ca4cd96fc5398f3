package io.barnabas.storage.log.segment;

import io.barnabas.common.TopicPartition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names Kafka gives to the files and directories of a log. */
public final class LogFileNames {
    public static final String LOG = ".log";
    public static final String INDEX = ".index";
    public static final String TIME_INDEX = ".timeindex";
    public static final String TXN_INDEX = ".txnindex";
    public static final String SNAPSHOT = ".snapshot";

    /** An empty file whose offset is the end of a segment that is rolled but not flushed. Apache Kafka ignores it. */
    public static final String UNFLUSHED = ".unflushed";

    /** A file in the place of a segment that another program has removed. Apache Kafka ignores it. */
    public static final String MISSING = ".missing";

    /** An empty file in a log that is copied anew, and is incomplete below the file's offset. Apache Kafka ignores it. */
    public static final String INCOMPLETE = ".incomplete";

    /** An empty file beside a segment whose indexes are being rebuilt, and so are incomplete. Apache Kafka ignores it. */
    public static final String INDEXING = ".indexing";

    /** The whole name of an empty file in a log in which an erasure has left empty batches. Apache Kafka ignores it. */
    public static final String EMPTY_BATCHES = "empty-batches";

    /** The suffix of a file that a later step removes from disk. */
    public static final String DELETED = ".deleted";

    /** The suffix of a file that a cleaner is still writing. */
    public static final String CLEANED = ".cleaned";

    /** The suffix of a complete replacement that is about to be swapped in. */
    public static final String SWAP = ".swap";

    /** The suffix of the directory of a partition that is being deleted. */
    public static final String DELETE_DIR = "-delete";

    /** The suffix of the directory of a replica that is being moved into this log directory. */
    public static final String FUTURE_DIR = "-future";

    /** The suffix of the directory of a log, or the tail of one, that is set aside for the operator. */
    public static final String STRAY_DIR = "-stray";

    public static final int MAX_DIR_NAME = 255;
    private static final Pattern MARKED_DIR = Pattern.compile("^(\\S+)-(\\d+)\\.(\\S+)-(delete|future|stray)$");
    private static final int DIGITS = 20;

    private LogFileNames() {}

    /** Formats an offset with 20 digits, so that names sort as their offsets do. */
    public static String prefix(long offset) {
        String digits = Long.toString(offset);
        return "0".repeat(DIGITS - digits.length()) + digits;
    }

    /** The path of a segment's file: {@code directory/<20 digits><suffix>}. */
    public static Path file(Path directory, long baseOffset, String suffix) {
        return directory.resolve(prefix(baseOffset) + suffix);
    }

    /** The names of the files in {@code directory}. */
    public static List<String> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** The offset in the name of a segment's file, or -1 if the name is no such file's. */
    public static long offset(String fileName) {
        if (fileName.length() < DIGITS + LOG.length() || !hasSegmentSuffix(fileName)) {
            return -1;
        }
        long offset = 0;
        for (int i = 0; i < DIGITS; i++) {
            int digit = fileName.charAt(i) - '0';
            if (digit < 0 || digit > 9 || offset > (Long.MAX_VALUE - digit) / 10) {
                return -1;
            }
            offset = offset * 10 + digit;
        }
        return offset;
    }

    /** The offsets in those names of a segment's files that end with this suffix. */
    public static NavigableSet<Long> offsets(List<String> names, String suffix) {
        return names.stream()
                .filter(name -> name.endsWith(suffix))
                .map(LogFileNames::offset)
                .filter(offset -> offset >= 0)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean hasSegmentSuffix(String fileName) {
        String suffix = fileName.substring(DIGITS);
        return suffix.equals(LOG)
                || suffix.equals(INDEX)
                || suffix.equals(TIME_INDEX)
                || suffix.equals(TXN_INDEX)
                || suffix.equals(SNAPSHOT)
                || suffix.equals(MISSING)
                || suffix.equals(INCOMPLETE)
                || suffix.equals(INDEXING)
                || suffix.equals(UNFLUSHED);
    }

    /** The name of a partition's directory: {@code topic-partition}. */
    public static String directoryName(TopicPartition tp) {
        return tp.topic() + "-" + tp.partition();
    }

    /** The directory name of a deleted log: {@code topic-partition.<unique id>-delete}. A long topic name is shortened. */
    public static String deleteDirectoryName(TopicPartition tp, String uniqueId) {
        return markedDirectoryName(tp, uniqueId, DELETE_DIR);
    }

    /** The directory name of a log that is to replace one in another log directory. A long topic name is shortened. */
    public static String futureDirectoryName(TopicPartition tp, String uniqueId) {
        return markedDirectoryName(tp, uniqueId, FUTURE_DIR);
    }

    /** The directory name of a log, or the tail of one, that is set aside. A long topic name is shortened. */
    public static String strayDirectoryName(TopicPartition tp, String uniqueId) {
        return markedDirectoryName(tp, uniqueId, STRAY_DIR);
    }

    private static String markedDirectoryName(TopicPartition tp, String uniqueId, String mark) {
        String end = "-" + tp.partition() + "." + uniqueId + mark;
        String topic = tp.topic();
        return topic.substring(0, Math.min(topic.length(), MAX_DIR_NAME - end.length())) + end;
    }

    /** The partition whose directory has this name, with or without a mark; empty if it is no partition's. */
    public static Optional<TopicPartition> partition(String directoryName) {
        String name = unmarked(directoryName);
        int dash = name.lastIndexOf('-');
        if (dash <= 0 || dash == name.length() - 1) {
            return Optional.empty();
        }
        try {
            int partition = Integer.parseInt(name.substring(dash + 1));
            String topic = name.substring(0, dash);
            return partition < 0 ? Optional.empty() : Optional.of(new TopicPartition(topic, partition));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** Whether a directory can belong to the topic. A mark cuts a long name short. */
    public static boolean isOf(String topic, String directoryName) {
        return partition(directoryName)
                .filter(tp -> tp.topic().equals(topic)
                        || (directoryName.length() == MAX_DIR_NAME && topic.startsWith(tp.topic())))
                .isPresent();
    }

    private static String unmarked(String directoryName) {
        if (!directoryName.endsWith(DELETE_DIR)
                && !directoryName.endsWith(FUTURE_DIR)
                && !directoryName.endsWith(STRAY_DIR)) {
            return directoryName;
        }
        Matcher marked = MARKED_DIR.matcher(directoryName);
        return marked.matches() ? marked.group(1) + "-" + marked.group(2) : directoryName;
    }

    /** True if the directory carries the mark {@code suffix}. */
    public static boolean isMarked(String directoryName, String suffix) {
        return directoryName.endsWith(suffix)
                && MARKED_DIR.matcher(directoryName).matches();
    }
}
