package io.barnabas.simulation.invariant;

import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.partition.Leader;
import io.barnabas.simulation.disk.StoredBatch;
import java.util.List;

/** Checks that the in-sync and the eligible replicas in ZooKeeper have all committed records. */
final class InSyncMeansComplete extends Invariant {
    InSyncMeansComplete(Histories histories) {
        super(histories);
    }

    @Override
    void onStateWritten(PartitionHistory history, PartitionRegistration before) {
        check(history);
    }

    @Override
    void onHighWatermark(Replica replica, long before) {
        if (replica.state() instanceof Leader) {
            check(replica.history());
        }
    }

    private void check(PartitionHistory history) {
        if (history.state == null || history.forgiven) {
            return;
        }
        check(history, history.state.leaderAndIsr().isr(), "is in sync with ");
        check(history, history.eligible, "is eligible to lead ");
    }

    private void check(PartitionHistory history, List<Integer> replicas, String claim) {
        for (int id : replicas) {
            if (!history.damaged.containsKey(id)) {
                String missing = whatIsMissing(id, history);
                if (missing != null) {
                    violated("broker " + id + " " + claim + history + " says ZooKeeper (" + history.state.leaderAndIsr()
                            + "), but " + missing);
                }
            }
        }
    }

    /**
     * Only the end is compared, because this check is frequent. The records are compared when a broker begins to lead.
     */
    private String whatIsMissing(int id, PartitionHistory history) {
        if (history.committed.isEmpty()) {
            return null;
        }
        var log = histories.log(id, history);
        if (log == null || log.endOffset() < history.committedEnd()) {
            return history.whatIsMissing(log);
        }
        var last = history.committed.get(history.committed.size() - 1);
        int index = log.indexOf(last.baseOffset());
        boolean same = log.startOffset() > last.lastOffset()
                || index < log.batches().size() && isLast(log.batches().get(index), last, history);
        return same ? null : "its log does not have " + last;
    }

    /** Compaction may have removed the last committed batch. */
    private static boolean isLast(StoredBatch batch, StoredBatch last, PartitionHistory history) {
        return batch.isSameOrCompacted(last)
                || CompactedKeepsTheNewest.isCompacted(history.partition) && batch.baseOffset() > last.lastOffset();
    }
}
