package io.barnabas.registry.storage;

/**
 * The producer epoch and the sequence number of an idempotent producer's batch.
 *
 * @param sequence of its first record
 */
record ProducerSequence(short epoch, int sequence) {}
