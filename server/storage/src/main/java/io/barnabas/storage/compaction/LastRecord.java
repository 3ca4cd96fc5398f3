package io.barnabas.storage.compaction;

import io.barnabas.common.record.RecordBatch;
import java.util.OptionalLong;

/**
 * The last record of an active producer in this log. Its batch is kept without the record, so that sequence number and
 * epoch can be restored from the log.
 *
 * @param lastDataOffset the last offset the producer wrote in its present epoch, if it wrote any
 * @param producerEpoch its present epoch
 */
public record LastRecord(OptionalLong lastDataOffset, short producerEpoch) {
    /** Whether the batch contains this record. */
    boolean isIn(RecordBatch batch) {
        return lastDataOffset.isPresent()
                ? batch.lastOffset() == lastDataOffset.getAsLong()
                : batch.isControlBatch() && batch.producerEpoch() == producerEpoch;
    }
}
