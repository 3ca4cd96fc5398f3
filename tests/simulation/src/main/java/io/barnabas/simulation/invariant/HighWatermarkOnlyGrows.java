package io.barnabas.simulation.invariant;

/** While its process is alive, a replica never takes back records that consumers could see. */
final class HighWatermarkOnlyGrows extends Invariant {
    HighWatermarkOnlyGrows(Histories histories) {
        super(histories);
    }

    @Override
    void onHighWatermark(Replica replica, long before) {
        long now = replica.log().highWatermark();
        if (now < before && !hasMissedACompaction(replica, before)) {
            violated("the high watermark of the " + replica + " went from " + before + " to " + now);
        }
    }

    /**
     * A leader that has copied a compacted log does not know the epochs whose batches were all removed. As in Apache Kafka, a
     * follower that ends in such an epoch goes back to an earlier one, and fetches the rest again.
     */
    private static boolean hasMissedACompaction(Replica replica, long highWatermark) {
        PartitionHistory history = replica.history();
        return highWatermark < history.compactedTo
                && !history.state.leaderAndIsr().isr().contains(replica.brokerId())
                && !history.eligible.contains(replica.brokerId());
    }
}
