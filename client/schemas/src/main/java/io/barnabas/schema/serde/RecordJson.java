package io.barnabas.schema.serde;

import io.barnabas.common.FieldNames;
import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.client.SchemaRegistryClient;
import io.barnabas.schema.client.SchemaRegistryException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Converts keys and values with a schema into JSON. The web console loads it with a class loader of its own, so all of its types
 * belong to the JDK or to {@code client/protocol}. Thread-safe.
 */
public final class RecordJson implements BiFunction<String, byte[], String>, FieldNames.Source {
    /** The limits of one record. It is decoded in the broker's heap, and a few bytes can stand for gigabytes of JSON. */
    private static final int MAX_CHARS = 1 << 20;

    private static final int MAX_MS = 2_000;

    private final RecordText text;

    /** @param settings the settings of {@link SchemaRegistryClient} and {@link MessageIndexes} */
    public RecordJson(Map<String, String> settings) {
        this(new SchemaRegistryClient(settings)::byId, settings);
    }

    /** @param schemas finds a schema by its id and subject */
    public RecordJson(BiFunction<SchemaId, String, SchemaText> schemas, Map<String, String> settings) {
        text = new RecordText(schemas, settings, input -> input.limit(MAX_CHARS, MAX_MS));
    }

    /**
     * Returns the JSON text in the {@linkplain PlainJson plain form}.
     *
     * @throws UncheckedIOException if the registry does not answer
     * @throws RuntimeException if the schema is unknown or does not fit, or if the record exceeds a limit
     */
    @Override
    public String apply(String subject, byte[] data) {
        try {
            return text.decode(subject, data, true).json();
        } catch (SchemaRegistryException e) {
            if (e.isRetriable()) {
                throw new UncheckedIOException(e.getMessage(), new IOException(e));
            }
            throw e;
        }
    }

    @Override
    public FieldNames namesOf(String subject, byte[] data) {
        return text.names(subject, data);
    }
}
