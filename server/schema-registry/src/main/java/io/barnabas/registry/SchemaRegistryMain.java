package io.barnabas.registry;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.common.TextFiles;
import io.barnabas.common.TextFiles.InvalidTextException;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.logging.LogText;
import io.barnabas.common.network.NetworkTransport;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.registry.config.RegistryConfig;
import io.barnabas.startup.StartReport;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The registry as a process. It reports a user's mistake in one line. */
public final class SchemaRegistryMain {
    private static final Logger LOG = LoggerFactory.getLogger(SchemaRegistryMain.class);

    private SchemaRegistryMain() {}

    /** Runs until a signal ends the process; exits 1 when it cannot start. */
    public static void main(String[] args) throws InterruptedException {
        if (args.length != 1) {
            System.err.println("USAGE: schema-registry-start.sh [-daemon] schema-registry.properties");
            System.exit(1);
        }
        loadLibrariesInBackground();
        LogText.protectLog();
        // A failed start closes the registry before it logs the reason, because people read the last line.
        try (SchemaRegistry registry = new SchemaRegistry(new RegistryConfig(read(Path.of(args[0]))))) {
            Runtime.getRuntime().addShutdownHook(new Thread(registry::close, "registry-shutdown"));
            registry.start();
            StartReport.up();
            new CountDownLatch(1).await();
        } catch (ConfigException e) {
            exit(e.explanation());
        } catch (ApiException e) {
            exit(e.error() + ": " + e.getMessage());
        } catch (IOException e) {
            exit(e.getMessage());
        } catch (RuntimeException | Error e) {
            LOG.error("Unexpected error during the start", e);
            exit(e.toString());
        }
    }

    /** Loads Jackson and Netty while the topic is prepared. They take a third of a start without a class-data archive. */
    private static void loadLibrariesInBackground() {
        CompletableFuture.runAsync(() -> {
            new ObjectMapper().createObjectNode();
            NetworkTransport.best();
        });
    }

    private static Map<String, String> read(Path file) {
        Properties properties;
        try {
            properties = TextFiles.serverProperties(file);
        } catch (InvalidTextException e) {
            throw new ConfigException(e.getMessage());
        } catch (NoSuchFileException e) {
            throw new ConfigException("There is no file " + file);
        } catch (IOException e) {
            throw new ConfigException("The file " + file + " cannot be read: " + e.getMessage());
        }
        Map<String, String> settings = new HashMap<>();
        properties.forEach((name, value) -> settings.put((String) name, ((String) value).trim()));
        return settings;
    }

    private static void exit(String reason) {
        String line = "The schema registry cannot start: " + reason;
        LOG.error(line);
        StartReport.failed(line);
        System.exit(1);
    }
}
