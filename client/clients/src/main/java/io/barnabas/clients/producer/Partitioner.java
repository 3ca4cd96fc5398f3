package io.barnabas.clients.producer;

import io.barnabas.clients.ClusterMetadata;

/** Chooses partitions by a custom rule. Every sending thread calls it, so it must be thread-safe. */
@FunctionalInterface
public interface Partitioner extends AutoCloseable {
    /**
     * The number of a partition of the topic, for a record that names none.
     *
     * @param key the key before serialization; null for none
     * @param keyBytes the key as it is written; null for none
     * @param value the value before serialization; may be null
     * @param valueBytes the value as it is written; may be null
     * @param cluster the current metadata, which contains the topic
     */
    int partition(String topic, Object key, byte[] keyBytes, Object value, byte[] valueBytes, ClusterMetadata cluster);

    /** Called when the producer is closed. */
    @Override
    default void close() {}
}
