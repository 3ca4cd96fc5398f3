package io.barnabas.feature.tier.rules;

import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.RemoteSegment;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The history of one log, which decides which remote segments belong to it. Replicas roll at different offsets, so remote segments overlap,
 * and unclean elections leave segments with other records at the same offsets.
 *
 * <p>Two logs that have the same leader epoch at an offset are equal up to that offset. So the last offset of a segment decides. The
 * earlier boundaries of epochs are not compared, because they differ between replicas that have copied a log before and after its compaction.
 *
 * @param epochs oldest first. Epochs without records do no harm
 * @param logEndOffset the end of the last epoch, exclusive
 */
public record Lineage(List<EpochEntry> epochs, long logStartOffset, long logEndOffset) {
    private static final int NO_EPOCH = -1;

    /** The later of two equal copies may replace one that the store has lost. */
    private static final Comparator<RemoteSegment> PREFERENCE =
            Comparator.comparingLong(RemoteSegment::endOffset).thenComparingLong(RemoteSegment::eventTimestampMs);

    /**
     * Whether the segment has this log's records, whatever its state. It is false if the log cannot tell: for a segment that ends below the
     * log start or the first known epoch, or that reaches beyond the log end. So false is no reason to delete it.
     */
    public boolean contains(RemoteSegment segment) {
        return has(lastEpochOf(segment), segment.endOffset());
    }

    /** Returns the finished segment of this log that includes the offset and reaches furthest; null if there is none. */
    public @Nullable RemoteSegment find(PartitionSegments segments, long offset) {
        return find(segments, offset, any -> true);
    }

    private @Nullable RemoteSegment find(PartitionSegments segments, long offset, Predicate<RemoteSegment> counts) {
        RemoteSegment best = null;
        for (RemoteSegment segment : segments.finishedAt(offset)) {
            if (contains(segment) && counts.test(segment) && (best == null || PREFERENCE.compare(segment, best) > 0)) {
                best = segment;
            }
        }
        return best;
    }

    /** Returns the first offset from {@code fromOffset} on that no finished segment of this log includes. */
    public long copiedEnd(PartitionSegments segments, long fromOffset) {
        return copiedEnd(segments, fromOffset, any -> true);
    }

    /** Like {@link #copiedEnd(PartitionSegments, long)}, with only some of the segments. */
    public long copiedEnd(PartitionSegments segments, long fromOffset, Predicate<RemoteSegment> counts) {
        long end = fromOffset;
        for (RemoteSegment next = find(segments, end, counts); next != null; next = find(segments, end, counts)) {
            end = next.endOffset() + 1;
        }
        return end;
    }

    /** Returns the log start offset, or a higher one if a leader has begun to delete finished segments of this log up to there. */
    public long expiredEnd(PartitionSegments segments) {
        long end = logStartOffset;
        for (Map.Entry<Integer, Long> expired : segments.expired().entrySet()) {
            if (has(expired.getKey(), expired.getValue())) {
                end = Math.max(end, expired.getValue() + 1);
            }
        }
        return end;
    }

    private boolean has(int epoch, long offset) {
        return epoch != NO_EPOCH
                && offset >= logStartOffset
                && offset < logEndOffset
                && epochAt(epochs, offset) == epoch;
    }

    public static int lastEpochOf(RemoteSegment segment) {
        return epochAt(segment.epochs(), segment.endOffset());
    }

    /** Returns the last epoch that starts at or below the offset. That passes over epochs without records. */
    static int epochAt(List<EpochEntry> epochs, long offset) {
        int low = 0;
        int high = epochs.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (epochs.get(middle).startOffset() <= offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low == 0 ? NO_EPOCH : epochs.get(low - 1).epoch();
    }
}
