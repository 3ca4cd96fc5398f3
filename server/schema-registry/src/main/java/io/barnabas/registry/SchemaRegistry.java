package io.barnabas.registry;

import io.barnabas.clients.admin.Admin;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.registry.api.RestApi;
import io.barnabas.registry.config.Listener;
import io.barnabas.registry.config.RegistryConfig;
import io.barnabas.registry.election.Election;
import io.barnabas.registry.storage.SchemaTopic;
import io.barnabas.registry.storage.Store;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running registry. */
public final class SchemaRegistry implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SchemaRegistry.class);

    private final RegistryConfig config;
    private final Deque<AutoCloseable> parts = new ArrayDeque<>();

    public SchemaRegistry(RegistryConfig config) {
        this.config = config;
    }

    /**
     * Starts the registry, and returns when it accepts requests.
     *
     * @return its listeners
     * @throws ApiException if the brokers do not answer or refuse this client
     * @throws IOException if a port cannot be opened
     */
    public List<Listener> start() throws IOException {
        if (!config.unknown().isEmpty()) {
            LOG.warn("These settings have no effect: {}", String.join(", ", config.unknown()));
        }
        Map<String, String> client = config.clientSettings();
        String clusterId = prepareTopic(client);
        Store store = closeLater(new Store(client, config.topic(), config.timeoutMs()));
        RestApi api = closeLater(new RestApi(config));
        store.awaitLoaded(config.initTimeoutMs());
        List<Listener> listeners = new ArrayList<>();
        for (Listener listener : config.listeners()) {
            listeners.add(api.bind(listener));
        }
        Election election = closeLater(new Election(client, config.groupId(), config.identity(listeners)));
        api.serve(store, election, clusterId);
        for (Listener listener : listeners) {
            LOG.info(
                    "The schema registry is at {}://{}:{}",
                    listener.scheme(),
                    listener.host().isEmpty() ? "localhost" : listener.host(),
                    listener.port());
        }
        return listeners;
    }

    private String prepareTopic(Map<String, String> client) {
        Map<String, String> settings = new HashMap<>(client);
        settings.put("default.api.timeout.ms", Integer.toString(config.initTimeoutMs()));
        try (Admin admin = Admin.create(settings)) {
            return new SchemaTopic(admin, config.topic(), config.replicationFactor()).prepare(config.initTimeoutMs());
        } catch (ApiException e) {
            throw e.error() == Errors.REQUEST_TIMED_OUT
                    ? new ApiException(
                            e.error(),
                            "No Kafka broker answered at " + client.get("bootstrap.servers") + " within "
                                    + config.initTimeoutMs() + " ms: " + e.getMessage(),
                            e)
                    : e;
        }
    }

    private <T extends AutoCloseable> T closeLater(T part) {
        parts.push(part);
        return part;
    }

    @Override
    public void close() {
        while (!parts.isEmpty()) {
            try {
                parts.pop().close();
            } catch (Exception e) {
                LOG.warn("A part of the registry could not be closed", e);
            }
        }
    }
}
