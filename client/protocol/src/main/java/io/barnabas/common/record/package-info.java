/**
 * Kafka's record batches: views over bytes in a buffer or a file, and the builder that writes them.
 *
 * <p>Magic 2 is complete; magic 0 and 1 are recognised so that old segment files can be read. Everything here is deterministic:
 * no clock, no thread, no socket. This package does not use Netty or the protocol's error codes: the request handlers map its
 * exceptions. {@code io.barnabas.storage.validation} decides which records a topic accepts.
 *
 * <p>Two terms are not Kafka's. A {@link io.barnabas.common.record.RecordCursor} iterates over a batch and allocates nothing per
 * record. A {@link io.barnabas.common.record.FileBatchCursor} does the same over the batches of a file.
 */
package io.barnabas.common.record;
