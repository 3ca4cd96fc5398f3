package io.barnabas.coordinator.common;

import io.barnabas.common.protocol.Errors;

/**
 * The state of one partition of a coordinator's topic. One writer at a time calls its methods. Events are the methods that return
 * a {@link CoordinatorResult}. They do not change the persisted state. Only the {@code replay} methods change it, in the order of
 * the log, both during the load and after each append. So a newly loaded shard has the same state as one that has run all the
 * time.
 */
public interface CoordinatorShard {
    /**
     * Applies a record to the persisted state.
     *
     * @param offset the record's, in the partition
     * @param timestampMs the record's, ms since the epoch
     * @param record a record of a known type. The caller skips the others
     */
    void replay(long offset, long timestampMs, CoordinatorRecord record);

    /**
     * Applies a record of an open transaction. It takes effect, with its own offset, when the transaction is committed.
     *
     * @param producerId the producer of the transaction
     * @throws IllegalStateException if this shard writes no transactional records
     */
    default void replayTransactional(long producerId, long offset, long timestampMs, CoordinatorRecord record) {
        throw new IllegalStateException("A record of a transaction at offset " + offset + ", where there can be none");
    }

    /**
     * Applies the end of a producer's transaction, even if the transaction wrote nothing to this partition.
     *
     * @param offset the marker's, in the partition
     * @param committed true if its records take effect, false if they are discarded
     */
    default void replayMarker(long producerId, long offset, boolean committed) {}

    /** Called with the high watermark, below which all records are committed. Not called before {@link #onLoaded}. */
    default void onHighWatermark(long highWatermark) {}

    /** Called when all records have been replayed. From now on, read-only events may come. */
    default void onReplayed() {}

    /** Called when all replayed records are committed and this broker leads. The shard sets its timers and logs what it has loaded. */
    void onLoaded(long nowMs);

    /** Unloads the shard. Cancels its timers and fails every waiting request with this error. */
    void onUnloaded(Errors error);
}
