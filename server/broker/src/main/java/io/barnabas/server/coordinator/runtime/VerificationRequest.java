package io.barnabas.server.coordinator.runtime;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.coordinator.common.TransactionVersion;
import io.barnabas.coordinator.common.TransactionalProducer;
import io.barnabas.server.replica.append.TransactionVerifier;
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
 * @param version the transaction version that the request implies
 * @param verifier asks the transaction's coordinator; null to trust the producer
 *     (transaction.partition.verification.enable)
 */
public record VerificationRequest(
        String transactionalId,
        long producerId,
        short producerEpoch,
        TransactionVersion version,
        TransactionVerifier verifier) {
    /** Starts the verification. Returns the guard that the append must pass, or null if no verification is needed. */
    VerificationGuard begin(PartitionLog log) {
        return verifier == null ? null : log.startVerification(producerId, producerEpoch, RecordBatch.NO_SEQUENCE);
    }

    /** The producer of the records, once the verification with this guard, if any, has succeeded. */
    TransactionalProducer producer(VerificationGuard guard) {
        if (guard != null) {
            return new TransactionalProducer(producerId, producerEpoch, guard);
        }
        return new TransactionalProducer(
                producerId, producerEpoch, verifier == null ? null : VerificationGuard.ALREADY_OPEN);
    }

    void send(TopicPartition partition, Consumer<Errors> done) {
        verifier.verify(
                transactionalId,
                producerId,
                producerEpoch,
                version,
                List.of(partition),
                outcomes -> done.accept(outcomes.getOrDefault(partition, Errors.UNKNOWN_SERVER_ERROR)));
    }
}
