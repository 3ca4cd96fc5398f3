package io.barnabas.storage.producer;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.RecordBatch;

/**
 * OUT_OF_ORDER_SEQUENCE_NUMBER for a batch that may be a duplicate, which only the log can show. A snapshot has only the last of a
 * producer's five batches. And Apache's producer sends new batches to a new leader while it waits for the answers of the old one, so it can
 * repeat batches that are older than the last five.
 */
public final class ForgottenBatchException extends ApiException {
    private static final long serialVersionUID = 1L;

    private final long producerId;
    private final short producerEpoch;
    private final int baseSequence;
    private final int lastSequence;
    private final long maxOffset;

    ForgottenBatchException(String message, RecordBatch batch, long maxOffset) {
        super(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, message);
        this.producerId = batch.producerId();
        this.producerEpoch = batch.producerEpoch();
        this.baseSequence = batch.baseSequence();
        this.lastSequence = batch.lastSequence();
        this.maxOffset = maxOffset;
    }

    /** The highest offset at which the original can end. It ends there if no other producer has written in between. */
    public long maxOffset() {
        return maxOffset;
    }

    /** Whether this batch of the log is the original. Reads only its header. */
    public boolean isOriginal(RecordBatch batch) {
        return batch.producerId() == producerId
                && batch.producerEpoch() == producerEpoch
                && batch.baseSequence() == baseSequence
                && batch.lastSequence() == lastSequence;
    }
}
