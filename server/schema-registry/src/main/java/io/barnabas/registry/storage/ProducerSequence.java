package io.barnabas.registry.storage;

/**
 * The producer epoch and the sequence number of an idempotent producer's batch.
 *
 * @param sequence the sequence number of the batch's first record
 */
record ProducerSequence(short epoch, int sequence) {}
