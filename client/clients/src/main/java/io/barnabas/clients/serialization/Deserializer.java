package io.barnabas.clients.serialization;

/**
 * Converts bytes to keys or values.
 *
 * @param <T> what is read
 */
@FunctionalInterface
public interface Deserializer<T> {
    /**
     * Returns the object that the bytes encode, or null for null.
     *
     * @throws SerializationException when the bytes do not have the expected format
     */
    T deserialize(String topic, byte[] data);
}
