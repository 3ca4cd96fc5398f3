package io.barnabas.server.quota;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.TopicPartition;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * A rate limit on replication, and the partitions it applies to (KIP-73). Thread-safe. A call blocks at most for the time it
 * takes to add up a few windows.
 */
public final class ReplicationQuotaManager {
    /** No limit. */
    public static final long UNLIMITED = Long.MAX_VALUE;

    private final LongSupplier clockMs;

    @GuardedBy("rate")
    private final SlidingRate rate;

    private final Map<String, Set<Integer>> throttled = new ConcurrentHashMap<>();
    private volatile long bytesPerSecond = UNLIMITED;

    /**
     * Creates a quota that has no limit yet.
     *
     * @param windows {@code replication.quota.window.num}
     * @param windowMs {@code replication.quota.window.size.seconds}, milliseconds
     */
    public ReplicationQuotaManager(int windows, long windowMs, LongSupplier clockMs) {
        this.clockMs = clockMs;
        this.rate = new SlidingRate(windows, windowMs, SlidingRate.Span.SINCE_FIRST_RECORD);
    }

    /** Changes the limit. The bytes recorded so far still count. */
    public void updateQuota(long newBytesPerSecond) {
        bytesPerSecond = newBytesPerSecond;
    }

    /** The limit, bytes per second. */
    public long upperBound() {
        return bytesPerSecond;
    }

    /**
     * Sets the partitions of a topic to which the limit applies.
     *
     * @param partitions null for all of them, empty for none
     */
    public void markThrottled(String topic, Set<Integer> partitions) {
        if (partitions != null && partitions.isEmpty()) {
            throttled.remove(topic);
        } else {
            throttled.put(topic, partitions == null ? ThrottledReplicas.ALL : Set.copyOf(partitions));
        }
    }

    /** Whether the limit is for no partition at all. */
    public boolean isIdle() {
        return throttled.isEmpty();
    }

    /** Whether the limit is for this partition. */
    public boolean isThrottled(TopicPartition partition) {
        if (throttled.isEmpty()) {
            return false;
        }
        Set<Integer> partitions = throttled.get(partition.topic());
        return partitions != null
                && (partitions == ThrottledReplicas.ALL || partitions.contains(partition.partition()));
    }

    /** Whether the recent replication rate exceeds the limit. */
    public boolean isQuotaExceeded() {
        return availableBytes() < 0;
    }

    /** The bytes that can be copied now without exceeding the limit. Negative while it is exceeded. */
    public long availableBytes() {
        long limit = bytesPerSecond;
        if (limit == UNLIMITED) {
            return UNLIMITED;
        }
        synchronized (rate) {
            long nowMs = clockMs.getAsLong();
            return (long) Math.floor((double) limit * rate.elapsedMs(nowMs) / 1000 - rate.sum(nowMs));
        }
    }

    /** Counts bytes that were copied for throttled partitions. */
    public void record(long bytes) {
        synchronized (rate) {
            rate.record(bytes, clockMs.getAsLong());
        }
    }
}
