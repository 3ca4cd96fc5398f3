package io.barnabas.server.network;

import io.barnabas.common.Time;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.plugin.PluginPool;
import io.barnabas.server.quota.ClientAccounts;
import io.barnabas.server.quota.ClientQuotas;
import io.barnabas.server.security.KafkaPrincipal;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Caches the result of a quota callback for one connection. Only a client's first request waits for the callback. Later ones call it again
 * in the background, and keep the last result if it fails. Thread-safe.
 */
final class CallbackAccounts {
    private static final long MAX_AGE_NS = TimeUnit.SECONDS.toNanos(1);

    private record CachedResult(KafkaPrincipal principal, String clientId, ClientAccounts accounts, long atNs) {}

    private final ClientQuotas quotas;
    private final PluginPool pool;
    private final Time time;
    private final AtomicBoolean isCalling = new AtomicBoolean();
    private volatile @Nullable CachedResult last;

    CallbackAccounts(ClientQuotas quotas, PluginPool pool, Time time) {
        this.quotas = quotas;
        this.pool = pool;
        this.time = time;
    }

    /** The cached accounts of the request's client, or null if the callback must be called first. Does not block. */
    @Nullable
    ClientAccounts known(RequestContext request) {
        CachedResult result = last;
        KafkaPrincipal principal = request.principal();
        if (result == null || !result.principal.equals(principal) || !result.clientId.equals(request.clientId())) {
            return null;
        }
        if (time.nanoseconds() - result.atNs > MAX_AGE_NS && isCalling.compareAndSet(false, true)) {
            pool.submit(() -> call(principal, result.clientId)).whenComplete((accounts, failure) -> {
                if (failure != null) {
                    last = new CachedResult(principal, result.clientId, result.accounts, time.nanoseconds());
                }
                isCalling.set(false);
            });
        }
        return result.accounts;
    }

    /** Calls the callback and caches its result. Call it on a plugin's thread. */
    ClientAccounts call(KafkaPrincipal principal, String clientId) {
        ClientAccounts accounts = quotas.accountsOf(principal, clientId);
        last = new CachedResult(principal, clientId, accounts, time.nanoseconds());
        return accounts;
    }
}
