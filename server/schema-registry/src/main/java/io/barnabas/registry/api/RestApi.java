package io.barnabas.registry.api;

import io.barnabas.http.HostNames;
import io.barnabas.http.HttpLimits;
import io.barnabas.http.HttpServer;
import io.barnabas.registry.access.Cors;
import io.barnabas.registry.access.Users;
import io.barnabas.registry.config.Listener;
import io.barnabas.registry.config.RegistryConfig;
import io.barnabas.registry.election.Election;
import io.barnabas.registry.service.SchemaTexts;
import io.barnabas.registry.service.Schemas;
import io.barnabas.registry.service.Settings;
import io.barnabas.registry.storage.Store;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The listeners of the registry. */
public final class RestApi implements AutoCloseable {
    private static final int MAX_CONNECTIONS = 1_000;
    /**
     * The largest body of a request. It exceeds the largest record that a topic accepts by default, because JSON escapes the schema twice.
     */
    private static final int MAX_CONTENT_BYTES = 4 * 1024 * 1024;

    private static final long MAX_UPLOAD_BYTES = 32 * 1024 * 1024;
    private static final int MAX_LONG_RESPONSES = 50;

    private final List<HttpServer> servers = new ArrayList<>();
    private final RegistrySite site;
    private final Router router = new Router();
    /** The certificates of the listeners; null if none has https. */
    private final RegistryTls tls;

    private final RegistryConfig config;

    public RestApi(RegistryConfig config) {
        this.config = config;
        this.tls = config.listeners().stream().anyMatch(Listener::isSecure) ? new RegistryTls(config) : null;
        this.site = new RegistrySite(
                router,
                new Cors(config.allowedOrigin(), config.allowedMethods(), ownNames()),
                config.responseHeaders(),
                config.needsLogin() ? Users.ofRealm(config.realm(), config.roles()) : null);
    }

    /** The host names of this registry, or null. They are known only if nothing but this machine can reach it. */
    private HostNames ownNames() {
        return config.listeners().stream().allMatch(Listener::isLocal) ? new HostNames(config.ownNames()) : null;
    }

    /** Adds the routes. The ports are open before, because the election needs their numbers. */
    public void serve(Store store, Election election, String clusterId) {
        LeaderGate leader = new LeaderGate(election::awaitLeader, store, () -> tls == null ? null : tls.context());
        addRoutes(router, store, leader, config);
        new MetadataRoutes(clusterId, config.groupId()).addTo(router);
        router.complete();
        if (tls != null) {
            tls.start();
        }
    }

    static void addRoutes(Router router, Store store, LeaderGate leader, RegistryConfig config) {
        Settings settings = new Settings(
                store,
                config.compatibilityLevel(),
                config.validatesFields(),
                config.validatesAvroDefaults(),
                config.modesCanChange());
        SchemaTexts texts = new SchemaTexts(store);
        new SchemaRoutes(store, settings, new SchemaView(texts, new Schemas(store))).addTo(router);
        new SubjectRoutes(store, settings, texts, leader).addTo(router);
        new SettingRoutes(settings, leader).addTo(router);
    }

    /**
     * Opens a port.
     *
     * @return the listener with the port, which the system has chosen if it was 0
     * @throws IOException if the port cannot be opened
     */
    public Listener bind(Listener listener) throws IOException {
        HttpServer server = new HttpServer(
                site,
                listener.isSecure() ? () -> tls.context().newServerEngine() : null,
                new HttpLimits(MAX_CONNECTIONS, MAX_CONTENT_BYTES, MAX_UPLOAD_BYTES, MAX_LONG_RESPONSES));
        servers.add(server);
        return new Listener(listener.isSecure(), listener.host(), server.bind(listener.host(), listener.port()));
    }

    @Override
    public void close() {
        servers.forEach(HttpServer::close);
        site.close();
        if (tls != null) {
            tls.close();
        }
    }
}
