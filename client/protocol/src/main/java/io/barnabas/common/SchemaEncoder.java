package io.barnabas.common;

import java.util.List;
import java.util.function.Function;

/**
 * Encodes keys and values with the schemas of their topic. It never registers a schema. The interface is in this module because
 * the console loads the implementation with a class loader of its own.
 *
 * <p>The methods block. They throw a {@link RuntimeException} with a message for the user if the data does not fit the schema, or
 * if the registry refuses a request or does not respond.
 */
public interface SchemaEncoder {
    /**
     * A key or value that fits a schema.
     *
     * @param schema its name for people
     * @param json what a consumer reads from the bytes
     * @param prefix names the schema. It belongs before the payload, or into a header of the record
     */
    record Encoded(String schema, String json, byte[] prefix, byte[] payload) {}

    /**
     * Encodes JSON. Returns null if the registry has no subject for it and there is no example.
     *
     * @param example the beginning of a recent key or value of the topic, with its prefix; null if they have none
     */
    Encoded encode(String topic, boolean isKey, byte[] example, String json);

    /**
     * Returns simple JSON from the types and defaults of the schema that {@link #encode} would use, or null if there is none. It can
     * break rules of the schema, such as a pattern.
     */
    String suggest(String topic, boolean isKey, byte[] example);

    /**
     * A stored key or value that a user can edit.
     *
     * @param keepsBytes whether the unedited JSON gives the stored bytes. If not, it gives the same data in another layout
     * @param encoder encodes JSON with the schema id and the message type of the stored data
     */
    record Editable(String json, boolean keepsBytes, Function<String, Encoded> encoder) {}

    /**
     * Decodes data for editing. It throws an exception if the JSON lacks some of the data, such as unknown Protobuf fields.
     *
     * @param data a key or value with its prefix
     */
    Editable edit(String topic, boolean isKey, byte[] data);

    /**
     * Checks that data may be written without encoding it: no schema that applies has an encryption rule.
     *
     * @param examples keys or values that seem to begin with a prefix. Those whose schemas do not exist are ignored
     * @return whether the topic's subject or the schema of an example exists
     */
    boolean checkUnencrypted(String topic, boolean isKey, List<byte[]> examples);

    /**
     * Returns a check that data with its prefix fits a version of the topic's subject. The check returns null if there is no such subject.
     * It remembers the registry's responses, and is not thread-safe.
     */
    Function<byte[], Encoded> checker(String topic, boolean isKey);
}
