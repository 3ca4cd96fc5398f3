package io.barnabas.storage.log;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.storage.log.epoch.LeaderEpochFileCache;
import io.barnabas.storage.log.index.AbortedTxn;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.log.segment.SegmentScan;
import io.barnabas.storage.log.segment.SegmentSlice;
import io.barnabas.storage.log.segment.TimestampAndOffset;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Searches a log's segments. It takes no lock. Segments may be added or deleted during a call, which may fail then. */
final class LogReader {
    private final LocalLog log;

    LogReader(LocalLog log) {
        this.log = log;
    }

    /**
     * The batches from the one that holds {@code startOffset} up to {@code limit}.
     *
     * @param limit where reading stops, with its place on disk
     */
    FetchDataInfo read(
            long startOffset, int maxLength, boolean minOneMessage, LogOffsetMetadata limit, FetchIsolation isolation)
            throws IOException {
        boolean abortedTxns = isolation == FetchIsolation.TXN_COMMITTED;
        LogOffsetMetadata end = log.logEndOffsetMetadata();
        log.gaps().throwIfAnyBetween(startOffset, startOffset + 1);
        LogSegment segment = log.segments().floor(startOffset);
        if (startOffset > end.messageOffset() || segment == null) {
            throw new ApiException(
                    Errors.OFFSET_OUT_OF_RANGE,
                    "Received request for offset " + startOffset + " for partition "
                            + log.topicPartition() + ", but we only have log segments upto: "
                            + end.messageOffset() + ".");
        }
        if (startOffset >= limit.messageOffset()) {
            return empty(abortedTxns);
        }
        boolean hidesEmpty = hidesEmptyBatches(startOffset, isolation);
        long from = startOffset;
        if (hidesEmpty) {
            from = log.emptyBatches().skip(startOffset, limit.messageOffset());
            segment = log.segments().floor(from);
        }
        while (segment != null && segment.baseOffset() <= limit.segmentBaseOffset()) {
            int maxPosition = segment.baseOffset() == limit.segmentBaseOffset()
                    ? limit.relativePositionInSegment()
                    : segment.size();
            SegmentSlice slice = segment.read(from, log.endOf(segment), maxLength, maxPosition, minOneMessage);
            if (slice != null) {
                log.gaps().throwIfAnyBetween(startOffset, segment.baseOffset());
                FetchDataInfo found = found(from, segment, slice, abortedTxns);
                return hidesEmpty ? log.emptyBatches().cut(found) : found;
            }
            // The offset lies in a gap at the end of this segment: the next one starts above it.
            segment = log.segments().higher(segment.baseOffset());
        }
        log.gaps().throwIfAnyBetween(startOffset, limit.messageOffset());
        return empty(abortedTxns);
    }

    /** Whether {@link EmptyBatches} looks at a read from this offset. */
    boolean hidesEmptyBatches(long offset, FetchIsolation isolation) {
        return isolation != FetchIsolation.LOG_END && log.emptyBatches().mayFollow(offset);
    }

    /** The offset with its place on disk: that of the batch that holds it, or of the first one after it. */
    LogOffsetMetadata locate(long offset) throws IOException {
        LogOffsetMetadata end = log.logEndOffsetMetadata();
        if (offset >= end.messageOffset()) {
            return end;
        }
        // The offset may lie in missing segments at the start.
        LogSegment segment =
                log.segments().floor(Math.max(offset, log.segments().first().baseOffset()));
        while (segment != null) {
            int position = segment.positionOf(offset);
            if (position >= 0) {
                return new LogOffsetMetadata(offset, segment.baseOffset(), position);
            }
            segment = log.segments().higher(segment.baseOffset());
        }
        return end;
    }

    /** Finds the offset for a time stamp, or for a special value of {@link OffsetQuery}. */
    TimestampAndOffset search(long timestamp, long start, LeaderEpochFileCache epochs) throws IOException {
        if (timestamp == OffsetQuery.EARLIEST || timestamp == OffsetQuery.EARLIEST_LOCAL) {
            // A consumer that gets a start which is about to move would be out of range, and may jump to the end.
            log.gaps().throwIfAnyBetween(start, start + 1);
            LogSegment first = log.segments().floor(start);
            if (first != null) {
                throwIfMissing(first);
            }
            return new TimestampAndOffset(
                    -1L, start, epochs.epochForOffset(start).orElse(-1));
        }
        if (timestamp == OffsetQuery.LATEST) {
            long end = log.logEndOffset();
            return new TimestampAndOffset(-1L, end, epochs.latestEpoch().orElse(-1));
        }
        if (timestamp == OffsetQuery.MAX_TIMESTAMP) {
            // It may be in any segment. A damaged replica relies on this to find a whole one.
            log.gaps().throwIfAnyBetween(start, Long.MAX_VALUE);
            for (LogSegment segment : log.segments().all()) {
                throwIfMissing(segment);
            }
        }
        TimestampAndOffset found =
                timestamp == OffsetQuery.MAX_TIMESTAMP ? findMaxTimestamp(start) : findByTimestamp(timestamp, start);
        if (found != null && found.offset() > start) {
            // The right answer may be in the gap.
            log.gaps().throwIfAnyBetween(found.offset() - 1, found.offset());
        }
        return found == null ? TimestampAndOffset.NOT_FOUND : found;
    }

