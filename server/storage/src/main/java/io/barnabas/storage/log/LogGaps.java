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
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The offsets whose segments another program has removed or emptied. A gap reaches from the base offset of such a segment to the next
 * segment. A file marks it, because a restart could not tell it from the work of retention or compaction.
 *
 * <p>A gap is <em>skippable</em> if its segment has vanished while the broker was stopped. That is how operators remove a damaged segment,
 * so the rest of the log is served if no other replica has the records. Only the mark of such a gap has a content.
 */
final class LogGaps {
    private final LogLock lock;
    private final LogSegments segments;

    /** The start of each gap, and whether the gap is skippable. */
    private final NavigableMap<Long, Boolean> starts = new ConcurrentSkipListMap<>();

    LogGaps(LogLock lock, LogSegments segments) {
        this.lock = lock;
        this.segments = segments;
    }

    /** Marks a skippable gap, before the log is loaded. */
    static void markAtStart(Path directory, long start) throws IOException {
        Files.writeString(
                LogFileNames.file(directory, start, LogFileNames.MISSING), "removed while the broker was stopped\n");
    }

    /** Reads the marks among the names of a log's files. A segment that the operator has put back ends its gap. */
    void load(Path directory, List<String> names) throws IOException {
        for (String name : names) {
            long start = name.endsWith(LogFileNames.MISSING) ? LogFileNames.offset(name) : -1;
            if (start >= 0 && Files.exists(LogFileNames.file(directory, start, LogFileNames.LOG))) {
                PlatformFiles.deleteIfExists(directory.resolve(name));
            } else if (start >= 0) {
                starts.put(start, Files.size(directory.resolve(name)) > 0);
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
        return Math.min(segments.first().baseOffset(), starts.isEmpty() ? Long.MAX_VALUE : starts.firstKey());
    }

    void add(Path directory, long start) throws IOException {
        assert lock.isHeldByCurrentThread();
        Files.write(LogFileNames.file(directory, start, LogFileNames.MISSING), new byte[0]);
        starts.put(start, false);
    }

    /** The starts of the skippable gaps, in ascending order. */
    List<Long> skippable() {
        return starts.entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .toList();
    }

    boolean areAllSkippableBelow(long offset) {
        return !starts.headMap(offset).containsValue(false);
    }

    void remove(Path directory, long start) throws IOException {
        assert lock.isHeldByCurrentThread();
        PlatformFiles.deleteIfExists(LogFileNames.file(directory, start, LogFileNames.MISSING));
        starts.remove(start);
    }

    /** Forgets the gaps that lie below the log start offset. */
    void removeBelow(Path directory, long logStartOffset) throws IOException {
        assert lock.isHeldByCurrentThread();
        while (!starts.isEmpty() && endOf(starts.firstKey()) <= logStartOffset) {
            remove(directory, starts.firstKey());
        }
    }

    /**
     * Returns the offset at which a truncation to this one must end the log. Records that are appended inside a gap would count as missing.
     */
    long truncationPoint(long offset) {
        long point = offset;
        while (isAnyBetween(offset, offset + 1) && isAnyBetween(point - 1, point)) {
            point = starts.lowerKey(point);
        }
        return point;
    }

    /** Forgets the gaps that a truncation has removed. */
    void removeFrom(Path directory, long offset) throws IOException {
        assert lock.isHeldByCurrentThread();
        while (!starts.isEmpty() && starts.lastKey() >= offset) {
            remove(directory, starts.lastKey());
        }
    }

    /** Whether an offset from {@code from} up to, not including, {@code to} is missing. */
    boolean isAnyBetween(long from, long to) {
        Long start = starts.lowerKey(to);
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

    long endOf(long start) {
        LogSegment next = segments.higher(start);
        return next == null ? Long.MAX_VALUE : next.baseOffset();
    }
}
