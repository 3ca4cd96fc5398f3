package io.barnabas.server.replica.hosted;

/** A component that keeps its own state for each partition of one topic. It is called in an event of the partition's owner. */
public interface PartitionListener {
    /**
     * Called when this broker leads the partition, also when only its leader epoch or ISR has changed.
     *
     * @param sinceEpoch the first leader epoch of this leadership: the same as before unless another broker may have led in between
     */
    void onLeader(OwnedPartition partition, int sinceEpoch);

    /** Called when this broker does not lead (any more): it follows, or the replica is fenced, stopped or on a failed disk. */
    void onResigned(OwnedPartition partition);

    /** Called when the high watermark, the ISR or the leadership may have changed. */
    void onHighWatermark(OwnedPartition partition);

    /**
     * Called when the leader has appended a marker that ends a producer's transaction (WriteTxnMarkers). The marker counts once the high
     * watermark has passed it.
     *
     * @param committed whether the transaction was committed; else it was aborted
     * @param endOffset the offset after the marker's
     */
    default void onTransactionMarker(
            OwnedPartition partition, long producerId, short producerEpoch, boolean committed, long endOffset) {}
}
