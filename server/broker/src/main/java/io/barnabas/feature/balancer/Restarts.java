package io.barnabas.feature.balancer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.metadata.MetadataImage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Knows which brokers have left or returned a short time ago. Every broker follows that, so that it knows when it is elected. A
 * broker that comes without replicas is new, and has not restarted. Thread-safe.
 */
final class Restarts {
    private final int brokerId;
    private final long graceMs;
    private final LongSupplier nowMs;
    private final long startMs;

    @GuardedBy("this")
    private final Map<Integer, Long> changedMs = new HashMap<>();

    @GuardedBy("this")
    private Set<Integer> live = Set.of();

    Restarts(int brokerId, long graceMs, LongSupplier nowMs) {
        this.brokerId = brokerId;
        this.graceMs = graceMs;
        this.nowMs = nowMs;
        this.startMs = nowMs.getAsLong();
    }

    /** Notes the live brokers of new metadata, and returns whether brokers have come or gone. */
    synchronized boolean update(MetadataImage image) {
        Set<Integer> now = image.brokers().keySet();
        if (now.equals(live)) {
            return false;
        }
        // Those in the first metadata may have been running for years.
        Set<Integer> come = new HashSet<>(live.isEmpty() ? Set.of(brokerId) : now);
        come.removeAll(live);
        come.forEach(changedMs::remove);
        if (!come.isEmpty()) {
            image.forEachTopic(topic -> topic.partitions().forEach(partition -> {
                for (Integer replica : partition.replicas()) {
                    if (come.remove(replica)) {
                        onChanged(replica);
                    }
                }
            }));
        }
        live.stream().filter(id -> !now.contains(id)).forEach(this::onChanged);
        live = Set.copyOf(now);
        return true;
    }

    private synchronized void onChanged(int id) {
        changedMs.put(id, nowMs.getAsLong());
    }

    /** The milliseconds for which a broker is still left alone, or 0. */
    synchronized long remainingMs(int id) {
        Long since = changedMs.get(id);
        if (since == null && live.contains(id)) {
            return 0;
        }
        return Math.max(0, graceMs - (nowMs.getAsLong() - (since == null ? startMs : since)));
    }

    /** Whether a broker has been away for longer than a restart takes. */
    synchronized boolean isDown(int id) {
        return !live.contains(id) && remainingMs(id) == 0;
    }
}
