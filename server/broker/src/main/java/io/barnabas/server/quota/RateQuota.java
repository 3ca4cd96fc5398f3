package io.barnabas.server.quota;

import io.barnabas.server.quota.ClientLimits.Client;
import io.barnabas.server.quota.ClientLimits.Limit;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * A quota on an amount per second, for users and client ids: bytes, or time on threads. A client that exceeds it is
 * delayed until its average is within the limit again. Thread-safe.
 */
public final class RateQuota implements MeasuredQuota {
    private final ClientLimits limits = new ClientLimits();
    private final QuotaWindows windows;
    private final long maxDelayMs;
    private final LongSupplier clockMs;
    private final TrackedUsage<Client, SlidingRate> usages;
    private final AverageDelays delays;

    /**
     * @param maxDelayMs the longest delay, {@link Delay#UNBOUNDED} if there is none
     * @param clockMs monotonic time in milliseconds
     */
    RateQuota(QuotaWindows windows, long maxDelayMs, LongSupplier clockMs) {
        this.windows = windows;
        this.maxDelayMs = maxDelayMs;
        this.clockMs = clockMs;
        this.delays = new AverageDelays(clockMs.getAsLong());
        this.usages = new TrackedUsage<>(
                () -> new SlidingRate(windows.count(), windows.lengthMs(), SlidingRate.Span.ALL_WINDOWS),
                windows.totalMs(),
                clockMs.getAsLong());
    }

    /** Whether any client has a limit. */
    public boolean isActive() {
        return !limits.isEmpty();
    }

    /** @param perSecond null removes the limit */
    void setLimit(QuotaEntity entity, Double perSecond) {
        limits.set(entity, perSecond);
    }

    /**
     * Counts what a client has used.
     *
     * @return how long the client's next request has to wait, milliseconds
     */
    public int record(String user, String clientId, double amount) {
        Limit limit = limits.find(user, clientId);
        if (limit == null) {
            return 0;
        }
        long nowMs = clockMs.getAsLong();
        SlidingRate usage = usageOf(limit.sharedBy(), nowMs);
        synchronized (usage) {
            usage.record(amount, nowMs);
            return delays.record(limit.sharedBy(), delayMs(usage, limit, nowMs), nowMs);
        }
    }

    /**
     * Counts what a client is about to use, unless it exceeds the limit. An amount that exceeds it by itself is granted if
     * nothing else was used recently. Otherwise the client would never get it.
     */
    public Admission admit(String user, String clientId, double amount) {
        Limit limit = limits.find(user, clientId);
        if (limit == null) {
            return Admission.FREE;
        }
        long nowMs = clockMs.getAsLong();
        SlidingRate usage = usageOf(limit.sharedBy(), nowMs);
        synchronized (usage) {
            boolean isFirst = usage.sum(nowMs) == 0;
            usage.record(amount, nowMs);
            int delayMs = delays.record(limit.sharedBy(), delayMs(usage, limit, nowMs), nowMs);
            boolean granted = delayMs == 0 || isFirst;
            if (!granted) {
                usage.record(-amount, nowMs);
            }
            return new Admission(granted, delayMs);
        }
    }

    /** The amount that a client can use at once without a delay if it has used nothing recently. */
    public double burst(String user, String clientId) {
        Limit limit = limits.find(user, clientId);
        return limit == null
                ? Double.POSITIVE_INFINITY
                : limit.perSecond() * (windows.count() - 1) * windows.lengthMs() / 1000;
    }

    @Override
    public Set<Client> clients() {
        return usages.keys();
    }

    @Override
    public boolean isLimited(Client client) {
        return limits.findShared(client) != null;
    }

    /** The amount per second that these clients use now. */
    double rate(Client client) {
        SlidingRate usage = usages.get(client);
        if (usage == null) {
            return 0;
        }
        synchronized (usage) {
            return usage.rate(clockMs.getAsLong());
        }
    }

    /** The average delay of these clients' throttled requests in the last minute, milliseconds. */
    double averageDelayMs(Client client) {
        return delays.averageMs(client, clockMs.getAsLong());
    }

    @Override
    public int delayMs(Client client) {
        Limit limit = limits.findShared(client);
        SlidingRate usage = usages.get(client);
        if (limit == null || usage == null) {
            return 0;
        }
        synchronized (usage) {
            return delayMs(usage, limit, clockMs.getAsLong());
        }
    }

    int trackedClients() {
        return usages.size();
    }

    /** Excess client ids are counted together for each user, so that they do not throttle other users. */
    private SlidingRate usageOf(Client client, long nowMs) {
        SlidingRate usage = usages.of(client, nowMs);
        return usage == null ? usages.create(new Client(client.user(), null)) : usage;
    }

    private int delayMs(SlidingRate usage, Limit limit, long nowMs) {
        double excess = usage.rate(nowMs) - limit.perSecond();
        return excess > 0 ? Delay.ofMs(excess / limit.perSecond() * usage.elapsedMs(nowMs), maxDelayMs) : 0;
    }
}
