package io.barnabas.feature.audit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.barnabas.common.Time;
import io.barnabas.common.message.DescribeAuditLogResponseData.DescribedAuditFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One search for the newest matching lines of a file and its older parts. It cannot stop at the first matches, because
 * repetitions and summaries are written later than their time says. It waits for the disk. Not thread-safe.
 */
final class FileSearch {
    static final int MAX_LINES = 100;
    static final int MAX_SECONDS = 3;

    private static final int MAX_CHARS = 64 * 1024;

    /** More than the longest line. */
    private static final int CHUNK_BYTES = 256 * 1024;

    /** The clock of a file system can be coarse, or that of another machine. */
    private static final long CLOCK_TOLERANCE_MS = 60_000;

    private final AuditQuery query;
    private final Time time;
    private final long startNs;

    /** By position, so a line counts once although a write or a rotation during the search can show it twice. */
    private final NavigableMap<String, String> found = new TreeMap<>();

    private int foundChars;

    /** The position of the newest match for which there was no room. All found lines are after it. */
    private String dropped = "";

    private @Nullable String gap;

    FileSearch(AuditQuery query, Time time) {
        this.query = query;
        this.time = time;
        this.startNs = time.nanoseconds();
    }

    /**
     * Adds the result to the description of a file.
     *
     * @param queued the lines that were not written yet when the search began
     * @param parts the newest first. A rotation moves lines only to later ones, so the search misses none
     */
    DescribedAuditFile run(List<byte[]> queued, List<Path> parts, DescribedAuditFile file) {
        queued.forEach(line -> offer(new String(line, ISO_8859_1)));
        for (Path part : parts) {
            try {
                if (mayHaveNewerLines(part) && !read(part)) {
                    gap = "The search has ended in " + part.getFileName() + " after " + MAX_SECONDS
                            + " s. Search the older lines on the broker's machine";
                    break;
                }
            } catch (NoSuchFileException e) {
                // The part does not exist yet, or an operator has moved it away. Older ones can still be there.
            } catch (IOException e) {
                gap = part.getFileName() + " cannot be read: " + e;
            }
        }
        String lines = found.values().stream().map(line -> line + "\n").collect(Collectors.joining());
        return file.setLines(lines.getBytes(ISO_8859_1))
                .setHasOlderLines(!dropped.isEmpty())
                .setSearchProblem(gap);
    }

    private boolean mayHaveNewerLines(Path part) throws IOException {
        var attributes = Files.readAttributes(part, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        if (!attributes.isRegularFile()) {
            throw new IOException("It is not a regular file");
        }
        String latest = Entry.formatTime(attributes.lastModifiedTime().toMillis() + CLOCK_TOLERANCE_MS);
        return latest.compareTo(dropped) >= 0;
    }

    /** Reads from the end, so that a search that runs out of time has seen the newest lines. Returns false then. */
    private boolean read(Path part) throws IOException {
        try (FileChannel channel = FileChannel.open(part, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
            ByteBuffer buffer = ByteBuffer.allocate(CHUNK_BYTES);
            for (long end = channel.size(); end > 0; ) {
                if (time.nanoseconds() - startNs > TimeUnit.SECONDS.toNanos(MAX_SECONDS)) {
                    return false;
                }
                long start = Math.max(0, end - CHUNK_BYTES);
                String chunk = read(channel, start, buffer.clear().limit((int) (end - start)));
                // The chunk can begin within a line. The next chunk ends with that line, unless it is too long.
                int first = start == 0 ? 0 : chunk.indexOf('\n') + 1;
                for (int lineEnd = chunk.lastIndexOf('\n'); lineEnd >= first; ) {
                    int previousEnd = chunk.lastIndexOf('\n', lineEnd - 1);
                    offer(chunk.substring(previousEnd + 1, lineEnd));
                    lineEnd = previousEnd;
                }
                end = start + first < end ? start + first : start;
            }
            return true;
        }
    }

    private static String read(FileChannel channel, long start, ByteBuffer buffer) throws IOException {
        for (int bytes = 0; bytes >= 0 && buffer.hasRemaining(); ) {
            bytes = channel.read(buffer, start + buffer.position());
        }
        return new String(buffer.array(), buffer.arrayOffset(), buffer.position(), ISO_8859_1);
    }

    private void offer(String line) {
        String lineTime = AuditQuery.timeOf(line);
        boolean isTooOld = lineTime.compareTo(dropped) < 0 && !dropped.startsWith(lineTime);
        if (isTooOld || !query.matches(line)) {
            return;
        }
        String position = AuditQuery.positionOf(line);
        if (position.compareTo(dropped) > 0 && found.put(position, line) == null) {
            foundChars += line.length();
        }
        while (found.size() > MAX_LINES || (foundChars > MAX_CHARS && found.size() > 1)) {
            var oldest = Objects.requireNonNull(found.pollFirstEntry());
            dropped = oldest.getKey();
            foundChars -= oldest.getValue().length();
        }
    }
}
