/**
 * The basic types that all modules share: {@link io.barnabas.common.TopicPartition}, {@link io.barnabas.common.Uuid},
 * {@link io.barnabas.common.Node} and {@link io.barnabas.common.Time}. They are plain values. Sockets, buffers, the wire format
 * and configuration do not belong here.
 */
package io.barnabas.common;
