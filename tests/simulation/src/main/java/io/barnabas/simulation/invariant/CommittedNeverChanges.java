package io.barnabas.simulation.invariant;

import io.barnabas.partition.Replica;
import io.barnabas.simulation.disk.StoredBatch;
import io.barnabas.simulation.disk.WatchedLog;

/** Checks that all replicas have the same records at the same offsets below the high watermark. */
final class CommittedNeverChanges extends Invariant {
    CommittedNeverChanges(Histories histories) {
        super(histories);
    }

    /** Only compaction, pruning and erasures may leave a gap between the end of a batch and the next batch. */
    void checkFollows(Replica replica, StoredBatch batch, long endBefore) {
        WatchedLog log = replica.log();
        long start =
                log.files().isTiered() ? log.localStartOffset() : log.files().isPruned() ? log.logStartOffset() : 0;
        // A disk that fails while a pruned log is emptied leaves its newer segments, before the log start has moved.
        boolean isHalfEmptied =
                endBefore == 0 && log.files().isPruned() && log.real().logDir().isOffline();
        if (batch.baseOffset() > Math.max(endBefore, start)
                && !isHalfEmptied
                && !CompactedKeepsTheNewest.isCompacted(replica.history().partition)
                && !replica.history().mayBeErased(Math.max(endBefore, start), batch.baseOffset())) {
            violated("the " + replica + " has no records between offset " + endBefore + " and " + batch);
        }
    }

    /** Compares a batch below a replica's high watermark with the batch that was committed at that offset. */
    void compare(Replica replica, StoredBatch batch) {
        StoredBatch known = replica.history().committedAt(batch.baseOffset());
        if (known == null || !batch.isSameOrCompacted(known)) {
            violated("the " + replica + " has " + batch + " below its high watermark "
                    + replica.log().highWatermark() + " where " + known + " was committed before");
        }
    }
}
