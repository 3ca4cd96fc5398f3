package io.barnabas.console.integration;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.FieldNames;
import io.barnabas.common.Time;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.storage.validation.SchemaId;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.function.BiFunction;

/** Converts keys and values with a schema into JSON. Thread-safe. */
public final class SchemaDecoder {
    /** For a broker without a schema registry. */
    public static final SchemaDecoder NONE = new SchemaDecoder(null, Time.SYSTEM);

    private static final String CONVERTER = "io.barnabas.schema.serde.RecordJson";
    /** The time for which the registry is skipped after a failure. Otherwise each message of a page would wait for its own timeout. */
    private static final long BACKOFF_MS = 10_000;

    private final BiFunction<String, byte[], String> converter;
    private final Time time;
    private volatile long silentUntilMs = Long.MIN_VALUE;

    /**
     * A decoded key or value.
     *
     * @param json null if there is a problem
     * @param problem null if there is none
     */
    public record Decoded(SchemaId schemaId, String json, String problem, FieldNames names) {
        public Decoded(SchemaId schemaId, String json, String problem) {
            this(schemaId, json, problem, FieldNames.NONE);
        }
    }

    /**
     * @param converter returns JSON for a subject and data. It throws {@link UncheckedIOException} if the
     *     registry does not answer, and other exceptions if the bytes do not fit their schema. Null if there is no registry
     */
    public SchemaDecoder(BiFunction<String, byte[], String> converter, Time time) {
        this.converter = converter;
        this.time = time;
    }

    /** A decoder that asks the registry of a broker. */
    public static SchemaDecoder of(KafkaConfig config, Time time) {
        return SchemaLibraries.hasRegistry(config) ? new SchemaDecoder(new LazyConverter(config), time) : NONE;
    }

    /** Whether the broker has a schema registry. */
    public boolean hasRegistry() {
        return converter != null;
    }

    /** Whether the registry has just failed to answer. Nothing is decoded meanwhile. */
    public boolean isRegistryDown() {
        return time.milliseconds() < silentUntilMs;
    }

    /**
     * Returns null if the data has no schema.
     *
     * @param subject that of the key or value, which selects the context in which the registry looks for an id
     * @param header the record header that names the schema in place of the data's first bytes; empty if there is none
     */
    public Decoded decode(String subject, byte[] header, byte[] data) {
        SchemaId id = SchemaId.read(ByteBuffer.wrap(header.length == 0 ? data : header));
        if (converter == null || id == null) {
            return null;
        }
        if (isRegistryDown()) {
            return new Decoded(id, null, "the schema registry does not answer");
        }
        try {
            byte[] bytes = ByteBuffer.allocate(header.length + data.length)
                    .put(header)
                    .put(data)
                    .array();
            String json = converter.apply(subject, bytes);
            return new Decoded(
                    id,
                    json,
                    null,
                    converter instanceof FieldNames.Source source ? source.namesOf(subject, bytes) : FieldNames.NONE);
        } catch (UncheckedIOException e) {
            silentUntilMs = time.milliseconds() + BACKOFF_MS;
            return new Decoded(id, null, e.getMessage());
        } catch (RuntimeException e) {
            return new Decoded(id, null, e.getMessage());
        } catch (StackOverflowError e) {
            // The parsers of Avro and Protobuf also recurse along the names of types, which no limit of brackets
            // covers.
            return new Decoded(id, null, "the schema is nested too deeply");
        }
    }

    /** Loads the classes at the first call. */
    private static final class LazyConverter implements BiFunction<String, byte[], String>, FieldNames.Source {
        private final KafkaConfig config;

        @GuardedBy("this")
        private BiFunction<String, byte[], String> converter;

        LazyConverter(KafkaConfig config) {
            this.config = config;
        }

        @Override
        public String apply(String subject, byte[] bytes) {
            return converter().apply(subject, bytes);
        }

        @Override
        public FieldNames namesOf(String subject, byte[] bytes) {
            return ((FieldNames.Source) converter()).namesOf(subject, bytes);
        }

        @SuppressWarnings("unchecked")
        private synchronized BiFunction<String, byte[], String> converter() {
            if (converter == null) {
                try {
                    converter = (BiFunction<String, byte[], String>) SchemaLibraries.create(CONVERTER, config);
                } catch (IllegalStateException e) {
                    // Another attempt for each message would flood the log.
                    converter = (subject, bytes) -> {
                        throw e;
                    };
                }
            }
            return converter;
        }
    }
}
