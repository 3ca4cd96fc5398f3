package io.barnabas.simulation.invariant;

import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.partition.PartitionState;
import io.barnabas.simulation.disk.LogFiles;
import io.barnabas.simulation.disk.StoredBatch;
import io.barnabas.simulation.disk.WatchedLog;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * No replica of a compacted partition keeps a record without the tombstone or marker that belongs to it. The one exception is in
 * docs/reference/guarantees.md: all replicas had that tombstone or marker whenever one dropped it, and this one has copied the log again later.
 */
final class ReplicasGiveTheSameTable extends Invariant {
    ReplicasGiveTheSameTable(Histories histories) {
        super(histories);
    }

    @Override
    void onState(int brokerId, PartitionHistory history, WatchedLog log, PartitionState before, PartitionState now) {
        if (beginsToLead(history, before, now)) {
            check(brokerId, history, log.files().batches(), log.logEndOffset());
        }
    }

    /** Checks a cleaning below an offset. Notes the tombstones and markers that it has dropped, and the replicas that lack them. */
    void onCompacted(
            int brokerId, PartitionHistory history, List<StoredBatch> before, List<StoredBatch> after, long end) {
        check(brokerId, history, before, end);
        // The exception covers only what the log lacked before.
        Map<Long, String> defects = history.forgiven ? Map.of() : missedMarkers(history, after, end);
        if (!defects.isEmpty()) {
            violated(
                    "the cleaner of broker " + brokerId + " has dropped needed markers of " + history + ": " + defects);
        }
        Set<Long> dropped = tombstonesAndMarkers(before);
        dropped.removeAll(tombstonesAndMarkers(after));
        for (long offset : dropped) {
            Set<Integer> lacking = history.lackingAtDrop.computeIfAbsent(offset, first -> new HashSet<>());
            for (int id : replicas(history)) {
                LogFiles log = histories.log(id, history);
                // Nobody can know of a loss before the broker has left the ISR.
                boolean isKnown = !history.damaged.containsKey(id)
                        || !history.state.leaderAndIsr().isr().contains(id);
                if (isKnown && (log == null || log.endOffset() <= offset)) {
                    lacking.add(id);
                }
            }
        }
    }

    /** Checks all replicas, which must be in sync. */
    void checkAll() {
        for (PartitionHistory history : histories.all()) {
            for (int id : replicas(history)) {
                if (CompactedKeepsTheNewest.isCompacted(history.partition)) {
                    check(id, history, histories.log(id, history).batches(), history.committedEnd());
                }
            }
        }
    }

    private List<Integer> replicas(PartitionHistory history) {
        return histories.exists(history)
                ? histories
                        .topics()
                        .get(history.partition.topic())
                        .partitions()
                        .get(history.partition.partition())
                        .replicas()
                : List.of();
    }

    /** Checks a broker's log against what is committed below an offset. */
    private void check(int brokerId, PartitionHistory history, List<StoredBatch> log, long end) {
        if (history.forgiven || history.lackingAtDrop.isEmpty()) {
            return;
        }
        Map<Long, String> defects = missedMarkers(history, log, end);
        // A replica that is catching up may not have reached the value that replaces a tombstone.
        defects.putAll(missedTombstones(history, log, end, Math.max(end, history.compactedTo)));
        // Other rules report what no cleaning has dropped.
        defects.keySet().retainAll(history.lackingAtDrop.keySet());
        if (defects.keySet().stream()
                .anyMatch(offset -> history.lackingAtDrop.get(offset).contains(brokerId))) {
            violated("broker " + brokerId + " has missed the offsets " + defects.keySet() + " of " + history + ": "
                    + new TreeSet<>(defects.values()));
        } else if (!defects.isEmpty()) {
            histories.forgive(history);
        }
    }

    private static Map<Long, String> missedTombstones(
            PartitionHistory history, List<StoredBatch> log, long end, long compactedTo) {
        Map<ByteBuffer, Record> present = newest(history, log, end);
        Map<Long, String> defects = new HashMap<>();
        newest(history, history.committed, compactedTo).forEach((key, right) -> {
            Record own = present.get(key);
            if (!right.hasValue()
                    && right.offset() < end
                    && own != null
                    && own.hasValue()
                    && !history.mayBeErased(own)) {
                defects.put(right.offset(), "a deleted value is back");
            }
        });
        return defects;
    }

    private static Map<ByteBuffer, Record> newest(PartitionHistory history, List<StoredBatch> log, long end) {
        Map<ByteBuffer, Record> newest = new HashMap<>();
        for (StoredBatch batch : log) {
            if (batch.lastOffset() < end && history.isVisible(batch.view())) {
                batch.view().forEach(record -> newest.put(record.key(), record));
            }
        }
        return newest;
    }

    private static Map<Long, String> missedMarkers(PartitionHistory history, List<StoredBatch> log, long end) {
        Map<Long, RecordBatch> right = markersOfBatches(history.committed, end);
        Map<Long, RecordBatch> present = markersOfBatches(log, end);
        Map<Long, String> defects = new TreeMap<>();
        for (StoredBatch batch : log) {
            RecordBatch marker = right.get(batch.baseOffset());
            RecordBatch own = present.get(batch.baseOffset());
            if (marker != null && own == null) {
                defects.put(marker.baseOffset(), "a transaction stays open");
            } else if (marker != null
                    && commits(own) != commits(marker)
                    && batch.view().count() > 0) {
                defects.put(
                        marker.baseOffset(),
                        commits(own) ? "an aborted value is committed" : "a committed value is aborted");
            }
        }
        return defects;
    }

    /** By the base offset of each transactional batch, the next marker of its producer below an offset, or null. */
    private static Map<Long, RecordBatch> markersOfBatches(List<StoredBatch> log, long end) {
        Map<Long, RecordBatch> byProducer = new HashMap<>();
        Map<Long, RecordBatch> byBatch = new HashMap<>();
        for (int i = log.size() - 1; i >= 0; i--) {
            RecordBatch batch = log.get(i).view();
            if (batch.isControlBatch() && batch.count() > 0 && batch.lastOffset() < end) {
                byProducer.put(batch.producerId(), batch);
            } else if (batch.isTransactional() && !batch.isControlBatch()) {
                byBatch.put(batch.baseOffset(), byProducer.get(batch.producerId()));
            }
        }
        return byBatch;
    }

    private static boolean commits(RecordBatch marker) {
        return marker.endTransactionMarker().controlType() == ControlRecordType.COMMIT;
    }

    private static Set<Long> tombstonesAndMarkers(List<StoredBatch> log) {
        Set<Long> offsets = new HashSet<>();
        for (StoredBatch batch : log) {
            for (Record record : batch.view()) {
                if (batch.view().isControlBatch() || !record.hasValue()) {
                    offsets.add(record.offset());
                }
            }
        }
        return offsets;
    }
}
