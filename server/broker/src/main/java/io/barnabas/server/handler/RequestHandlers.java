package io.barnabas.server.handler;

import io.barnabas.common.Time;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.server.levels.FeatureLevels;
import io.barnabas.server.plugin.PluginHost;
import io.barnabas.server.quota.ClientQuotas;
import io.barnabas.server.quota.QuotaWindows;
import io.barnabas.server.security.Authorizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The table of request handlers by API key. It creates the ApiVersions handler from the others. Immutable, so network threads
 * read it without a lock.
 */
public final class RequestHandlers {
    private final Map<ApiKeys, RequestHandler<ApiMessage>> byApi = new EnumMap<>(ApiKeys.class);
    private final List<RequestHandler<?>> handlers;
    private final Authorizer authorizer;
    private final RequestObserver observer;
    private final Auditor auditor;
    private final ClientQuotas quotas;
    private final PluginHost plugins;
    private final Supplier<FeatureLevels> features;

    /** Builds the table without quotas, plugins and feature levels. */
    public RequestHandlers(
            List<? extends RequestHandler<?>> handlers, Authorizer authorizer, RequestObserver observer) {
        this(
                handlers,
                authorizer,
                observer,
                Auditor.NONE,
                new ClientQuotas(QuotaWindows.DEFAULT, QuotaWindows.DEFAULT, Time.SYSTEM),
                null,
                () -> FeatureLevels.NONE);
    }

    /**
     * Builds the table.
     *
     * @param handlers all but that of ApiVersions
     * @param authorizer decides what clients may do
     * @param observer sees every request
     * @param auditor sees changes and failed logins
     * @param quotas limit the clients of all requests and connections
     * @param plugins the host of the threads for an authorizer or a quota callback that may block; can be null without
     *     them
     * @param features returns the feature levels that ApiVersions reports
     * @throws IllegalArgumentException if two handlers serve one API, or if a range of versions is empty or wider than
     *     the protocol
     */
    public RequestHandlers(
            List<? extends RequestHandler<?>> handlers,
            Authorizer authorizer,
            RequestObserver observer,
            Auditor auditor,
            ClientQuotas quotas,
            PluginHost plugins,
            Supplier<FeatureLevels> features) {
        this.authorizer = authorizer;
        this.observer = observer;
        this.auditor = auditor;
        this.quotas = quotas;
        this.plugins = plugins;
        this.features = features;
        List<RequestHandler<?>> sorted = new ArrayList<>(handlers);
        sorted.add(new ApiVersionsHandler(handlers, features));
        sorted.sort(Comparator.comparingInt(handler -> handler.apiKey().id));
        this.handlers = List.copyOf(sorted);
        for (RequestHandler<?> handler : sorted) {
            throwIfVersionsUnknown(handler);
            if (byApi.put(handler.apiKey(), ofAnyRequest(handler)) != null) {
                throw new IllegalArgumentException("two handlers for " + handler.apiKey());
            }
        }
    }

    /** Casts a handler to one for any request. A request that was decoded by its API key has the handler's class. */
    @SuppressWarnings("unchecked")
    private static RequestHandler<ApiMessage> ofAnyRequest(RequestHandler<?> handler) {
        return (RequestHandler<ApiMessage>) handler;
    }

    /** The handler of this API, or null when it is not served or there is no such API. */
    public RequestHandler<ApiMessage> forId(int apiKey) {
        return ApiKeys.hasId(apiKey) ? byApi.get(ApiKeys.forId(apiKey)) : null;
    }

    /** The authorizer of these APIs. */
    public Authorizer authorizer() {
        return authorizer;
    }

    /** The observer of every request to these APIs. */
    public RequestObserver observer() {
        return observer;
    }

    /** The auditor of the changes and failed logins. */
    public Auditor auditor() {
        return auditor;
    }

    /** The quotas of the clients of these APIs. */
    public ClientQuotas quotas() {
        return quotas;
    }

    /** The plugin host, on whose threads the authorizer and the quota callback may block. */
    public PluginHost plugins() {
        return plugins;
    }

    /** The levels that ApiVersions reports. */
    public Supplier<FeatureLevels> features() {
        return features;
    }

    /** All handlers, by API key. */
    public List<RequestHandler<?>> all() {
        return handlers;
    }

    private static void throwIfVersionsUnknown(RequestHandler<?> handler) {
        ApiKeys api = handler.apiKey();
        if (handler.minVersion() > handler.maxVersion()
                || handler.minVersion() < api.oldestVersion()
                || handler.maxVersion() > api.latestVersion()) {
            throw new IllegalArgumentException(api + " versions " + handler.minVersion() + ".." + handler.maxVersion()
                    + " are outside " + api.oldestVersion() + ".." + api.latestVersion());
        }
    }
}
