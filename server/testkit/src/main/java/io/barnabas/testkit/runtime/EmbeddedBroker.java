package io.barnabas.testkit.runtime;

import io.barnabas.common.config.ConfigException;
import io.barnabas.server.KafkaServer;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.Listener;
import io.barnabas.server.config.PluginSetting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One broker, which can be stopped and started again on the same ports. */
final class EmbeddedBroker {
    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedBroker.class);

    private final Map<String, String> settings;
    private final Runnable onMetadataChange;
    private volatile KafkaServer server;
    private volatile List<Listener> listeners = List.of();

    /** @param onMetadataChange called on the broker's threads */
    EmbeddedBroker(Map<String, String> settings, Runnable onMetadataChange) {
        this.settings = new HashMap<>(settings);
        this.onMetadataChange = onMetadataChange;
    }

    /**
     * Returns when clients are served.
     *
     * @throws IllegalArgumentException if a setting is invalid
     */
    synchronized void start() {
        if (server != null) {
            return;
        }
        KafkaConfig config = config();
        KafkaServer starting = KafkaServer.embedded(
                config, () -> LOG.error("All data directories of broker {} have failed", config.brokerId()));
        try {
            starting.startup();
        } catch (RuntimeException | Error e) {
            starting.shutdown();
            throw new IllegalStateException("Broker " + config.brokerId() + " cannot start: " + e.getMessage(), e);
        }
        starting.metadata().addListener((image, delta) -> onMetadataChange.run());
        server = starting;
        listeners = config.listeners().listeners().stream()
                .map(each -> each.withPort(starting.boundPort(each.name())))
                .toList();
        // Clients know the ports.
        settings.put(
                "listeners", listeners.stream().map(Listener::connectionString).collect(Collectors.joining(",")));
    }

    private KafkaConfig config() {
        try {
            KafkaConfig config = KafkaConfig.of(settings);
            PluginSetting.of(config).forEach(plugin -> {
                throw new IllegalArgumentException(plugin.name() + " names the plugin " + plugin.className()
                        + ", but the test kit runs no plugins. kafka-dev.sh does.");
            });
            config.throwIfRefused();
            config.warnings().forEach(LOG::warn);
            return config;
        } catch (ConfigException e) {
            throw new IllegalArgumentException(e.explanation(), e);
        }
    }

    /** Hands its partitions to other brokers first. */
    void stop() {
        stop(KafkaServer::shutdown);
    }

    /** For the end of the whole cluster. */
    void stopWithCluster() {
        stop(KafkaServer::shutdownWithCluster);
    }

    private synchronized void stop(Consumer<KafkaServer> shutdown) {
        if (server != null) {
            shutdown.accept(server);
            server = null;
        }
    }

    /** Null while the broker is stopped. */
    KafkaServer server() {
        return server;
    }

    /** The address of the first listener, which stays the same. */
    String address() {
        return listeners.get(0).host() + ":" + listeners.get(0).port();
    }
}
