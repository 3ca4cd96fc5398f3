package io.barnabas.feature.tier.rules;

import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.RemoteSegment;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The correction of a log that cannot read its first offset. Its epochs may be lost, a crash may have taken its start offset back, or it
 * was elected before it learned the last leader's. The start never passes a record that can be read.
 *
 * @param epochs the epochs to put before those of the log, oldest first
 * @param logStartOffset the new one, or the present one
 */
public record StartRepair(List<EpochEntry> epochs, long logStartOffset) {
    /** Returns the correction; empty if none is needed, or if the metadata may be lost. Apply it only if the metadata is up to date. */
    public static Optional<StartRepair> of(TierView view) {
        // A follower without any epoch gets one with its next record, and a leader always has one.
        if (!view.hasRemoteRecords() || view.lineage().epochs().isEmpty()) {
            return Optional.empty();
        }
        if (view.lacksEpochs()) {
            return Optional.of(restoreEpochs(view));
        }
        boolean wasNeverTiered =
                !view.isEnabled() && !view.wasTiered() && view.segments().all().isEmpty();
        long passed = wasNeverTiered ? view.localStartOffset() : view.lineage().expiredEnd(view.segments());
        long start = Math.min(passed, view.nextReadable(view.logStartOffset()));
        return start > view.logStartOffset() ? Optional.of(new StartRepair(List.of(), start)) : Optional.empty();
    }

    /** Follows the segments back from the first known epoch. The log starts where they end. */
    private static StartRepair restoreEpochs(TierView view) {
        Deque<EpochEntry> restored = new ArrayDeque<>();
        EpochEntry first = view.lineage().epochs().get(0);
        while (first.startOffset() > view.logStartOffset()) {
            Optional<RemoteSegment> previous = predecessor(view.segments(), first);
            if (previous.isEmpty()) {
                break;
            }
            List<EpochEntry> epochs = previous.get().epochs();
            for (int i = epochs.size() - 1; i >= 0; i--) {
                EpochEntry entry = epochs.get(i);
                if (entry.startOffset() < first.startOffset()) {
                    if (entry.epoch() == first.epoch()) {
                        restored.pollFirst();
                    }
                    restored.addFirst(entry);
                    first = entry;
                }
            }
        }
        return new StartRepair(List.copyOf(restored), Math.max(view.logStartOffset(), first.startOffset()));
    }

    /**
     * Finds the segment with the offset before an epoch entry. Of several histories the newest is the log's, because its leader has
     * replaced the others.
     */
    private static Optional<RemoteSegment> predecessor(PartitionSegments segments, EpochEntry next) {
        long offset = next.startOffset() - 1;
        // A deleted segment shows that the epoch had begun earlier.
        int oldest = segments.expired().getOrDefault(next.epoch(), Long.MAX_VALUE) <= offset ? next.epoch() : 0;
        return segments.finishedAt(offset).stream()
                .filter(each ->
                        each.endOffset() == offset || Lineage.epochAt(each.epochs(), offset + 1) == next.epoch())
                .filter(each -> Lineage.epochAt(each.epochs(), offset) >= oldest)
                .filter(each -> Lineage.epochAt(each.epochs(), offset) <= next.epoch())
                .max(Comparator.comparing((RemoteSegment each) -> each.endOffset() > offset)
                        .thenComparingInt(each -> Lineage.epochAt(each.epochs(), offset)));
    }
}
