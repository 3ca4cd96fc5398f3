package io.barnabas.simulation.invariant;

import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.partition.Leader;
import io.barnabas.partition.PartitionState;
import io.barnabas.simulation.disk.StoredBatch;
import io.barnabas.simulation.disk.WatchedLog;
import java.util.List;

/** A rule. It is notified of everything that could break it. */
abstract class Invariant {
    final Histories histories;

    Invariant(Histories histories) {
        this.histories = histories;
    }

    final void violated(String message) {
        throw new InvariantViolation(getClass().getSimpleName(), message);
    }

    /**
     * Whether a replica starts to lead. If another leader was elected since, it does not count, because it can commit
     * nothing.
     */
    static boolean beginsToLead(PartitionHistory history, PartitionState before, PartitionState now) {
        boolean begins = now instanceof Leader
                && !(before instanceof Leader former && former.leaderEpoch() == now.leaderEpoch());
        return begins && (history.state == null || history.state.leaderAndIsr().leaderEpoch() <= now.leaderEpoch());
    }

    /** A replica has another state than before its broker's last event. {@code before} is null for the first one. */
    void onState(int brokerId, PartitionHistory history, WatchedLog log, PartitionState before, PartitionState now) {}

    /** A replica's high watermark moved. */
    void onHighWatermark(Replica replica, long before) {}

    /** A batch is below the high watermark of a replica for the first time. */
    void onCommitted(PartitionHistory history, StoredBatch batch) {}

    /** ZooKeeper has applied a transaction. */
    void onWrites(List<Write> writes) {}

    /** ZooKeeper has gone back to an older copy. */
    void onRestore() {}

    /** The state of a partition was written in ZooKeeper. {@code before} is null for the first one. */
    void onStateWritten(PartitionHistory history, io.barnabas.metadata.PartitionRegistration before) {}

    /** A replica after an event of its broker. */
    record Replica(int brokerId, PartitionHistory history, WatchedLog log, PartitionState state) {
        @Override
        public String toString() {
            return "replica of " + history + " on broker " + brokerId;
        }
    }
}
