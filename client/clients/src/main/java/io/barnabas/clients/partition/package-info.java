/**
 * Blocking access to partitions, for programs that need what the producer and the consumer hide: the batches, the topic
 * ids, the replicas, and whether a request was repeated. Nothing here repeats a request, because only the caller knows
 * whether that is safe, and for how long.
 */
@NullMarked
package io.barnabas.clients.partition;

import org.jspecify.annotations.NullMarked;
