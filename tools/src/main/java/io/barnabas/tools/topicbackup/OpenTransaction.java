package io.barnabas.tools.topicbackup;

import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.record.RecordBatch;

/** What an open transaction at the end of a partition's copy means for a run. No copy can pass its first record. */
enum OpenTransaction {
    /** No committed record is behind it, so the copy is complete. */
    HARMLESS,

    /** Committed records may wait behind it for the next run. That is normal while transactions overlap. */
    SHORT,

    /** It has kept all new records from the run, or records that were committed more than a minute ago. */
    HOLDING_BACK;

    /** The default of transaction.timeout.ms, and of the interval in which Kafka Connect commits. */
    private static final long SHORT_MS = 60_000;

    /** A large transaction is not worth reading twice. */
    private static final int MAX_FETCHES = 8;

    /**
     * Looks at the batches behind the end of a copy.
     *
     * @param leader it reads with {@code read_uncommitted}
     * @param highWatermark that of the time at which the copy's end was chosen
     * @param isStuck whether the copy ends where it began
     */
    static OpenTransaction at(Leader leader, long end, long highWatermark, boolean isStuck, long nowMs)
            throws InterruptedException {
        long offset = end;
        boolean isStillOpen = false;
        for (int fetches = 0; offset < highWatermark && fetches < MAX_FETCHES; fetches++) {
            PartitionData response = leader.fetch(offset, -1, false);
            long before = offset;
            isStillOpen = response.lastStableOffset() <= end;
            for (RecordBatch batch : Leader.batches(response)) {
                if (batch.baseOffset() < highWatermark && (batch.isControlBatch() || !batch.isTransactional())) {
                    return isStillOpen && (isStuck || nowMs - batch.maxTimestamp() > SHORT_MS) ? HOLDING_BACK : SHORT;
                }
                offset = batch.nextOffset();
            }
            if (offset == before) {
                break;
            }
        }
        if (offset >= highWatermark) {
            return HARMLESS;
        }
        return isStillOpen && isStuck ? HOLDING_BACK : SHORT;
    }
}
