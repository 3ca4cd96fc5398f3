package io.barnabas.storage.log;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.log.segment.LogSegments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * The offsets whose segments another program has removed or emptied. A gap reaches from the base offset of such a segment to the next
 * segment. An empty file marks it, because a restart could not tell it from the work of retention or compaction.
 */
final class LogGaps {
    private final LogLock lock;
    private final LogSegments segments;
    private final NavigableSet<Long> starts = new ConcurrentSkipListSet<>();

    LogGaps(LogLock lock, LogSegments segments) {
        this.lock = lock;
        this.segments = segments;
    }

    /** Reads the marks among the names of a log's files. A segment that the operator has put back ends its gap. */
    void load(Path directory, List<String> names) throws IOException {
        for (String name : names) {
            long start = name.endsWith(LogFileNames.MISSING) ? LogFileNames.offset(name) : -1;
            if (start >= 0 && Files.exists(LogFileNames.file(directory, start, LogFileNames.LOG))) {
                PlatformFiles.deleteIfExists(directory.resolve(name));
            } else if (start >= 0) {
                starts.add(start);
            }
        }
    }

    /**
     * Whether another program has emptied the file of a rolled segment. Compaction leaves empty files too, but with empty indexes.
     * Thread-safe.
     */
    boolean isEmptied(LogSegment segment) {
        try {
            // "echo > FILE" leaves a line break.
            return segment != segments.last()
                    && (segment.size() > 0
                            ? Files.size(segment.logFile()) < RecordBatch.LOG_OVERHEAD
                            : segment.offsetIndex().entries()
                                            + segment.timeIndex().entries()
                                    > 0);
        } catch (IOException e) {
            // Nothing is proven. The next use of the file reports a missing one, or a failed disk.
            return false;
        }
    }

    boolean isEmpty() {
        return starts.isEmpty();
    }

    /** The base offset of the first segment, missing or not. */
    long firstOffset() {
        return Math.min(segments.first().baseOffset(), starts.isEmpty() ? Long.MAX_VALUE : starts.first());
    }

    void add(Path directory, long start) throws IOException {
        assert lock.isHeldByCurrentThread();
        Files.write(LogFileNames.file(directory, start, LogFileNames.MISSING), new byte[0]);
        starts.add(start);
    }

    /** Forgets the gaps that lie below the log start offset. */
    void removeBelow(Path directory, long logStartOffset) throws IOException {
        assert lock.isHeldByCurrentThread();
        while (!starts.isEmpty() && endOf(starts.first()) <= logStartOffset) {
            PlatformFiles.deleteIfExists(LogFileNames.file(directory, starts.first(), LogFileNames.MISSING));
            starts.pollFirst();
        }
    }

    /**
     * Returns the offset at which a truncation to this one must end the log. Records that are appended inside a gap would count as missing.
     */
    long truncationPoint(long offset) {
        long point = offset;
        while (isAnyBetween(offset, offset + 1) && isAnyBetween(point - 1, point)) {
            point = starts.lower(point);
        }
        return point;
    }

    /** Forgets the gaps that a truncation has removed. */
    void removeFrom(Path directory, long offset) throws IOException {
        assert lock.isHeldByCurrentThread();
        while (!starts.isEmpty() && starts.last() >= offset) {
            PlatformFiles.deleteIfExists(LogFileNames.file(directory, starts.last(), LogFileNames.MISSING));
            starts.pollLast();
        }
    }

    /** Whether an offset from {@code from} up to, not including, {@code to} is missing. */
    boolean isAnyBetween(long from, long to) {
        Long start = starts.lower(to);
        return start != null && from < Math.min(to, endOf(start));
    }

    /**
     * Refuses a range of offsets that touches a gap.
     *
     * @throws ApiException KAFKA_STORAGE_ERROR if {@link #isAnyBetween}
     */
    void throwIfAnyBetween(long from, long to) {
        if (isAnyBetween(from, to)) {
            throw new ApiException(
                    Errors.KAFKA_STORAGE_ERROR,
                    "A segment is missing in " + segments.last().logFile().getParent() + " below offset " + to);
        }
    }

    private long endOf(long start) {
        LogSegment next = segments.higher(start);
        return next == null ? Long.MAX_VALUE : next.baseOffset();
    }
}
