package io.barnabas.feature.transaction.rules;

/**
 * The marker that is written to every partition of a transaction when it ends.
 *
 * @param transactionalId the id of the transaction
 * @param producer the producer, with the epoch that the marker carries
 * @param commit whether the transaction was committed
 * @param coordinatorEpoch the leader epoch of the partition of {@code __transaction_state}: partitions refuse markers of
 *     an older coordinator
 */
public record TransactionMarker(
        String transactionalId, ProducerIdAndEpoch producer, boolean commit, int coordinatorEpoch) {}
