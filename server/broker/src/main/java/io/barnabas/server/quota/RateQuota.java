package io.barnabas.server.quota;

import io.barnabas.server.quota.ClientLimits.Client;
import io.barnabas.server.quota.ClientLimits.Limit;
import io.barnabas.server.quota.QuotaCallback.TaggedLimit;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * A quota on an amount per second, for users and client ids: bytes, or time on threads. A client that exceeds it is
 * delayed until its average is within the limit again. Thread-safe.
 */
public final class RateQuota implements MeasuredQuota {
    private final ClientLimits limits = new ClientLimits();
    private final Account unlimited = new Account(null);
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

    /**
     * Sets the limit of an entity.
     *
     * @param perSecond null removes the limit
     */
    void setLimit(QuotaEntity entity, Double perSecond) {
        limits.set(entity, perSecond);
    }

    /** The account of a client under the stored limits. */
    public Account of(String user, String clientId) {
        return of(limits.find(user, clientId));
    }

    /** The account of a client under the limit of a callback, or without a limit. */
    Account ofCallback(TaggedLimit answer) {
        return of(limits.of(answer));
    }

    private Account of(Limit limit) {
        return limit == null ? unlimited : new Account(limit);
    }

    /** The use of the quota by one client. */
    public final class Account {
        /** The client's limit; null if it has none. */
        private final Limit limit;

        private Account(Limit limit) {
            this.limit = limit;
        }

        public boolean isLimited() {
            return limit != null;
        }

        /**
         * Counts what the client has used.
         *
         * @return how long the client's next request has to wait, milliseconds
         */
        public int record(double amount) {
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
         * Counts what the client is about to use, unless it exceeds the limit. An amount that exceeds it by itself is granted if
         * nothing else was used recently. Otherwise the client would never get it.
         */
        public Admission admit(double amount) {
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

        /** The amount that the client can use at once without a delay if it has used nothing recently. */
        public double burst() {
            return limit == null
                    ? Double.POSITIVE_INFINITY
                    : limit.perSecond() * (windows.count() - 1) * windows.lengthMs() / 1000;
        }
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

    /**
     * Returns the usage that these clients share. Excess client ids are counted together for each user, so that they do not throttle other
     * users.
     */
    private SlidingRate usageOf(Client client, long nowMs) {
        SlidingRate usage = usages.of(client, nowMs);
        return usage == null ? usages.create(new Client(client.user(), null)) : usage;
    }

    private int delayMs(SlidingRate usage, Limit limit, long nowMs) {
        double excess = usage.rate(nowMs) - limit.perSecond();
        return excess > 0 ? Delay.ofMs(excess / limit.perSecond() * usage.elapsedMs(nowMs), maxDelayMs) : 0;
    }
}
