package io.barnabas.server.replica.hosted;

import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.partition.Partition;
import io.barnabas.storage.log.LogAppendInfo;
import io.barnabas.storage.producer.VerificationGuard;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A partition of this broker, for a component that keeps state for it. The component's events and the partition's other
 * events run one at a time.
 */
public interface OwnedPartition {
    Partition partition();

    /**
     * Submits the event to the partition's owner. It runs now, or after the events already accepted.
     *
     * @return false when too many wait; the event is dropped then and never runs
     */
    boolean execute(Runnable event);

    /** As {@link #execute}, but without the limit: for events that are few and must not be lost. */
    void executeAlways(Runnable event);

    /** As {@link #executeAlways}, but never on an event loop: for an event that calls fsync or reads much. */
    void executeOnDiskThread(Runnable event);

    /** Called after the high watermark has moved. Waiting requests check again. */
    void onHighWatermark();

    /**
     * Called after any other change that can alter the answer to a fetch, such as a new log start offset or a
     * truncation. Fetch sessions do not read an idle partition without it. Thread-safe.
     */
    default void onFetchChange() {}

    /** Whether a reassignment brings the partition to that broker. Thread-safe. */
    default boolean isAdding(int brokerId) {
        return false;
    }

    /** Whether a reassignment brings the partition to this broker. Thread-safe. */
    default boolean isBeingAdded() {
        return isAdding(partition().localBrokerId());
    }

    /** Asks whether the replica on that broker has no gaps and no known corruption. It fails without a clear answer. Thread-safe. */
    default CompletableFuture<Boolean> isWholeOn(int brokerId) {
        return CompletableFuture.failedFuture(Errors.BROKER_NOT_AVAILABLE.exception());
    }

    /** Called after records were copied from the leader. */
    default void onReplicated(int bytes) {}

    /** As {@link #append(MemoryRecords, short, VerificationGuard)}, for records that no transaction is verified for. */
    default LogAppendInfo append(MemoryRecords records, short requiredAcks) {
        return append(records, requiredAcks, null);
    }

    /**
     * Appends a coordinator's records like those of a producer, and notifies followers and fetches.
     *
     * @param guard the result of the log's {@code startVerification}, for records that begin a transaction; null where
     *     nothing is verified
     * @throws io.barnabas.common.protocol.ApiException when nothing was appended
     */
    LogAppendInfo append(MemoryRecords records, short requiredAcks, @Nullable VerificationGuard guard);
}
