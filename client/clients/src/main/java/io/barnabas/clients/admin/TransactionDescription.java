package io.barnabas.clients.admin;

import io.barnabas.common.TopicPartition;
import java.util.Set;

/**
 * A transaction as its coordinator describes it (KIP-664).
 *
 * @param coordinatorId the broker
 * @param transactionTimeoutMs the time after which the coordinator aborts a transaction
 * @param transactionStartTimeMs ms since the epoch; -1 when there is no transaction
 * @param topicPartitions the partitions that are part of the transaction, or still lack its marker, in the broker's
 *     order
 */
public record TransactionDescription(
        int coordinatorId,
        TransactionState state,
        long producerId,
        int producerEpoch,
        long transactionTimeoutMs,
        long transactionStartTimeMs,
        Set<TopicPartition> topicPartitions) {}
