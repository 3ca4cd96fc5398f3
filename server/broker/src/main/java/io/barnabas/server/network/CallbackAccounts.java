package io.barnabas.server.network;

import io.barnabas.common.Time;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.plugin.PluginPool;
import io.barnabas.server.quota.ClientAccounts;
import io.barnabas.server.quota.ClientQuotas;
import io.barnabas.server.security.KafkaPrincipal;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Remembers the answer of a quota callback for one connection. Only a client's first request waits for the callback. Later ones ask
 * it again in the background, and keep the last answer if it fails. Thread-safe.
 */
final class CallbackAccounts {
    private static final long MAX_AGE_NS = TimeUnit.SECONDS.toNanos(1);

    private record Answer(KafkaPrincipal principal, String clientId, ClientAccounts accounts, long atNs) {}

    private final ClientQuotas quotas;
    private final PluginPool pool;
    private final Time time;
    private final AtomicBoolean isAsking = new AtomicBoolean();
    private volatile Answer last;

    CallbackAccounts(ClientQuotas quotas, PluginPool pool, Time time) {
        this.quotas = quotas;
        this.pool = pool;
        this.time = time;
    }

    /** The accounts of the request's client, or null if {@link #ask} must find them. Does not block. */
    ClientAccounts known(RequestContext request) {
        Answer answer = last;
        KafkaPrincipal principal = request.principal();
        if (answer == null || !answer.principal.equals(principal) || !answer.clientId.equals(request.clientId())) {
            return null;
        }
        if (time.nanoseconds() - answer.atNs > MAX_AGE_NS && isAsking.compareAndSet(false, true)) {
            pool.submit(() -> ask(principal, answer.clientId)).whenComplete((accounts, failure) -> {
                if (failure != null) {
                    last = new Answer(principal, answer.clientId, answer.accounts, time.nanoseconds());
                }
                isAsking.set(false);
            });
        }
        return answer.accounts;
    }

    /** Asks the callback. Call it on a plugin's thread. */
    ClientAccounts ask(KafkaPrincipal principal, String clientId) {
        ClientAccounts accounts = quotas.accountsOf(principal, clientId);
        last = new Answer(principal, clientId, accounts, time.nanoseconds());
        return accounts;
    }
}
