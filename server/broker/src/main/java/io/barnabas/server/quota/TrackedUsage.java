package io.barnabas.server.quota;

import io.barnabas.server.config.HeapBudget;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * The recent usage of many clients. Forgets it when it has no effect any more, and tracks a limited number. Thread-safe,
 * but each usage has to be locked by its user.
 */
final class TrackedUsage<K, U extends TrackedUsage.Usage> {
    /** The usage of one client. */
    interface Usage {
        /** Whether it is the same as that of a new client. */
        boolean isIdle(long nowMs);
    }

    /**
     * The maximum number of tracked clients. Clients choose their ids, so there can be any number of them. One takes up to 4 KB in
     * all quotas together.
     */
    static final int MAX_KEYS = maxKeys(HeapBudget.sharedBytes());

    private final Map<K, U> usages = new ConcurrentHashMap<>();
    private final Supplier<U> newUsage;
    private final long checkIntervalMs;
    private final AtomicLong lastCheckMs;

    /** @param checkIntervalMs how often to look for usages that can be forgotten, milliseconds */
    TrackedUsage(Supplier<U> newUsage, long checkIntervalMs, long nowMs) {
        this.newUsage = newUsage;
        this.checkIntervalMs = checkIntervalMs;
        this.lastCheckMs = new AtomicLong(nowMs);
    }

    static int maxKeys(long sharedHeapBytes) {
        return (int) (HeapBudget.clientIdBytes(sharedHeapBytes) / 4_000);
    }

    /** The usage of a client, or null if it is new and {@link #MAX_KEYS} are tracked already. */
    U of(K key, long nowMs) {
        maybeForgetIdle(nowMs);
        U usage = usages.get(key);
        return usage == null && usages.size() < MAX_KEYS ? create(key) : usage;
    }

    /** As {@link #of}, but without a limit: for keys that clients cannot make up. */
    U create(K key) {
        return usages.computeIfAbsent(key, absent -> newUsage.get());
    }

    /** The clients that are tracked now. */
    Set<K> keys() {
        return usages.keySet();
    }

    /** The usage of a client, or null if it is not tracked. */
    U get(K key) {
        return usages.get(key);
    }

    private void maybeForgetIdle(long nowMs) {
        long last = lastCheckMs.get();
        if (nowMs - last >= checkIntervalMs && lastCheckMs.compareAndSet(last, nowMs)) {
            // An amount that is recorded concurrently can be lost. It would be the first one after a long pause.
            usages.values().removeIf(usage -> {
                synchronized (usage) {
                    return usage.isIdle(nowMs);
                }
            });
        }
    }
}
