package io.barnabas.feature.share.rules.state;

import io.barnabas.common.message.ShareSnapshotValue;
import io.barnabas.common.message.ShareUpdateValue;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.feature.group.rules.modern.ShareKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The replayed state of one partition of {@code __share_group_state}. */
final class ShareEntries {
    static final ShareState ABSENT = new ShareState(0, 0, ShareOperation.DELETED, 0, List.of());

    /** The state of one key, from its last snapshot on. */
    static final class Entry {
        final long snapshotOffset;
        final long snapshotMs;
        final int snapshotEpoch;
        ShareState state;

        /** The number of updates since the snapshot. */
        int updates;

        /** For how long this broker has not known the key's topic. It is not stored, and a change of the key resets it. */
        long topicUnknownMs;

        private Entry(long snapshotOffset, long snapshotMs, int snapshotEpoch, ShareState state) {
            this.snapshotOffset = snapshotOffset;
            this.snapshotMs = snapshotMs;
            this.snapshotEpoch = snapshotEpoch;
            this.state = state;
        }

        boolean isDeleted() {
            return state.startOffset() == ShareOperation.DELETED;
        }
    }

    /** The entries, in the order of their snapshots. */
    final Map<ShareKey, Entry> byKey = new LinkedHashMap<>();

    /** The highest state epoch that any key has had or reserved. Every snapshot has it as its snapshot epoch. */
    int lastEpoch;

    long lastSnapshotOffset = -1;

    /** The offset after the last record. */
    long endOffset;

    void replay(long offset, long timestampMs, CoordinatorRecord record) {
        endOffset = offset + 1;
        ShareKey key = ShareRecords.keyOf(record);
        if (record.value() instanceof ShareUpdateValue update) {
            // Without an entry, the snapshot was pruned, and a later one or a tombstone follows.
            Entry entry = byKey.get(key);
            if (entry != null) {
                entry.state = merge(entry.state, ShareRecords.changeOf(update));
                entry.updates++;
                entry.topicUnknownMs = 0;
            }
            return;
        }
        Entry former = byKey.remove(key);
        if (record.value() instanceof ShareSnapshotValue snapshot) {
            Entry entry = new Entry(offset, timestampMs, snapshot.snapshotEpoch(), ShareRecords.stateOf(snapshot));
            if (former != null && former.state.equals(entry.state)) {
                entry.topicUnknownMs = former.topicUnknownMs;
            }
            byKey.put(key, entry);
            lastEpoch = Math.max(lastEpoch, snapshot.snapshotEpoch());
            lastSnapshotOffset = offset;
        }
    }

    /** The first offset that a load needs. */
    long firstNeededOffset() {
        return byKey.isEmpty() ? 0 : byKey.values().iterator().next().snapshotOffset;
    }

    static ShareState merge(ShareState state, ShareState change) {
        long startOffset = Math.max(state.startOffset(), change.startOffset());
        List<StateBatch> batches = StateBatches.merge(state.batches(), change.batches(), startOffset);
        return new ShareState(
                state.stateEpoch(),
                Math.max(state.leaderEpoch(), change.leaderEpoch()),
                startOffset,
                StateBatches.countFinal(batches),
                batches);
    }
}
