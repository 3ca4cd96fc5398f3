package io.barnabas.feature.tier.rules;

import io.barnabas.storage.tier.RemoteSegment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The decision of a leader about the total retention. It moves the log start first, and then deletes the segments in their order.
 *
 * @param logStartOffset the new one, or the present one
 */
public record Expiry(long logStartOffset, List<RemoteSegment> deletions) {
    /**
     * The offsets and the size of a segment.
     *
     * @param endOffset the last offset, inclusive
     */
    public record Extent(long startOffset, long endOffset, long sizeBytes) {}

    /**
     * The limits of an expiry.
     *
     * @param retentionMs negative for none
     * @param retentionBytes negative for none
     * @param copyMs the time after which an unfinished copy counts as failed
     */
    public record Limits(long retentionMs, long retentionBytes, long copyMs) {}

    /**
     * Decides what has expired.
     *
     * @param local the local segments, oldest first
     */
    public static Expiry of(
            TierView view, Inventory inventory, List<Extent> local, long highWatermark, Limits limits, long nowMs) {
        long newStart = nextStart(view.logStartOffset(), inventory.own(), local, highWatermark, limits, nowMs);
        List<RemoteSegment> deletions = new ArrayList<>(inventory.obsolete());
        inventory.own().stream().filter(each -> each.endOffset() < newStart).forEach(deletions::add);
        // So an interrupted expiry leaves no gap between segments.
        deletions.sort(Comparator.comparingLong(RemoteSegment::startOffset));
        boolean keepsEarlier = false;
        for (RemoteSegment segment : inventory.foreign()) {
            // A mark must outlast the segments that it covers.
            if (!isTooOld(segment, limits, nowMs) || (keepsEarlier && segment.brokerId() == Inventory.RETAINED)) {
                keepsEarlier = true;
            } else {
                deletions.add(segment);
            }
        }
        NavigableMap<Long, Long> copied = runs(inventory.own());
        inventory.unfinished().stream()
                .filter(each -> hasFailed(each, limits.copyMs(), nowMs) && isNeedless(each, view, copied))
                .forEach(deletions::add);
        // Last, so that a segment which the store refuses to delete does not keep the others.
        deletions.addAll(inventory.deleting());
        return new Expiry(newStart, deletions);
    }

    /**
     * Returns the log start offset after the expiry.
     *
     * @param own the finished segments of the log, by start offset
     */
    public static long nextStart(
            long logStart, List<RemoteSegment> own, List<Extent> local, long highWatermark, Limits limits, long nowMs) {
        long keptFrom = keptBySize(own, local, highWatermark, limits.retentionBytes());
        long start = logStart;
        for (RemoteSegment segment : own) {
            // Offsets without a segment stop it too: their age is unknown, and their metadata may be rebuilt.
            if (segment.startOffset() > start) {
                break;
            }
            if (segment.endOffset() < highWatermark
                    && (segment.endOffset() < keptFrom || isTooOld(segment, limits, nowMs))) {
                start = Math.max(start, segment.endOffset() + 1);
            }
        }
        return start;
    }

    /** Whether an unfinished copy is so old that it will not reach the store after its deletion. */
    public static boolean hasFailed(RemoteSegment unfinished, long copyMs, long nowMs) {
        return nowMs - unfinished.eventTimestampMs() > copyMs;
    }

    /**
     * Whether no replica could rely on an unfinished copy. A former leader may finish it just before its deletion begins, and a replica
     * that sees only the first of both records deletes its local segment.
     */
    private static boolean isNeedless(RemoteSegment unfinished, TierView view, NavigableMap<Long, Long> copied) {
        Map.Entry<Long, Long> run = copied.floorEntry(Math.max(unfinished.startOffset(), view.logStartOffset()));
        return !view.lineage().contains(unfinished) || (run != null && run.getValue() >= unfinished.endOffset());
    }

    /** Returns the last offset of each unbroken run of segments by its first offset. An outage can leave thousands of copies to look up. */
    private static NavigableMap<Long, Long> runs(List<RemoteSegment> segments) {
        NavigableMap<Long, Long> runs = new TreeMap<>();
        for (RemoteSegment segment : segments) {
            Map.Entry<Long, Long> last = runs.lastEntry();
            boolean continues = last != null && segment.startOffset() <= last.getValue() + 1;
            runs.merge(continues ? last.getKey() : segment.startOffset(), segment.endOffset(), Math::max);
        }
        return runs;
    }

    private static boolean isTooOld(RemoteSegment segment, Limits limits, long nowMs) {
        long newestMs = segment.maxTimestampMs() < 0 ? segment.eventTimestampMs() : segment.maxTimestampMs();
        return limits.retentionMs() >= 0 && nowMs - newestMs > limits.retentionMs();
    }

    /**
     * Returns an offset from which on the log has at least {@code retentionBytes}, or 0. The size of an overlap is unknown, so a segment
     * does not count if it overlaps a counted one. Neither does a segment that may still be truncated.
     */
    private static long keptBySize(
            List<RemoteSegment> remote, List<Extent> local, long highWatermark, long retentionBytes) {
        if (retentionBytes < 0) {
            return 0;
        }
        List<Extent> extents = new ArrayList<>();
        remote.forEach(each -> extents.add(new Extent(each.startOffset(), each.endOffset(), each.sizeBytes())));
        extents.addAll(local);
        long from = highWatermark;
        long bytes = 0;
        for (int i = extents.size() - 1; i >= 0 && bytes < retentionBytes; i--) {
            if (extents.get(i).endOffset() < from) {
                from = extents.get(i).startOffset();
                bytes += extents.get(i).sizeBytes();
            }
        }
        return bytes < retentionBytes ? 0 : from;
    }
}
