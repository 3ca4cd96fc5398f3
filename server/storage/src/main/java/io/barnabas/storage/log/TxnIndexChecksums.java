package io.barnabas.storage.log;

import io.barnabas.storage.log.checkpoint.AtomicFile;
import io.barnabas.storage.log.index.TransactionIndex.Checksum;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.log.segment.LogSegments;
import io.barnabas.storage.space.NoSpace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file {@code txnindex-checkpoint} of a log that has aborted transactions. A line is {@code baseOffset entries hash}. A
 * {@code .txnindex} has no checksum, and a segment need not have one. So its damage or removal would turn aborted records into
 * committed ones.
 *
 * <p>An index that does not fit its line is built again from its segment. So the file may be lost, damaged or outdated, and is never
 * flushed. Apache Kafka ignores it. Not thread-safe.
 */
public final class TxnIndexChecksums {
    private static final String NAME = "txnindex-checkpoint";
    private static final Pattern LINE = Pattern.compile("(?m)^(\\d{1,18}) (\\d{1,9}) (\\p{XDigit}{1,16})$");

    private final LogSegments segments;
    private String written = "";

    TxnIndexChecksums(LogSegments segments) {
        this.segments = segments;
    }

    /**
     * Reads the transaction indexes, and returns the segments whose index is damaged.
     *
     * @param names the names of the files in the directory
     */
    List<LogSegment> load(Path directory, List<String> names) throws IOException {
        Map<Long, Checksum> expected = new HashMap<>();
        for (String name : names) {
            if (name.endsWith(LogFileNames.TXN_INDEX)) {
                expected.put(LogFileNames.offset(name), Checksum.EMPTY);
            } else if (name.equals(NAME)) {
                written = read(directory);
            }
        }
        expected.putAll(parse(written));
        List<LogSegment> damaged = new ArrayList<>();
        for (LogSegment segment : segments.all()) {
            Checksum checksum = expected.get(segment.baseOffset());
            if (checksum != null && !segment.txnIndex().load(checksum)) {
                damaged.add(segment);
            }
        }
        return damaged;
    }

    /** Returns the checksum that the index of a segment must have had. It is empty if the file has no line for the segment. */
    public static Checksum expected(Path directory, long baseOffset) throws IOException {
        return parse(read(directory)).getOrDefault(baseOffset, Checksum.EMPTY);
    }

    private static String read(Path directory) throws IOException {
        return Objects.requireNonNullElse(new AtomicFile(directory.resolve(NAME)).read(), "");
    }

    private static Map<Long, Checksum> parse(String lines) {
        Map<Long, Checksum> checksums = new HashMap<>();
        for (Matcher line = LINE.matcher(lines); line.find(); ) {
            checksums.put(
                    Long.parseLong(line.group(1)),
                    new Checksum(Integer.parseInt(line.group(2)), Long.parseUnsignedLong(line.group(3), 16)));
        }
        return checksums;
    }

    /** Writes the file if an index has changed. Without disk space, the next call tries again. */
    void write(Path directory) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (LogSegment segment : segments.all()) {
            Checksum checksum = segment.txnIndex().checksum();
            if (checksum.entries() > 0) {
                lines.append(segment.baseOffset() + " " + checksum.entries() + " " + Long.toHexString(checksum.hash())
                        + "\n");
            }
        }
        String content = lines.toString();
        try {
            if (!content.equals(written)) {
                new AtomicFile(directory.resolve(NAME)).write(content, false);
                written = content;
            }
        } catch (IOException e) {
            if (!NoSpace.isIn(e)) {
                throw e;
            }
        }
    }
}
