package io.barnabas.feature.tier.rules;

import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteSegment.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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

    /**
     * The broker id in a repeated COPY_FINISHED record that marks the last segment below a doubtful log start. That segment and the earlier
     * ones count as foreign. Apache's brokers accept such a record.
     */
    public static final int RETAINED = -2;

    public static Inventory of(TierView view) {
        var sorted = new Inventory(
                new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        long foreignEpoch = foreignEpochAtStart(view);
        long retainedEnd = retainedEnd(view);
        for (RemoteSegment segment : view.segments().all()) {
            if (segment.state() == State.COPY_STARTED) {
                sorted.unfinished.add(segment);
            } else if (segment.state() != State.COPY_FINISHED) {
                sorted.deleting.add(segment);
            } else if (view.lineage().contains(segment)) {
                sorted.own.add(segment);
            } else if (segment.endOffset() < view.logStartOffset()
                    && segment.endOffset() > retainedEnd
                    && Lineage.lastEpochOf(segment) > foreignEpoch) {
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
        if (!view.isEnabled()) {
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

    /**
     * Returns the segment that needs the mark {@link #RETAINED}. Once the setting is on again, nothing else would tell a start that a leader
     * has raised by mistake from one of DeleteRecords.
     */
    public static Optional<RemoteSegment> toRetain(TierView view) {
        return view.isEnabled()
                ? Optional.empty()
                : belowStart(view)
                        .max(Comparator.comparingLong(RemoteSegment::endOffset))
                        .filter(last -> last.brokerId() != RETAINED);
    }

    /** Returns the last offset that a mark covers, or -1. The deletion of a later segment proves that the earlier ones are due too. */
    private static long retainedEnd(TierView view) {
        return belowStart(view)
                .filter(each -> each.brokerId() == RETAINED)
                .filter(mark -> view.segments().expired().tailMap(Lineage.lastEpochOf(mark)).values().stream()
                        .noneMatch(end -> end > mark.endOffset()))
                .mapToLong(RemoteSegment::endOffset)
                .max()
                .orElse(-1);
    }

    private static Stream<RemoteSegment> belowStart(TierView view) {
        return view.segments().all().stream()
                .takeWhile(each -> each.startOffset() < view.logStartOffset())
                .filter(each -> each.state() == State.COPY_FINISHED && each.endOffset() < view.logStartOffset());
    }

    /** Returns the size of these segments. */
    public static long bytes(List<RemoteSegment> segments) {
        return segments.stream().mapToLong(RemoteSegment::sizeBytes).sum();
    }
}
