package io.barnabas.server.quota;

import io.barnabas.server.quota.ClientLimits.Client;
import io.barnabas.server.quota.ClientLimits.Limit;
import io.barnabas.server.quota.QuotaCallback.TaggedLimit;
import java.util.Set;
import java.util.function.LongSupplier;

/** The quota on partitions that clients create and delete, per second (KIP-599). Thread-safe. */
public final class MutationQuota implements MeasuredQuota {
    private final ClientLimits limits = new ClientLimits();
    private final Account unlimited = new Account(null);
    private final LongSupplier clockMs;
    private final TrackedUsage<Client, TokenBucket> buckets;
    private final AverageDelays delays;

    /** @param clockMs monotonic time in milliseconds */
    MutationQuota(QuotaWindows windows, LongSupplier clockMs) {
        this.clockMs = clockMs;
        this.delays = new AverageDelays(clockMs.getAsLong());
        this.buckets = new TrackedUsage<>(
                () -> new TokenBucket(windows.totalMs() / 1000.0), windows.totalMs(), clockMs.getAsLong());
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
         * Counts partitions that the client wants to create or delete.
         *
         * @param strict refuses them while earlier ones exceed the limit. Otherwise they are granted, and the client is delayed
         */
        public Admission admit(int partitions, boolean strict) {
            if (limit == null) {
                return Admission.FREE;
            }
            long nowMs = clockMs.getAsLong();
            TokenBucket bucket = bucketOf(limit.sharedBy(), nowMs);
            synchronized (bucket) {
                double available = bucket.available(limit.perSecond(), nowMs);
                if (strict && available < 0) {
                    return new Admission(false, delays.record(limit.sharedBy(), delayMs(available, limit), nowMs));
                }
                bucket.take(partitions);
                return strict
                        ? Admission.FREE
                        : new Admission(
                                true, delays.record(limit.sharedBy(), delayMs(available - partitions, limit), nowMs));
            }
        }
    }

    @Override
    public Set<Client> clients() {
        return buckets.keys();
    }

    @Override
    public boolean isLimited(Client client) {
        return limits.findShared(client) != null;
    }

    /** How many partitions these clients can create or delete now. Negative if they have exceeded the limit. */
    double available(Client client) {
        Limit limit = limits.findShared(client);
        TokenBucket bucket = buckets.get(client);
        if (limit == null || bucket == null) {
            return 0;
        }
        synchronized (bucket) {
            return bucket.available(limit.perSecond(), clockMs.getAsLong());
        }
    }

    /** The average delay of these clients' throttled requests in the last minute, milliseconds. */
    double averageDelayMs(Client client) {
        return delays.averageMs(client, clockMs.getAsLong());
    }

    @Override
    public int delayMs(Client client) {
        Limit limit = limits.findShared(client);
        return limit == null ? 0 : delayMs(available(client), limit);
    }

    private TokenBucket bucketOf(Client client, long nowMs) {
        TokenBucket bucket = buckets.of(client, nowMs);
        return bucket == null ? buckets.create(new Client(client.user(), null)) : bucket;
    }

    private static int delayMs(double available, Limit limit) {
        return available < 0 ? Delay.ofMs(-available / limit.perSecond() * 1000, Delay.UNBOUNDED) : 0;
    }
}
