package io.barnabas.tools.topicbackup;

import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import java.util.OptionalLong;

/**
 * The leader of one partition, whichever broker that is. Each method blocks, and throws an {@link ApiException} for an error that a retry
 * cannot cure, or REQUEST_TIMED_OUT if retries have not helped in time.
 */
interface Leader {
    /**
     * Fetches, normally with {@code read_committed}. The response has no error, or OFFSET_OUT_OF_RANGE.
     *
     * @param lastEpoch the leader epoch of the batch before the offset, or -1. If the log disagrees, the response has a diverging epoch
     * @param isProbe true to get at most one batch, without waiting
     */
    PartitionData fetch(long offset, int lastEpoch, boolean isProbe) throws InterruptedException;

    long startOffset() throws InterruptedException;

    long lastStableOffset() throws InterruptedException;

    /** Waits until all records of the log are on all in-sync replicas, and returns its end. */
    long settledEnd() throws InterruptedException;

    /** Sends one batch with {@code acks=all}, once. Returns its first offset, or empty if it may or may not have been appended. */
    OptionalLong append(MemoryRecords batch) throws InterruptedException;

    /** Returns the complete batches of a response. */
    static Iterable<RecordBatch> batches(PartitionData response) {
        return (response.records() instanceof MemoryRecords records ? records : MemoryRecords.EMPTY).batches();
    }
}
