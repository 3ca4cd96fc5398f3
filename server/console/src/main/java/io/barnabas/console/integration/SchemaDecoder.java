package io.barnabas.console.integration;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.FieldNames;
import io.barnabas.common.SchemaEncoder;
import io.barnabas.common.Time;
import io.barnabas.console.access.User;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.storage.validation.SchemaId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Converts keys and values with a schema into JSON. Thread-safe. */
public final class SchemaDecoder {
    /** For a broker without a schema registry. */
    public static final SchemaDecoder NONE = new SchemaDecoder(null, Time.SYSTEM);

    private static final String SILENT = "the schema registry does not answer";
    private static final String CONVERTER = "io.barnabas.schema.serde.RecordJson";
    /** The time for which the registry is skipped after a failure. Otherwise each message of a page would wait for its own timeout. */
    private static final long BACKOFF_MS = 10_000;

    private final BiFunction<String, byte[], String> converter;
    private final Time time;
    private final AtomicLong silentUntilMs;
    private final Function<User, SchemaOwners> ownersFor;

    /** Null if all schemas are decoded. */
    private final SchemaOwners owners;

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
        this(converter, time, new AtomicLong(Long.MIN_VALUE), user -> null, null);
    }

    private SchemaDecoder(
            BiFunction<String, byte[], String> converter,
            Time time,
            AtomicLong silentUntilMs,
            Function<User, SchemaOwners> ownersFor,
            SchemaOwners owners) {
        this.converter = converter;
        this.time = time;
        this.silentUntilMs = silentUntilMs;
        this.ownersFor = ownersFor;
        this.owners = owners;
    }

    /** A decoder that asks the registry of a broker. */
    public static SchemaDecoder of(KafkaConfig config, Predicate<String> topicExists, Time time) {
        JsonSource registry = IntegrationPages.registry(config);
        return registry == null
                ? NONE
                : new SchemaDecoder(new LazyConverter(config), time).asking(registry, topicExists);
    }

    /** The same decoder with a registry that tells whose a schema is. Administrators may see all subjects anyway. */
    public SchemaDecoder asking(JsonSource registry, Predicate<String> topicExists) {
        return new SchemaDecoder(
                converter,
                time,
                silentUntilMs,
                user -> user.isAdministrator() ? null : new SchemaOwners(registry, topicExists, user),
                null);
    }

    /** The decoder for one request of a user. It does not decode the schemas of other teams. */
    public SchemaDecoder forUser(User user) {
        return new SchemaDecoder(converter, time, silentUntilMs, ownersFor, ownersFor.apply(user));
    }

    /**
     * The same restriction for encoders.
     *
     * @param encoders null if the broker has no schema registry. So is the result then
     */
    public Supplier<SchemaEncoder> encodersFor(User user, Supplier<SchemaEncoder> encoders) {
        SchemaOwners guard = ownersFor.apply(user);
        return encoders == null || guard == null ? encoders : () -> new GuardedEncoder(encoders.get(), guard);
    }

    /** Whether the broker has a schema registry. */
    public boolean hasRegistry() {
        return converter != null;
    }

    /** Whether the registry has just failed to answer. Nothing is decoded meanwhile. */
    public boolean isRegistryDown() {
        return time.milliseconds() < silentUntilMs.get();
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
            return new Decoded(id, null, SILENT);
        }
        try {
            if (owners != null && owners.isForeign(id, subject)) {
                return new Decoded(id, null, SchemaOwners.FOREIGN);
            }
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
        } catch (JsonSource.RefusedException e) {
            return new Decoded(id, null, e.getMessage());
        } catch (IOException | UncheckedIOException e) {
            silentUntilMs.set(time.milliseconds() + BACKOFF_MS);
            return new Decoded(id, null, owners == null ? e.getMessage() : SILENT);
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
