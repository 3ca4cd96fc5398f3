package io.barnabas.clients.admin;

import io.barnabas.common.TopicPartition;

/**
 * A transaction to abort in one partition without its coordinator (KIP-664). The values come from {@link ProducerState}.
 *
 * @param coordinatorEpoch the epoch of the coordinator that wrote the producer's last marker; 0 when there is none
 */
public record AbortTransactionSpec(
        TopicPartition topicPartition, long producerId, short producerEpoch, int coordinatorEpoch) {
    @Override
    public String toString() {
        return "AbortTransactionSpec(topicPartition=" + topicPartition + ", producerId=" + producerId
                + ", producerEpoch=" + producerEpoch + ", coordinatorEpoch=" + coordinatorEpoch + ")";
    }
}
