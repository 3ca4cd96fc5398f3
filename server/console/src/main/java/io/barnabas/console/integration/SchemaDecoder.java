package io.barnabas.console.integration;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.FieldNames;
import io.barnabas.common.SchemaEncoder;
import io.barnabas.common.Time;
import io.barnabas.common.record.SchemaId;
import io.barnabas.common.search.Schemas;
import io.barnabas.console.access.User;
import io.barnabas.server.config.KafkaConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Decodes keys and values with the schema registry of the broker. Thread-safe. */
public final class SchemaDecoder implements Schemas {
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

    @Override
    public boolean isRegistryDown() {
        return time.milliseconds() < silentUntilMs.get();
    }

    @Override
    public Decoded decode(String subject, byte[] header, byte[] data) {
        SchemaId id = Schemas.idOf(header, data);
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
            return Schemas.convert(converter, subject, header, data);
        } catch (JsonSource.RefusedException e) {
            return new Decoded(id, null, e.getMessage());
        } catch (IOException | UncheckedIOException e) {
            silentUntilMs.set(time.milliseconds() + BACKOFF_MS);
            return new Decoded(id, null, owners == null ? e.getMessage() : SILENT);
        } catch (RuntimeException e) {
            return new Decoded(id, null, e.getMessage());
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
