package io.barnabas.coordinator.common;

import io.barnabas.storage.producer.VerificationGuard;
import org.jspecify.annotations.Nullable;

/**
 * The producer in whose transaction records are written.
 *
 * @param producerId the producer id of the batch, 0 or more
 * @param producerEpoch the producer epoch of the batch, 0 or more
 * @param guard the log's verification guard (KIP-890); null when the transaction is already open here or is not
 *     verified
 */
public record TransactionalProducer(long producerId, short producerEpoch, @Nullable VerificationGuard guard) {}
