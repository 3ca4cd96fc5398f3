package io.barnabas.server.request;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Time;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.ThrottledResponse;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestQuota;
import io.barnabas.server.quota.Admission;
import io.barnabas.server.quota.ClientAccounts;
import io.barnabas.server.quota.ClientQuotas;
import java.util.concurrent.TimeUnit;

/**
 * Counts what one request uses of its client's quotas, and sets the throttle time of its response (KIP-219). The server delays the client's
 * next request, whether or not the client waits.
 */
public final class RequestUsage implements RequestQuota {
    private static final double PERCENT_PER_NS = 100.0 / TimeUnit.SECONDS.toNanos(1);

    private final ClientQuotas quotas;
    private final ClientAccounts accounts;
    private final Time time;
    private final boolean countsTime;
    private final boolean isFromBroker;
    private final long beginNs;
    /** The time at which the handler returned; 0 until then. */
    @GuardedBy("this")
    private long handledNs;
    /** The time that parts of the broker other than the handler have worked for the request. */
    @GuardedBy("this")
    private long workedNs;

    @GuardedBy("this")
    private int delayMs;

    @GuardedBy("this")
    private int mutationDelayMs;

    @GuardedBy("this")
    private long mutationNs;

    /** Begins to count. It calls the authorizer, so call it where the handler runs. */
    public RequestUsage(
            ClientQuotas quotas, ClientAccounts accounts, RequestContext context, ApiMessage request, Time time) {
        this.quotas = quotas;
        this.accounts = accounts;
        this.time = time;
        this.countsTime =
                quotas.requestTime().isActive() || accounts.requestTime().isLimited();
        this.isFromBroker = countsTime && BrokerRequests.isFromBroker(context, request);
        this.beginNs = time.nanoseconds();
        if (context.apiKey() == ApiKeys.PRODUCE) {
            delayMs = accounts.produce().record(context.requestBytes());
        }
    }

    /** Notes that the handler has returned. */
    public synchronized void onHandled() {
        handledNs = time.nanoseconds();
    }

    /** Whether it is certain already that the client's next request has to wait. */
    public synchronized boolean isDelayed() {
        return delayMs > 0;
    }

    /**
     * Ends the counting, and sets the throttle time of the response before it is encoded.
     *
     * @param response null if there is none
     * @return how long the client's next request has to wait, milliseconds
     */
    public int end(ApiMessage response) {
        // Exempts the same requests as Apache Kafka.
        boolean exempt = response == null || isFromBroker;
        int delay = delayMs(exempt);
        if (delay > 0 && response instanceof ThrottledResponse throttled) {
            throttled.setThrottleTimeMs(delay);
        }
        return delay;
    }

    private synchronized int delayMs(boolean exempt) {
        long nowNs = time.nanoseconds();
        long sinceMutationMs = TimeUnit.NANOSECONDS.toMillis(nowNs - mutationNs);
        int delay = (int) Math.max(delayMs, mutationDelayMs - sinceMutationMs);
        if (!countsTime()) {
            return delay;
        }
        // A handler may answer before it returns.
        long totalNs = (handledNs == 0 ? nowNs : handledNs) - beginNs + workedNs;
        if (exempt) {
            quotas.exemptTimeNs().mark(totalNs);
            return delay;
        }
        return Math.max(delay, accounts.requestTime().record(totalNs * PERCENT_PER_NS));
    }

    @Override
    public int maxFetchBytes() {
        return (int) Math.min(accounts.fetch().burst(), Integer.MAX_VALUE);
    }

    @Override
    public synchronized boolean admitFetch(long recordBytes) {
        Admission admission = accounts.fetch().admit(recordBytes);
        delayMs = Math.max(delayMs, admission.delayMs());
        return admission.granted();
    }

    @Override
    public boolean limitsMutations() {
        return accounts.mutations().isLimited();
    }

    @Override
    public synchronized boolean admitMutation(int partitions, boolean strict) {
        Admission admission = accounts.mutations().admit(partitions, strict);
        if (admission.delayMs() > 0) {
            // The time until the topics are created or deleted counts as a part of the delay.
            mutationDelayMs = admission.delayMs();
            mutationNs = time.nanoseconds();
        }
        return admission.granted();
    }

    @Override
    public boolean countsTime() {
        return countsTime;
    }

    @Override
    public synchronized void addTimeNs(long moreNs) {
        workedNs += moreNs;
    }
}
