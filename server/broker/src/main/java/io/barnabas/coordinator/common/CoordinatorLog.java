package io.barnabas.coordinator.common;

import io.barnabas.common.protocol.Errors;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The log of the partition that stores a shard's records. */
public interface CoordinatorLog {
    /** Whether the caller runs in an event of the partition's owner. For assertions. True if the log has no owner. */
    default boolean isOnOwner() {
        return true;
    }

    /**
     * Appends records in one batch.
     *
     * @param timestampMs the records', ms since the epoch
     * @return the first record's offset; the others follow without a gap
     * @throws io.barnabas.common.protocol.ApiException when nothing was appended
     */
    long append(List<CoordinatorRecord> records, long timestampMs);

    /**
     * Like {@link #append}, for records of a transaction. Only coordinators that write such records implement it.
     *
     * @throws io.barnabas.common.protocol.ApiException when nothing was appended; INVALID_PRODUCER_EPOCH when a newer epoch of the producer
     *     has written or ended something here
     * @throws UnsupportedOperationException if this log takes no transactional records
     */
    default long appendTransactional(
            TransactionalProducer producer, List<CoordinatorRecord> records, long timestampMs) {
        throw new UnsupportedOperationException("This log takes no records of transactions");
    }

    /**
     * Checks whether the records below an offset are committed.
     *
     * @return null while the wait continues, NONE when they are committed, or the error that ends the wait
     */
    @Nullable
    Errors acknowledgement(long endOffset);

    /** Returns the high watermark. Records below it are committed and survive a failure of this broker. */
    long highWatermark();

    /** The offset of the next record. */
    long endOffset();
}
