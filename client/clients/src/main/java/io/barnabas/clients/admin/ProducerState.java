package io.barnabas.clients.admin;

/**
 * The state that a partition's leader keeps of a producer (KIP-664).
 *
 * @param lastSequence number of its newest record
 * @param lastTimestamp the timestamp of its newest batch, in ms since 1970
 * @param coordinatorEpoch the epoch of the transaction's coordinator; -1 for none
 * @param currentTransactionStartOffset where its open transaction begins; -1 for none
 */
public record ProducerState(
        long producerId,
        int producerEpoch,
        int lastSequence,
        long lastTimestamp,
        int coordinatorEpoch,
        long currentTransactionStartOffset) {}
