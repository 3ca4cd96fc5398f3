package io.barnabas.simulation.client;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.record.RecordBatch;

/** Observes the requests about the old records of tiered topics, and their responses. */
public interface TierWitness {
    /** The client requests the deletion of the records below an offset next. */
    void onDeleting(TopicPartition partition, long offset);

    /**
     * ListOffsets was answered without an error.
     *
     * @param timestamp the request's timestamp: a time, or a negative code
     * @param knownEnd the end of the records that the client had read before its request
     */
    void onListed(TopicPartition partition, long timestamp, long offset, long knownEnd);

    /** The fetch of a committed offset was answered with OFFSET_OUT_OF_RANGE. */
    void onOutOfRange(TopicPartition partition, long offset);

    /** The client has read a batch after the cluster had recovered. */
    void onReadAtRest(TopicPartition partition, RecordBatch batch);

    /** A client gives up the records that any replica has only in the tier. It runs the result when it has the response. */
    Runnable onGivingUpTier(TopicPartition partition);
}
