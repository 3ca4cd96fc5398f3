package io.barnabas.server.replica.append;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.TransactionVersion;
import java.util.Collection;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Verifies with a transaction's coordinator that partitions belong to an open transaction (KIP-890 part 1). So a delayed record cannot open
 * a transaction that never ends. In transaction version 2, the coordinator adds the partitions instead (part 2).
 */
public interface TransactionVerifier {
    /**
     * Requests the verification. Never blocks.
     *
     * @param transactionalId the id of the transaction
     * @param producerId the id that its records carry
     * @param producerEpoch the epoch that its records carry
     * @param version 2 adds the partitions, and begins the transaction if necessary
     * @param partitions the partitions that are about to be written
     * @param done receives the result of each partition, once, on any thread: NONE or the error for the producer;
     *     temporary errors are retriable
     */
    void verify(
            String transactionalId,
            long producerId,
            short producerEpoch,
            TransactionVersion version,
            Collection<TopicPartition> partitions,
            Consumer<Map<TopicPartition, Errors>> done);
}
