package io.barnabas.storage.validation;

import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.TimestampType;

/**
 * A batch that may be appended once it has its offsets.
 *
 * @param records exactly the one batch, in the producer's own bytes or, if {@code rewritten}, in new ones
 * @param batch the view of it
 * @param count how many records it holds, at least 1
 * @param maxTimestamp the largest timestamp of its records, or the append time; ms, -1 for none
 * @param logAppendTime the append time in ms where the topic uses it, else -1
 * @param rewritten whether the bytes are new, because the topic has a codec of its own or the producer uses an old format
 */
public record ValidatedRecords(
        MemoryRecords records, RecordBatch batch, int count, long maxTimestamp, long logAppendTime, boolean rewritten) {

    /** Renews the append time where the topic uses it, because other batches may have been appended since the validation. */
    public ValidatedRecords appendedAt(long nowMs) {
        if (logAppendTime == RecordBatch.NO_TIMESTAMP || logAppendTime == nowMs) {
            return this;
        }
        batch.setMaxTimestamp(TimestampType.LOG_APPEND_TIME, nowMs);
        return new ValidatedRecords(records, batch, count, nowMs, nowMs, rewritten);
    }

    /** Writes offset and epoch into the header, which its checksum does not cover. May be called again. */
    public void assignOffsets(long baseOffset, int leaderEpoch) {
        batch.setBaseOffset(baseOffset);
        batch.setPartitionLeaderEpoch(leaderEpoch);
    }

    /** Offset of the first record, once assigned. */
    public long firstOffset() {
        return batch.baseOffset();
    }

    /** Offset of the last record, once assigned. */
    public long lastOffset() {
        return batch.lastOffset();
    }
}
