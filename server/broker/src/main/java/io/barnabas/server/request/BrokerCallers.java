package io.barnabas.server.request;

import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.server.handler.ObservedRequest;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestObserver;
import io.barnabas.server.security.KafkaPrincipal;
import java.net.InetAddress;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers the senders of requests that only brokers send. No setting tells the brokers' principals: they follow from certificates, tickets,
 * mapping rules and plugins, and can differ between brokers. Thread-safe.
 */
public final class BrokerCallers implements RequestObserver {
    static final int MAX_CALLERS = 4_096;
    /** Tools also send other requests that need ClusterAction. */
    private static final Set<ApiKeys> APIS = EnumSet.of(
            ApiKeys.FETCH, ApiKeys.OFFSET_FOR_LEADER_EPOCH, ApiKeys.UPDATE_METADATA, ApiKeys.ALTER_PARTITION);

    private final Set<Caller> callers = ConcurrentHashMap.newKeySet();
    private final List<String> listeners;

    /** A client that claims to be a broker. It is one only if it has the permission ClusterAction. */
    public record Caller(KafkaPrincipal principal, InetAddress address, String listener, SecurityProtocol protocol) {}

    /** @param listeners the listeners that brokers use among themselves */
    public BrokerCallers(List<String> listeners) {
        this.listeners = listeners;
    }

    @Override
    public void onEnd(ObservedRequest request) {
        RequestContext context = request.context();
        if (!APIS.contains(context.apiKey())
                || !BrokerRequests.claims(context, request.request())
                || !listeners.contains(context.listenerName())) {
            return;
        }
        Caller caller = new Caller(
                context.principal(), context.clientAddress(), context.listenerName(), context.securityProtocol());
        // A plugin may block, so it cannot be called here.
        if (!callers.contains(caller)
                && (context.authorizer().mayBlock() || BrokerRequests.isFromBroker(context, request.request()))) {
            if (callers.size() >= MAX_CALLERS) {
                // Running followers return with their next fetch.
                callers.clear();
            }
            callers.add(caller);
        }
    }

    /** The callers since the start of this broker. */
    public Set<Caller> callers() {
        return Set.copyOf(callers);
    }
}
