package io.barnabas.storage.log.segment;

import io.barnabas.common.record.FileBatchCursor;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.index.CorruptIndexException;
import io.barnabas.storage.log.index.OffsetPosition;
import io.barnabas.storage.log.index.TimeIndexEntry;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The part of a segment below the recovery point, which need not be read again because it was flushed. Only the headers
 * between the last index entry below the point and the point itself are read.
 */
public final class TrustedPart {
    /**
     * The maximum distance between two index entries, in addition to the interval and a batch: one append of a
     * follower.
     */
    private static final int SLACK = 1024 * 1024;

    private final LogSegment segment;
    private final long recoveryPoint;

    @SuppressWarnings("NullAway.Init") // set by find()
    private TimeIndexEntry max;

    private int largestBatch;

    private TrustedPart(LogSegment segment, long recoveryPoint) {
        this.segment = segment;
        this.recoveryPoint = recoveryPoint;
    }

    /**
     * The position of the first batch that may be damaged.
     *
     * @param position the byte position in the {@code .log}
     * @param offset the end offset of the batches before it
     */
    public record End(int position, long offset) {}

    /**
     * Finds the end of the trusted part and truncates the indexes there. The caller recovers the segment from that position.
     *
     * @return null if the whole segment has to be read, because the recovery point is outside it or flushed data is missing
     */
    public static @Nullable End find(LogSegment segment, long recoveryPoint) throws IOException {
        boolean within = recoveryPoint > segment.baseOffset() && segment.size() > 0;
        if (!within || segment.offsetIndex().isMissing() || segment.timeIndex().isMissing()) {
            return null;
        }
        try {
            return new TrustedPart(segment, recoveryPoint).find();
        } catch (CorruptIndexException e) {
            return null;
        }
    }

    private @Nullable End find() throws IOException {
        segment.txnIndex().sanityCheck(segment.baseOffset());
        segment.txnIndex().truncateTo(recoveryPoint);
        OffsetPosition indexed = segment.offsetIndex().keepAscending(recoveryPoint, segment.size());
        segment.timeIndex().keepAscending(recoveryPoint);
        max = segment.timeIndex().lastEntry();
        int from = indexed == null ? 0 : indexed.position();
        End end = walk(from, indexed);
        if (end == null || end.position() - from > (long) segment.indexIntervalBytes() + largestBatch + SLACK) {
            return null;
        }
        segment.recovered(end.position() - from);
        segment.resumeMaxTimestamp(max);
        return end;
    }

    private @Nullable End walk(int from, @Nullable OffsetPosition indexed) throws IOException {
        FileBatchCursor cursor = segment.batches(from);
        long next = segment.baseOffset();
        while (next != recoveryPoint) {
            if (!BatchSearch.tryNext(cursor)) {
                return null;
            }
            RecordBatch header = cursor.header();
            if (header.headerOffset() < next || contradicts(header, cursor.position() == from ? indexed : null)) {
                return null;
            }
            if (header.lastOffset() >= recoveryPoint) {
                return new End(cursor.position(), next);
            }
            if (header.maxTimestamp() > max.timestamp()) {
                max = new TimeIndexEntry(header.maxTimestamp(), header.lastOffset());
            }
            largestBatch = Math.max(largestBatch, header.sizeInBytes());
            next = header.nextOffset();
        }
        return new End(cursor.nextPosition(), next);
    }

    /** Whether the index entry does not match the batch, or the time index has lost its entries. */
    private boolean contradicts(RecordBatch first, @Nullable OffsetPosition indexed) throws IOException {
        return indexed != null
                && (first.lastOffset() > indexed.offset()
                        || first.maxTimestamp() >= 0 && segment.timeIndex().entries() == 0);
    }
}
