package io.barnabas.server.coordinator.runtime;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.coordinator.common.TransactionalProducer;
import io.barnabas.server.replica.TransactionVerifier;
import io.barnabas.storage.log.PartitionLog;
import io.barnabas.storage.producer.VerificationGuard;
import java.util.List;
import java.util.function.Consumer;

/**
 * The transaction that will contain the records, and the verifier that can confirm that it is open.
 *
 * @param transactionalId the producer's
 * @param producerId what the records will carry
 * @param producerEpoch what the records will carry
 * @param verifier asks the transaction's coordinator; null to trust the producer
 *     (transaction.partition.verification.enable)
 */
public record VerificationRequest(
        String transactionalId, long producerId, short producerEpoch, TransactionVerifier verifier) {
    /** Starts the verification. Returns the guard that the append must pass, or null if no verification is needed. */
    VerificationGuard begin(PartitionLog log) {
        return verifier == null ? null : log.startVerification(producerId, producerEpoch, RecordBatch.NO_SEQUENCE);
    }

    TransactionalProducer producer(VerificationGuard guard) {
        boolean isOpen = guard == null && verifier != null;
        return new TransactionalProducer(producerId, producerEpoch, isOpen ? VerificationGuard.ALREADY_OPEN : guard);
    }

    void send(TopicPartition partition, Consumer<Errors> done) {
        verifier.verify(
                transactionalId,
                producerId,
                producerEpoch,
                List.of(partition),
                outcomes -> done.accept(outcomes.getOrDefault(partition, Errors.UNKNOWN_SERVER_ERROR)));
    }
}
