package io.barnabas.feature.tier;

import io.barnabas.common.Uuid;
import io.barnabas.feature.tier.rules.Inventory;
import io.barnabas.feature.tier.rules.Lineage;
import io.barnabas.feature.tier.rules.TierView;
import io.barnabas.storage.log.epoch.EpochEntry;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A leader's search for signs that its partition has started again at offset 0. The lost disk may have had the metadata too, so only the
 * store can show the former log. It belongs to the loop.
 */
final class FormerLog {
    static final long RECHECK_MS = TimeUnit.MINUTES.toMillis(10);
    private static final long NEVER = Long.MAX_VALUE;

    private final TierContext context;
    private final Uuid topicId;
    private final int partition;
    private volatile long dueMs = Long.MIN_VALUE;
    private volatile boolean isInStore;

    FormerLog(TierContext context, Uuid topicId, int partition) {
        this.context = context;
        this.topicId = topicId;
        this.partition = partition;
    }

    /** Returns the finding with its cure. It may ask the store, and a later call then has the result. */
    @Nullable
    String check(int leaderEpoch, TierView view, Inventory inventory) {
        if (inventory.foreign().stream()
                .anyMatch(each ->
                        each.endOffset() >= view.logStartOffset() && Lineage.lastEpochOf(each) >= leaderEpoch)) {
            return "Remote segments of a former log have leader epochs that this log uses again. New records could look"
                    + " copied, and be deleted. Stop the producers, save the old records with kafka-tier.sh --salvage,"
                    + " and create the topic anew.";
        }
        List<EpochEntry> epochs = view.lineage().epochs();
        boolean mayHaveRestarted = !epochs.isEmpty()
                && epochs.get(0).startOffset() == 0
                && epochs.get(0).epoch() > 0;
        // Foreign segments have a report of their own.
        if (!mayHaveRestarted || !inventory.foreign().isEmpty()) {
            return null;
        }
        if (context.loop().nowMs() >= dueMs) {
            askStore(epochs.get(0).epoch());
        }
        return isInStore
                ? "The log has started again at offset 0, as after the loss of a disk. The store still has records of the"
                        + " former log. Copy them to a new topic with kafka-tier.sh --salvage."
                : null;
    }

    private void askStore(int firstEpoch) {
        long nextMs = context.loop().nowMs() + RECHECK_MS;
        dueMs = NEVER;
        var unused = context.store().oldestSegment(topicId, partition).whenComplete((oldest, thrown) -> {
            if (thrown == null) {
                isInStore = oldest.filter(each -> Lineage.lastEpochOf(each) < firstEpoch)
                        .isPresent();
            }
            // A failing store has its own report.
            dueMs = thrown != null || isInStore ? nextMs : NEVER;
        });
    }
}
