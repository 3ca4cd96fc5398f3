package io.barnabas.feature.tier.rules;

import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.util.ArrayList;
import java.util.List;

/**
 * The remote segments of a partition, sorted by their meaning for one log. Each list is ordered by start offset.
 *
 * @param own finished, and with records of the log
 * @param obsolete finished, and below the log start offset
 * @param foreign finished, but the log does not know their epochs. They may be the last copy of records that a replica with an empty disk
 *     or an unclean election has lost
 * @param unfinished copies that have failed, or still run
 * @param deleting their deletion has begun
 */
public record Inventory(
        List<RemoteSegment> own,
        List<RemoteSegment> obsolete,
        List<RemoteSegment> foreign,
        List<RemoteSegment> unfinished,
        List<RemoteSegment> deleting) {

    public static Inventory of(TierView view) {
        var sorted = new Inventory(
                new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        long foreignEpoch = foreignEpochAtStart(view);
        for (RemoteSegment segment : view.segments().all()) {
            if (segment.state() == State.COPY_STARTED) {
                sorted.unfinished.add(segment);
            } else if (segment.state() != State.COPY_FINISHED) {
                sorted.deleting.add(segment);
            } else if (view.lineage().contains(segment)) {
                sorted.own.add(segment);
            } else if (segment.endOffset() < view.logStartOffset() && Lineage.lastEpochOf(segment) > foreignEpoch) {
                sorted.obsolete.add(segment);
            } else {
                sorted.foreign.add(segment);
            }
        }
        return sorted;
    }

    /**
     * Returns the newest epoch whose segments below the log start may be foreign. The log has no epochs there. But if another history runs
     * through its start offset, the segments before it may be of that history.
     */
    private static long foreignEpochAtStart(TierView view) {
        if (!view.isEnabled() && !view.hasRemoteRecords()) {
            // A broker that takes the topic for a local one moves the log start to its first segment.
            return Long.MAX_VALUE;
        }
        long start = view.logStartOffset();
        int own = Lineage.epochAt(view.lineage().epochs(), start);
        return view.segments().finishedAt(start).stream()
                .filter(segment -> !view.lineage().contains(segment))
                .mapToLong(segment -> Lineage.epochAt(segment.epochs(), start))
                .filter(epoch -> epoch != own)
                .max()
                .orElse(Long.MIN_VALUE);
    }

    /** Returns the size of these segments. */
    public static long bytes(List<RemoteSegment> segments) {
        return segments.stream().mapToLong(RemoteSegment::sizeBytes).sum();
    }
}
