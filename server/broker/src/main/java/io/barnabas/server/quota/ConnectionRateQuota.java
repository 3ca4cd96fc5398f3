package io.barnabas.server.quota;

import java.net.InetAddress;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** The quota on new connections per second and client address (KIP-612). Thread-safe. */
public final class ConnectionRateQuota {
    private final QuotaWindows windows;
    private final LongSupplier clockMs;
    private final TrackedUsage<InetAddress, SlidingRate> usages;
    private final Map<InetAddress, Integer> limits = new ConcurrentHashMap<>();
    /** The limit of addresses without one of their own; null for none. */
    private volatile Integer defaultLimit;

    private volatile boolean active;

    /** @param clockMs monotonic time in milliseconds */
    ConnectionRateQuota(QuotaWindows windows, LongSupplier clockMs) {
        this.windows = windows;
        this.clockMs = clockMs;
        this.usages = new TrackedUsage<>(
                () -> new SlidingRate(windows.count(), windows.lengthMs(), SlidingRate.Span.ALL_WINDOWS),
                windows.totalMs(),
                clockMs.getAsLong());
    }

    /**
     * Sets a limit; one thread at a time.
     *
     * @param address null for all addresses without a limit of their own
     * @param perSecond null removes the limit
     */
    void setLimit(InetAddress address, Integer perSecond) {
        if (address == null) {
            defaultLimit = perSecond;
        } else if (perSecond == null) {
            limits.remove(address);
        } else {
            limits.put(address, perSecond);
        }
        active = defaultLimit != null || !limits.isEmpty();
    }

    /** Addresses with a limit that have connected recently. */
    Set<InetAddress> addresses() {
        return active ? usages.keys() : Set.of();
    }

    /** New connections of an address per second. */
    double rate(InetAddress address) {
        SlidingRate usage = usages.get(address);
        if (usage == null) {
            return 0;
        }
        synchronized (usage) {
            return usage.rate(clockMs.getAsLong());
        }
    }

    /**
     * Counts a new connection if it is within the limit.
     *
     * @return 0 to accept it; otherwise how long to keep it waiting before it is closed, milliseconds. A client that is
     *     refused at once would try again at once
     */
    public int admit(InetAddress address) {
        Integer limit = active ? limits.getOrDefault(address, defaultLimit) : null;
        if (limit == null) {
            return 0;
        }
        long nowMs = clockMs.getAsLong();
        SlidingRate usage = usages.of(address, nowMs);
        if (usage == null) {
            // Too many addresses are tracked.
            // Limits per address cannot help then, but max.connection.creation.rate does.
            return 0;
        }
        synchronized (usage) {
            usage.record(1, nowMs);
            double excess = usage.rate(nowMs) - limit;
            int delayMs = excess > 0 ? Delay.ofMs(excess / limit * usage.elapsedMs(nowMs), windows.lengthMs()) : 0;
            if (delayMs > 0) {
                usage.record(-1, nowMs);
            }
            return delayMs;
        }
    }
}
