package io.barnabas.console.integration;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.FieldFilter;
import io.barnabas.common.SchemaEncoder;
import io.barnabas.feature.group.coordinator.TopicPattern;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.SchemaRegistryConfig;
import io.barnabas.server.config.keys.SchemaConfigs;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the libraries for Avro, JSON Schema, Protobuf and CEL from their own folder at the first use. The broker does not have
 * them on its class path. Thread-safe.
 */
public final class SchemaLibraries {
    private static final Logger LOG = LoggerFactory.getLogger(SchemaLibraries.class);
    private static final String ENCODER = "io.barnabas.schema.serde.RegistryEncoder";
    private static final String FILTER = "io.barnabas.schema.filter.CelFilter";
    private static final Map<String, String> TIME_LIMITS =
            Map.of("http.connect.timeout.ms", "2000", "http.read.timeout.ms", "5000");

    private static final AtomicInteger LOADED_CLASSES = new AtomicInteger();

    /** It stays open as long as the broker runs. */
    @GuardedBy("SchemaLibraries.class")
    private static ClassLoader loader;

    private SchemaLibraries() {}

    /** The number of classes that have come from the libraries. It grows while they load, which happens bit by bit. */
    public static int loadedClasses() {
        return LOADED_CLASSES.get();
    }

    /** Creates encoders that use the registry of a broker. Null if it has none. */
    public static Supplier<SchemaEncoder> encoders(KafkaConfig config) {
        return hasRegistry(config) ? () -> (SchemaEncoder) create(ENCODER, config) : null;
    }

    /**
     * Compiles an expression in CEL. It needs no registry.
     *
     * @throws ParseException if the expression is wrong
     * @throws IllegalStateException if the libraries cannot be loaded
     */
    public static FieldFilter filter(String expression) throws ParseException {
        Function<String, ?> regexCompiler = TopicPattern::compile;
        try {
            return (FieldFilter) loader().loadClass(FILTER)
                    .getConstructor(String.class, Function.class)
                    .newInstance(expression, regexCompiler);
        } catch (ReflectiveOperationException | IOException | URISyntaxException | LinkageError e) {
            if (e.getCause() instanceof ParseException mistake) {
                throw mistake;
            }
            throw new IllegalStateException("CEL cannot be loaded. Restore libs/schemas from the tarball", e);
        }
    }

    static boolean hasRegistry(KafkaConfig config) {
        return !SchemaRegistryConfig.of(config).servers().isEmpty();
    }

    /**
     * Creates an object whose constructor takes the settings of the registry's client.
     *
     * @throws IllegalStateException if that fails
     */
    static Object create(String className, KafkaConfig config) {
        Map<String, String> settings = new HashMap<>(TIME_LIMITS);
        config.originals().forEach((name, value) -> {
            // Only these keys are safe from AlterConfigs, which accepts unknown ones.
            if (SchemaConfigs.BROKER.key(name).isPresent()) {
                String clientsName = name.substring(SchemaConfigs.PREFIX.length());
                settings.put(clientsName.startsWith("ssl.") ? "schema.registry." + clientsName : clientsName, value);
            }
        });
        try {
            return loader().loadClass(className).getConstructor(Map.class).newInstance(settings);
        } catch (ReflectiveOperationException | IOException | URISyntaxException e) {
            LOG.warn("The console cannot decode or encode messages with schemas", e);
            throw new IllegalStateException("the libraries for schemas cannot be loaded", e);
        }
    }

    private static synchronized ClassLoader loader() throws IOException, URISyntaxException {
        if (loader == null) {
            Path libs = Path.of(SchemaLibraries.class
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
            loader = new ChildFirstLoader(urls, SchemaLibraries.class.getClassLoader());
        }
        return loader;
    }

    /** A child-first class loader, because a plugin on the broker's class path can bring another release of Guava or Protobuf. */
    static final class ChildFirstLoader extends URLClassLoader {
        ChildFirstLoader(URL[] jars, ClassLoader parent) {
            super(jars, parent);
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            Class<?> loaded = findLoadedClass(name);
            try {
                if (loaded == null) {
                    loaded = findClass(name);
                    LOADED_CLASSES.incrementAndGet();
                }
                return loaded;
            } catch (ClassNotFoundException e) {
                return super.loadClass(name, resolve);
            }
        }
    }
}
