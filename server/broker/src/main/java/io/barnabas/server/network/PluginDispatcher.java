package io.barnabas.server.network;

import io.barnabas.common.Time;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.message.ListOffsetsRequestData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestHandlers;
import io.barnabas.server.plugin.PluginPool;
import io.barnabas.server.quota.ClientAccounts;
import io.barnabas.server.request.BrokerRequests;
import io.barnabas.server.security.KafkaPrincipal;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles requests on the threads of plugins if they need a third-party authorizer, or the first answer of a quota callback.
 * Requests of other brokers have their own threads, so that a plugin that hangs for clients does not stop the replication. Any client
 * can claim to be a broker. So it gets these threads only after the authorizer has allowed it ClusterAction, on a third pool.
 */
final class PluginDispatcher {
    private static final int MAX_KNOWN_BROKERS = 10_000;

    private record Sender(KafkaPrincipal principal, InetAddress address) {}

    private final Set<Sender> knownBrokers = ConcurrentHashMap.newKeySet();
    private final Set<Sender> beingChecked = ConcurrentHashMap.newKeySet();
    private final RequestHandlers handlers;
    private final Time time;
    private final PluginPool ofClients;
    private final PluginPool ofBrokers;
    private final PluginPool ofClaims;

    /** The threads of the quota callback; null without one. */
    private final @Nullable PluginPool ofQuotas;

    private final List<String> brokerListeners;

    PluginDispatcher(RequestHandlers handlers, Time time) {
        this.handlers = handlers;
        this.time = time;
        this.ofClients = handlers.plugins().pool("client-requests");
        this.ofBrokers = handlers.plugins().pool("broker-requests");
        this.ofClaims = handlers.plugins().pool("broker-checks");
        this.ofQuotas = handlers.quotas().hasCallback() ? handlers.plugins().pool("quotas") : null;
        this.brokerListeners =
                List.copyOf(handlers.plugins().config().listeners().betweenBrokers());
    }

    /**
     * Begins a request, unless it can be handled on the event loop.
     *
     * @param readBody reads a request that is too large to be read without a permission; null if it is read
     * @return whether the request has begun
     */
    boolean dispatch(InFlightRequest request, @Nullable Runnable readBody) {
        Connection connection = request.connection();
        CallbackAccounts accounts = accountsOf(connection);
        if (isLogin(request.apiKey()) || !handlers.authorizer().mayBlock() && !lacksAccounts(request, accounts)) {
            return false;
        }
        // While it waits for a thread, its bytes count against the shared memory.
        request.maybeReserve();
        connection.onBegunElsewhere(request);
        PluginRequest steps = request.usePlugins();
        Runnable handling = () -> {
            request.onDequeued();
            steps.execute(() -> connection.onHandledElsewhere(request));
            if (readBody != null) {
                readBody.run();
            }
            if (!request.isEnded()) {
                handle(request, accounts);
            }
        };
        if (!claimsToBeBroker(request) || !brokerListeners.contains(request.listenerName())) {
            steps.submit(ofClients, handling);
            return true;
        }
        Sender sender = new Sender(request.principal(), request.clientAddress());
        if (knownBrokers.contains(sender)) {
            steps.submit(ofBrokers, handling);
        } else {
            steps.submit(ofClaims, () -> steps.submit(check(sender, request) ? ofBrokers : ofClients, handling));
        }
        return true;
    }

    /** See {@link SocketServer#pluginsBusyNs}. */
    List<LongSupplier> busyNs() {
        return List.of(ofClients::busyNs, ofBrokers::busyNs);
    }

    /** Whether the authorizer has allowed ClusterAction to the sender before. */
    boolean isKnownBroker(InFlightRequest request) {
        return knownBrokers.contains(new Sender(request.principal(), request.clientAddress()));
    }

    /** Whether the sender is a broker. This only selects the threads: the handler asks again. */
    private boolean check(Sender sender, InFlightRequest request) {
        // One thread for each sender, so that a client for which the plugin hangs cannot keep new brokers out.
        if (!beingChecked.add(sender)) {
            return false;
        }
        try {
            if (!Permissions.isClusterAllowed(request, AclOperation.CLUSTER_ACTION)) {
                return false;
            }
        } finally {
            beingChecked.remove(sender);
        }
        if (knownBrokers.size() >= MAX_KNOWN_BROKERS) {
            knownBrokers.clear();
        }
        knownBrokers.add(sender);
        return true;
    }

    /** Whether the request claims to come from a broker. A follower that is out of range also sends ListOffsets. */
    private static boolean claimsToBeBroker(InFlightRequest request) {
        return BrokerRequests.claims(request, request.request())
                || request.request() instanceof ListOffsetsRequestData offsets && offsets.replicaId() >= 0;
    }

    private void handle(InFlightRequest request, @Nullable CallbackAccounts accounts) {
        if (!request.handler().keepsRequestBuffer()) {
            request.releaseFrame();
        }
        ClientAccounts found = accounts == null ? request.storedAccounts(handlers.quotas()) : accounts.known(request);
        if (found == null && accounts != null && lacksAccounts(request, accounts)) {
            found = accounts.call(request.principal(), request.clientId());
        }
        request.beginUsage(handlers.quotas(), found, time);
        request.audit(handlers.auditor());
        request.handler().handle(request, request.request());
    }

    /** Whether the API belongs to a login. These need no authorizer, and change the state of their connection. */
    private static boolean isLogin(ApiKeys api) {
        return api == ApiKeys.API_VERSIONS || api == ApiKeys.SASL_HANDSHAKE || api == ApiKeys.SASL_AUTHENTICATE;
    }

    /** Whether the request must wait for the quota callback. Brokers are exempt from quotas, so they never wait for the callback. */
    private static boolean lacksAccounts(InFlightRequest request, @Nullable CallbackAccounts accounts) {
        return accounts != null
                && accounts.known(request) == null
                && !(claimsToBeBroker(request) && Permissions.isClusterAllowed(request, AclOperation.CLUSTER_ACTION));
    }

    private @Nullable CallbackAccounts accountsOf(Connection connection) {
        return ofQuotas == null
                ? null
                : connection.callbackAccounts(() -> new CallbackAccounts(handlers.quotas(), ofQuotas, time));
    }
}
