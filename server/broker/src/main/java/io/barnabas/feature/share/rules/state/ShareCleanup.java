package io.barnabas.feature.share.rules.state;

import io.barnabas.common.Uuid;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.common.CoordinatorResult;
import io.barnabas.feature.share.rules.state.ShareEntries.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/** Keeps a shard and its log bounded: it removes deleted keys, renews old snapshots, and prunes the log. */
final class ShareCleanup {
    /** The time for which a topic must be unknown before it counts as deleted, because the metadata of a broker can be behind. */
    static final long TOPIC_GRACE_MS = 60 * 60 * 1000;

    /** The number of keys and batches at which the records of one round stop, which is a few MB. */
    private static final int MAX_ROUND_SIZE = 100_000;

    private final ShareConfig config;
    private final ShareEntries entries;
    private final Predicate<Uuid> isUnknownTopic;
    private final LongConsumer prune;

    /** The start of the range of records that had the whole state in the last round. The next field is its end. */
    private long plannedStartOffset;

    private long plannedEndOffset;

    ShareCleanup(ShareConfig config, ShareEntries entries, Predicate<Uuid> isUnknownTopic, LongConsumer prune) {
        this.config = config;
        this.entries = entries;
        this.isUnknownTopic = isUnknownTopic;
        this.prune = prune;
    }

    /** Runs one round. What it cannot write, the next one tries again. */
    CoordinatorResult run(long nowMs, long highWatermark) {
        // Pruning is one round behind, so that the snapshots are also on disk by then and survive a loss of power.
        if (plannedStartOffset > 0 && highWatermark >= plannedEndOffset) {
            prune.accept(plannedStartOffset);
        }
        plannedStartOffset = entries.firstNeededOffset();
        plannedEndOffset = entries.endOffset;

        // An idle shard writes nothing.
        boolean mostlyObsolete = plannedEndOffset - plannedStartOffset > 2L * entries.byKey.size();
        List<CoordinatorRecord> records = new ArrayList<>();
        long size = 0;
        for (var each : entries.byKey.entrySet()) {
            Entry entry = each.getValue();
            boolean unknown = isUnknownTopic.test(each.getKey().partition().topicId());
            boolean topicDeleted = unknown && entry.topicUnknownMs >= TOPIC_GRACE_MS;
            entry.topicUnknownMs = unknown ? entry.topicUnknownMs + config.pruneIntervalMs() : 0;
            if (size >= MAX_ROUND_SIZE) {
                continue;
            }
            // The last snapshot stays in any case: it has the last epoch.
            if ((entry.isDeleted() || topicDeleted) && entry.snapshotOffset != entries.lastSnapshotOffset) {
                records.add(ShareRecords.tombstone(each.getKey()));
                size++;
            } else if (topicDeleted && !entry.isDeleted()) {
                records.add(ShareRecords.snapshot(each.getKey(), entries.lastEpoch, ShareEntries.ABSENT, nowMs));
            } else if (mostlyObsolete && Math.abs(nowMs - entry.snapshotMs) >= config.coldSnapshotIntervalMs()) {
                records.add(ShareRecords.snapshot(each.getKey(), entries.lastEpoch, entry.state, nowMs));
                size += 1 + entry.state.batches().size();
            }
        }
        return new CoordinatorResult(records, null, false, true, () -> {}, error -> {});
    }
}
