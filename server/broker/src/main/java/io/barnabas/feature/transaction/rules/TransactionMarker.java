package io.barnabas.feature.transaction.rules;

import io.barnabas.coordinator.common.TransactionVersion;

/**
 * The marker that is written to every partition of a transaction when it ends.
 *
 * @param transactionalId the id of the transaction
 * @param producer the producer, with the epoch that the marker carries
 * @param commit whether the transaction was committed
 * @param coordinatorEpoch the leader epoch of the partition of {@code __transaction_state}: partitions refuse markers of
 *     an older coordinator
 * @param version the transaction version. With version 2, partitions refuse the marker if it comes late and would end
 *     the next transaction (KIP-1228)
 */
public record TransactionMarker(
        String transactionalId,
        ProducerIdAndEpoch producer,
        boolean commit,
        int coordinatorEpoch,
        TransactionVersion version) {}
