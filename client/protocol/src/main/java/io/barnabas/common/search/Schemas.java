package io.barnabas.common.search;

import io.barnabas.common.FieldNames;
import io.barnabas.common.record.SchemaId;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.function.BiFunction;

/** Converts keys and values with a schema into JSON. */
@FunctionalInterface
public interface Schemas {
    /** Without a schema registry. */
    Schemas NONE = (subject, header, data) -> null;

    /**
     * A decoded key or value.
     *
     * @param json null if there is a problem
     * @param problem null if there is none
     */
    record Decoded(SchemaId schemaId, String json, String problem, FieldNames names) {
        public Decoded(SchemaId schemaId, String json, String problem) {
            this(schemaId, json, problem, FieldNames.NONE);
        }
    }

    /**
     * Returns null if the data has no schema.
     *
     * @param subject that of the key or value, which selects the context in which the registry looks for an id
     * @param header the record header that names the schema in place of the data's first bytes; empty if there is none
     */
    Decoded decode(String subject, byte[] header, byte[] data);

    /** Whether the registry has just failed to answer. Nothing is decoded meanwhile. */
    default boolean isRegistryDown() {
        return false;
    }

    /** The schema that the header names, or else the data; null if there is none. */
    static SchemaId idOf(byte[] header, byte[] data) {
        return SchemaId.read(ByteBuffer.wrap(header.length == 0 ? data : header));
    }

    /**
     * Decodes data that has a schema.
     *
     * @param converter returns JSON for a subject and data, and throws an exception if the bytes do not fit their schema
     * @throws UncheckedIOException if the converter throws it, because the registry does not answer
     */
    static Decoded convert(BiFunction<String, byte[], String> converter, String subject, byte[] header, byte[] data) {
        SchemaId id = idOf(header, data);
        byte[] bytes = ByteBuffer.allocate(header.length + data.length)
                .put(header)
                .put(data)
                .array();
        try {
            return new Decoded(
                    id,
                    converter.apply(subject, bytes),
                    null,
                    converter instanceof FieldNames.Source source ? source.namesOf(subject, bytes) : FieldNames.NONE);
        } catch (UncheckedIOException e) {
            throw e;
        } catch (RuntimeException e) {
            return new Decoded(id, null, e.getMessage());
        } catch (StackOverflowError e) {
            // The parsers of Avro and Protobuf also recurse along the names of types, which no limit of brackets
            // covers.
            return new Decoded(id, null, "the schema is nested too deeply");
        }
    }
}