    private void throwIfMissing(LogSegment segment) throws NoSuchFileException {
        if (Files.notExists(segment.logFile()) || log.gaps().isEmptied(segment)) {
            throw new NoSuchFileException(segment.logFile().toString());
        }
    }

    /** Returns the segment boundaries before a time stamp, as {@link PartitionLog#boundariesBefore} describes. */
    List<Long> boundariesBefore(long timestamp, long start) throws IOException {
        if (timestamp == OffsetQuery.EARLIEST) {
            return List.of(start);
        }
        boolean all = timestamp == OffsetQuery.LATEST;
        List<Long> offsets = new ArrayList<>();
        if (log.segments().last().size() > 0 && (all || log.context().time().milliseconds() <= timestamp)) {
            offsets.add(log.logEndOffset());
        }
        List<LogSegment> segments = log.segments().all();
        for (int i = segments.size() - 1; i >= 0; i--) {
            // All segments before one that is old enough count as old enough, too.
            if (all || !offsets.isEmpty() || segments.get(i).lastModified() <= timestamp) {
                offsets.add(Math.max(start, segments.get(i).baseOffset()));
            }
        }
        return offsets;
    }

    /** The first record with at least this time stamp at {@code logStartOffset} or above; null if there is none. */
    @Nullable
    TimestampAndOffset findByTimestamp(long timestamp, long logStartOffset) throws IOException {
        for (LogSegment segment : log.segments().all()) {
            if (segment.mayHaveTimestampFrom(timestamp)) {
                TimestampAndOffset found = new SegmentScan(segment).findOffsetByTimestamp(timestamp, logStartOffset);
                if (found != null) {
                    return found;
                }
            }
        }
        return null;
    }

    /** The first record at {@code logStartOffset} or above that has the largest time stamp; null if there is none. */
    @Nullable
    TimestampAndOffset findMaxTimestamp(long logStartOffset) throws IOException {
        TimestampAndOffset latest = null;
        List<LogSegment> segments = log.segments().all();
        // From the end, where it mostly is.
        for (int i = segments.size() - 1; i >= 0; i--) {
            LogSegment segment = segments.get(i);
            if (latest == null || segment.maxTimestampSoFar().timestamp() >= latest.timestamp()) {
                TimestampAndOffset found = new SegmentScan(segment).findMaxTimestamp(logStartOffset);
                latest = found == null || latest != null && found.timestamp() < latest.timestamp() ? latest : found;
            }
        }
        return latest;
    }

    /** The aborted transactions that touch the offsets from {@code startOffset} up to {@code upperBound}. */
    List<AbortedTxn> abortedTxns(long startOffset, long upperBound) throws IOException {
        List<AbortedTxn> found = new ArrayList<>();
        // The offset may lie in tiered storage.
        LogSegment segment = log.segments()
                .floor(Math.max(startOffset, log.segments().first().baseOffset()));
        while (segment != null && !segment.txnIndex().collectAbortedTxns(startOffset, upperBound, found)) {
            segment = log.segments().higher(segment.baseOffset());
        }
        return found;
    }

    private FetchDataInfo found(long startOffset, LogSegment segment, SegmentSlice slice, boolean abortedTxns)
            throws IOException {
        List<AbortedTxn> aborted = null;
        if (abortedTxns) {
            long end = log.endOf(segment);
            long bound = segment.fetchUpperBoundOffset(
                            startOffset, slice.position(), slice.records().sizeInBytes())
                    .orElse(end);
            aborted = abortedTxns(startOffset, bound);
            if (log.gaps().isAnyBetween(startOffset, Long.MAX_VALUE) && hasTransactions(segment, slice)) {
                // Their markers may have been in the gap.
                log.gaps().throwIfAnyBetween(startOffset, log.logEndOffset());
            }
        }
        return new FetchDataInfo(slice.records(), slice.firstEntryIncomplete(), aborted);
    }

    private static boolean hasTransactions(LogSegment segment, SegmentSlice slice) throws IOException {
        FileBatchCursor cursor = segment.batches(slice.position());
        while (cursor.next()
                && cursor.position() - slice.position() < slice.records().sizeInBytes()) {
            if (cursor.header().isTransactional()) {
                return true;
            }
        }
        return false;
    }

    static FetchDataInfo empty(boolean abortedTxns) {
        return new FetchDataInfo(MemoryRecords.EMPTY, false, abortedTxns ? List.of() : null);
    }
}
