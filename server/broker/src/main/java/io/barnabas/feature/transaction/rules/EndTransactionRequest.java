package io.barnabas.feature.transaction.rules;

/**
 * A producer's commit or abort in transaction version 2.
 *
 * @param nowMs ms since the epoch
 * @param transactionalId not empty
 * @param producer the id and epoch of the transaction's records
 * @param freshProducerId an unused producer id, in case the epoch overflows; {@link ProducerIdAndEpoch#NO_PRODUCER_ID} when none was
 *     allocated yet
 */
public record EndTransactionRequest(
        long nowMs, String transactionalId, ProducerIdAndEpoch producer, boolean commit, long freshProducerId) {
    /** The same request with an unused producer id. */
    public EndTransactionRequest withFreshProducerId(long nowMs, long producerId) {
        return new EndTransactionRequest(nowMs, transactionalId, producer, commit, producerId);
    }
}
