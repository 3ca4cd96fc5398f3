package io.barnabas.clients.serialization;

/**
 * Converts keys or values to bytes.
 *
 * @param <T> what is written
 */
@FunctionalInterface
public interface Serializer<T> {
    /** The bytes; null for null. */
    byte[] serialize(String topic, T data);
}
