package io.barnabas.storage.log;

import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.checkpoint.AtomicFile;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.log.segment.LogSegments;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file that names the flushed segments of a log, one in each line, followed by a checksum. With it, a start can tell segments that
 * another program has removed from the work of retention and compaction. A log with a single segment needs no list.
 *
 * <p>The file's name ends with {@code .deleted}, so that Apache Kafka and release 1.0.0 delete it when they load the log. They do not
 * update the list, and it would otherwise report the segments that they delete as missing. The file may be lost, and is never flushed. Use
 * it under the log's lock.
 */
final class SegmentList {
    static final String NAME = ".segments" + LogFileNames.DELETED;

    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.UnifiedLog");

    private String written = "";

    /**
     * Reads the list, and returns the base offsets of the segments that have vanished. A segment that has the name of a deleted one has not:
     * the broker has crashed before it could update the list.
     *
     * @param names the names of the files in the directory, before {@link RecoveryFiles} has deleted any
     */
    NavigableSet<Long> readVanished(Path directory, List<String> names) throws IOException {
        if (names.contains(NAME)) {
            written = Objects.requireNonNullElse(new AtomicFile(directory.resolve(NAME)).read(), "");
        }
        String lines = written.substring(0, written.lastIndexOf('\n') + 1);
        Set<String> present = new HashSet<>(names);
        List<String> vanished = (withChecksum(lines).equals(written) ? lines : "")
                .lines()
                .filter(name -> !present.contains(name) && !present.contains(name + LogFileNames.DELETED))
                .toList();
        return LogFileNames.offsets(vanished, LogFileNames.LOG);
    }

    /** Lists the segments that have records below the recovery point. Call it before the file of a removed segment is unlinked. */
    void write(Path directory, LogSegments segments, long recoveryPoint) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (LogSegment segment : segments.all()) {
            if (segments.size() > 1 && segment.size() > 0 && segment.baseOffset() < recoveryPoint) {
                lines.append(LogFileNames.prefix(segment.baseOffset())).append(LogFileNames.LOG + "\n");
            }
        }
        String content = withChecksum(lines.toString());
        Path file = directory.resolve(NAME);
        if (content.equals(written) && (content.isEmpty() || Files.exists(file))) {
            return;
        }
        try {
            if (!content.isEmpty()) {
                writeOrShorten(file, content);
                return;
            }
        } catch (IOException e) {
            // Retention must go on, and an outdated list is worse than none.
            LOG.debug("Could not write {}, which is deleted instead", file, e);
        }
        PlatformFiles.deleteIfExists(file);
        written = "";
    }

    /**
     * A full disk has no room for a new file, and is the usual reason to remove segments by hand. So the old list then stays, without the
     * names that are no longer valid. That needs no space, and the checksum covers a write that is cut short.
     */
    private void writeOrShorten(Path file, String content) throws IOException {
        try {
            new AtomicFile(file).write(content, false);
            written = content;
        } catch (IOException e) {
            LOG.debug("Could not replace {}, which is shortened instead", file, e);
            Set<String> valid = Set.copyOf(content.lines().toList());
            String kept = withChecksum(written.lines()
                    .filter(name -> name.endsWith(LogFileNames.LOG) && valid.contains(name))
                    .map(name -> name + "\n")
                    .collect(Collectors.joining()));
            if (!kept.equals(written)) {
                try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                    channel.truncate(channel.write(StandardCharsets.US_ASCII.encode(kept)));
                }
                written = kept;
            }
        }
    }

    private static String withChecksum(String lines) {
        return lines.isEmpty() ? "" : lines + Integer.toHexString(lines.hashCode());
    }
}
