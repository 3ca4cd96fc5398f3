package io.barnabas.console.integration;

import io.barnabas.common.Time;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.SchemaRegistryConfig;
import io.barnabas.server.config.keys.SchemaConfigs;
import io.barnabas.storage.validation.SchemaId;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts keys and values with a schema into JSON. Thread-safe.
 *
 * <p>The broker does not have the libraries for Avro and Protobuf on its class path. They are loaded from their own folder when the
 * first message with a schema is shown.
 */
public final class SchemaDecoder {
    /** For a broker without a schema registry. */
    public static final SchemaDecoder NONE = new SchemaDecoder(null, Time.SYSTEM);

    private static final Logger LOG = LoggerFactory.getLogger(SchemaDecoder.class);
    private static final String CONVERTER = "io.barnabas.schema.serde.RecordJson";
    /** A page has many messages. They must not wait one after the other for a registry that does not answer. */
    private static final long PAUSE_MS = 10_000;

    private static final Map<String, String> TIME_LIMITS =
            Map.of("http.connect.timeout.ms", "2000", "http.read.timeout.ms", "5000");

    private final Function<byte[], String> converter;
    private final Time time;
    private volatile long silentUntilMs = Long.MIN_VALUE;

    /**
     * A decoded key or value.
     *
     * @param json null if there is a problem
     * @param problem null if there is none
     */
    public record Decoded(SchemaId schemaId, String json, String problem) {}

    /**
     * @param converter returns JSON. It throws {@link UncheckedIOException} if the registry does not answer, and other exceptions if
     *     the bytes do not fit their schema. Null if there is no registry
     */
    public SchemaDecoder(Function<byte[], String> converter, Time time) {
        this.converter = converter;
        this.time = time;
    }

    /** A decoder that asks the registry of a broker. */
    public static SchemaDecoder of(KafkaConfig config, Time time) {
        if (SchemaRegistryConfig.of(config).servers().isEmpty()) {
            return NONE;
        }
        Map<String, String> settings = new HashMap<>(TIME_LIMITS);
        config.originals().forEach((name, value) -> {
            if (name.startsWith(SchemaConfigs.PREFIX)) {
                String clientsName = name.substring(SchemaConfigs.PREFIX.length());
                settings.put(clientsName.startsWith("ssl.") ? "schema.registry." + clientsName : clientsName, value);
            }
        });
        return new SchemaDecoder(new LateConverter(settings), time);
    }

    /** Whether the broker has a schema registry. */
    public boolean hasRegistry() {
        return converter != null;
    }

    /**
     * Returns null if the data has no schema.
     *
     * @param header the record header that names the schema in place of the data's first bytes; empty if there is none
     */
    public Decoded decode(byte[] header, byte[] data) {
        SchemaId id = SchemaId.read(ByteBuffer.wrap(header.length == 0 ? data : header));
        if (converter == null || id == null) {
            return null;
        }
        if (time.milliseconds() < silentUntilMs) {
            return new Decoded(id, null, "the schema registry does not answer");
        }
        try {
            byte[] bytes = ByteBuffer.allocate(header.length + data.length)
                    .put(header)
                    .put(data)
                    .array();
            return new Decoded(id, converter.apply(bytes), null);
        } catch (UncheckedIOException e) {
            silentUntilMs = time.milliseconds() + PAUSE_MS;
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
    private static final class LateConverter implements Function<byte[], String> {
        private final Map<String, String> settings;
        private Function<byte[], String> converter;

        LateConverter(Map<String, String> settings) {
            this.settings = settings;
        }

        @Override
        public String apply(byte[] bytes) {
            return converter().apply(bytes);
        }

        private synchronized Function<byte[], String> converter() {
            if (converter == null) {
                converter = load(settings);
            }
            return converter;
        }

        @SuppressWarnings("unchecked")
        private static Function<byte[], String> load(Map<String, String> settings) {
            try {
                Path libs = Path.of(SchemaDecoder.class
                                .getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toURI())
                        .resolveSibling("schemas");
                File[] jars = libs.toFile().listFiles((folder, name) -> name.endsWith(".jar"));
                URL[] urls = new URL[jars == null ? 0 : jars.length];
                for (int i = 0; i < urls.length; i++) {
                    urls[i] = jars[i].toURI().toURL();
                }
                // It stays open as long as the broker runs.
                ClassLoader loader = new URLClassLoader(urls, SchemaDecoder.class.getClassLoader());
                return (Function<byte[], String>)
                        loader.loadClass(CONVERTER).getConstructor(Map.class).newInstance(settings);
            } catch (ReflectiveOperationException | IOException | URISyntaxException e) {
                LOG.warn("The console cannot decode messages with schemas", e);
                return bytes -> {
                    throw new IllegalStateException("the libraries for schemas cannot be loaded");
                };
            }
        }
    }
}
