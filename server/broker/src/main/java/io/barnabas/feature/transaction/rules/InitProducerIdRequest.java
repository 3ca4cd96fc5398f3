package io.barnabas.feature.transaction.rules;

import io.barnabas.coordinator.common.TransactionVersion;

/**
 * A producer's request for its id and epoch.
 *
 * @param nowMs ms since the epoch
 * @param transactionalId not empty
 * @param timeoutMs maximum duration of its transactions in milliseconds
 * @param expected the producer's current id and epoch (KIP-360), {@link ProducerIdAndEpoch#NONE} if it has none
 * @param freshProducerId an unused producer id, in case one is needed; {@link ProducerIdAndEpoch#NO_PRODUCER_ID} when none was allocated
 *     yet
 * @param version the highest version that the producer may have chosen. Only its first transaction shows which one it uses
 */
public record InitProducerIdRequest(
        long nowMs,
        String transactionalId,
        int timeoutMs,
        ProducerIdAndEpoch expected,
        long freshProducerId,
        TransactionVersion version) {
    /** The request of a producer with transactions of version 1. */
    public InitProducerIdRequest(
            long nowMs, String transactionalId, int timeoutMs, ProducerIdAndEpoch expected, long freshProducerId) {
        this(nowMs, transactionalId, timeoutMs, expected, freshProducerId, TransactionVersion.V1);
    }

    boolean hasExpected() {
        return !expected.equals(ProducerIdAndEpoch.NONE);
    }

    boolean hasFreshProducerId() {
        return freshProducerId != ProducerIdAndEpoch.NO_PRODUCER_ID;
    }

    /** The same request with an unused producer id. */
    public InitProducerIdRequest withFreshProducerId(long nowMs, long producerId) {
        return new InitProducerIdRequest(nowMs, transactionalId, timeoutMs, expected, producerId, version);
    }

    /** The same request from a producer that may use version 2. */
    public InitProducerIdRequest withVersion2() {
        return new InitProducerIdRequest(
                nowMs, transactionalId, timeoutMs, expected, freshProducerId, TransactionVersion.V2);
    }
}
