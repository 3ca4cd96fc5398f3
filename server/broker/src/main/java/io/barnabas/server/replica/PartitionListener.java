package io.barnabas.server.replica;

/**
 * A component that keeps its own state for each partition of one topic. It is called in an event of the partition's
 * owner.
 */
public interface PartitionListener {
    /**
     * This broker leads. Also called when a new leader epoch or in-sync set does not change that.
     *
     * @param sinceEpoch the first leader epoch of this leadership: the same as before unless another broker may have
     *     led in between
     */
    void onLeader(OwnedPartition partition, int sinceEpoch);

    /** This broker does not lead (any more): it follows, or the replica is fenced, stopped or on a failed disk. */
    void onResigned(OwnedPartition partition);

    /** Called when the high watermark, the in-sync set or the leadership may have changed. */
    void onHighWatermark(OwnedPartition partition);

    /**
     * A marker that ends a producer's transaction was appended here as leader (WriteTxnMarkers); it counts once the high
     * watermark has passed it.
     *
     * @param committed whether the transaction was committed; else it was aborted
     * @param endOffset the offset after the marker's
     */
    default void onTransactionMarker(
            OwnedPartition partition, long producerId, short producerEpoch, boolean committed, long endOffset) {}
}
