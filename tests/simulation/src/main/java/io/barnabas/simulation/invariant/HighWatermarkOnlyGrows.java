package io.barnabas.simulation.invariant;

/** While its process is alive, a replica never takes back records that consumers could see. */
final class HighWatermarkOnlyGrows extends Invariant {
    HighWatermarkOnlyGrows(Histories histories) {
        super(histories);
    }

    @Override
    void onHighWatermark(Replica replica, long before) {
        long now = replica.log().highWatermark();
        if (now < before
                && !hasMissedACompaction(replica, before)
                && !isStartingFromTier(replica, before)
                && !isCopiedAnew(replica)) {
            violated("the high watermark of the " + replica + " went from " + before + " to " + now);
        }
    }

    /**
     * A leader that has copied a compacted log does not know the epochs whose batches were all removed. As in Apache Kafka, a
     * follower that ends in such an epoch goes back to an earlier one, and fetches the rest again.
     */
    private static boolean hasMissedACompaction(Replica replica, long highWatermark) {
        return highWatermark < replica.history().compactedTo && isOutOfSync(replica);
    }

    /**
     * A follower whose records are all in the tier empties its log first. It stays so if its disk is too full for the next step. If
     * the leader's log starts within a batch, the empty log then moves back to the beginning of that batch.
     */
    private static boolean isStartingFromTier(Replica replica, long highWatermark) {
        return highWatermark <= replica.history().highestLocalStart && isOutOfSync(replica);
    }

    /** The target of a reassignment empties a compacted log that may have missed tombstones. It learns of a cancellation late. */
    private boolean isCopiedAnew(Replica replica) {
        PartitionHistory history = replica.history();
        if (!CompactedKeepsTheNewest.isCompacted(history.partition)
                || replica.log().highWatermark() > replica.log().logStartOffset()
                || !isOutOfSync(replica)
                || !histories.exists(history)) {
            return false;
        }
        var assignment =
                histories.topics().get(history.partition.topic()).partitions().get(history.partition.partition());
        return assignment.addingReplicas().contains(replica.brokerId())
                || !assignment.replicas().contains(replica.brokerId());
    }

    private static boolean isOutOfSync(Replica replica) {
        PartitionHistory history = replica.history();
        return !history.state.leaderAndIsr().isr().contains(replica.brokerId())
                && !history.eligible.contains(replica.brokerId());
    }
}
