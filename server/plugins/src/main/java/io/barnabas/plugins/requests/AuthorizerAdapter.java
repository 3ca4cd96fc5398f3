package io.barnabas.plugins.requests;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.metadata.EndPoint;
import io.barnabas.plugins.LoadedPlugin;
import io.barnabas.server.plugin.PluginException;
import io.barnabas.server.plugin.PluginHost;
import io.barnabas.server.security.AclAdmin;
import io.barnabas.server.security.AuthorizableRequest;
import io.barnabas.server.security.Authorizer;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.AuthorizerServerInfo;

/** Adapts a third-party authorizer (KIP-504). */
final class AuthorizerAdapter implements Authorizer {
    private final PluginHost host;
    private final LoadedPlugin<org.apache.kafka.server.authorizer.Authorizer> plugin;

    private record ServerInfo(PluginHost host, Map<String, Endpoint> byName) implements AuthorizerServerInfo {
        @Override
        public ClusterResource clusterResource() {
            return new ClusterResource(host.clusterId());
        }

        @Override
        public int brokerId() {
            return host.brokerId();
        }

        @Override
        public Collection<Endpoint> endpoints() {
            return List.copyOf(byName.values());
        }

        @Override
        public Endpoint interBrokerEndpoint() {
            return byName.get(host.config().listeners().interBrokerListenerName());
        }

        @Override
        public Collection<String> earlyStartListeners() {
            String early = (String) host.config().value("early.start.listeners");
            return early == null || early.isBlank() ? List.of() : List.of(early.split("\\s*,\\s*"));
        }
    }

    AuthorizerAdapter(PluginHost host, LoadedPlugin<org.apache.kafka.server.authorizer.Authorizer> plugin) {
        this.host = host;
        this.plugin = plugin;
    }

    @Override
    public boolean mayBlock() {
        return true;
    }

    @Override
    public Map<String, CompletableFuture<?>> start(List<EndPoint> endPoints) {
        Map<String, Endpoint> byName = new HashMap<>();
        for (EndPoint each : endPoints) {
            SecurityProtocol protocol =
                    SecurityProtocol.valueOf(each.securityProtocol().name());
            byName.put(each.listenerName(), new Endpoint(each.listenerName(), protocol, each.host(), each.port()));
        }
        return host.start(() -> plugin.call(authorizer -> {
            Map<String, CompletableFuture<?>> ready = new HashMap<>();
            authorizer.start(new ServerInfo(host, byName)).forEach((endpoint, stage) -> {
                String listener = endpoint.listenerName().orElseThrow();
                ready.put(listener, bounded(listener, stage));
            });
            return ready;
        }));
    }

    private CompletableFuture<?> bounded(String listener, CompletionStage<Void> stage) {
        return stage.toCompletableFuture()
                .copy()
                .orTimeout(PluginHost.START_LIMIT_FACTOR * host.timeoutMs(), TimeUnit.MILLISECONDS)
                .exceptionally(failure -> {
                    Throwable cause = Futures.cause(failure);
                    throw new PluginException(
                            "The plugin " + plugin.className() + " did not get ready for listener " + listener + ": "
                                    + cause,
                            cause);
                });
    }

    @Override
    public boolean authorize(
            AuthorizableRequest request, AclOperation operation, ResourceType type, String name, Audit audit) {
        RequestContext context = ApacheTypes.context(request);
        List<Action> actions = List.of(new Action(
                AclAdapter.operation(operation),
                new ResourcePattern(AclAdapter.type(type), name, PatternType.LITERAL),
                audit.references(),
                true,
                audit.logIfDenied()));
        return plugin.call(
                authorizer -> isAllowed(authorizer.authorize(context, actions).get(0)));
    }

    @Override
    public boolean authorizeByResourceType(AuthorizableRequest request, AclOperation operation, ResourceType type) {
        RequestContext context = ApacheTypes.context(request);
        return plugin.call(authorizer -> isAllowed(
                authorizer.authorizeByResourceType(context, AclAdapter.operation(operation), AclAdapter.type(type))));
    }

    /** Whether the result allows the action. It throws for null, which is a failure of the plugin and no denial. */
    private static boolean isAllowed(AuthorizationResult result) {
        return result.equals(AuthorizationResult.ALLOWED);
    }

    @Override
    public Optional<AclAdmin> acls() {
        return Optional.of(new AclAdapter(plugin, host.timeoutMs()));
    }
}
