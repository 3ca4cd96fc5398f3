package io.barnabas.server.replica;

import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordinator.common.CoordinatorMemory;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the heap of the producer state of all replicas of a broker. Only a leader refuses, and only producer ids that its partition
 * does not know. So no state is dropped, and followers and recovery accept all that is in a log. Thread-safe.
 *
 * <p>Producers share their limit with the {@link CoordinatorMemory}. Shortly before it is reached, each user gets a daily quota of new
 * ids out of the reserve, as in KIP-936. So a flood of ids stops neither new groups nor the producers of other users.
 */
final class ProducerMemory {
    /** The heap of one producer in one partition, with five batches. */
    static final int ENTRY_BYTES = 400;

    /** The period of a user's quota: the default of producer.id.expiration.ms, after which the ids of the previous period can be gone. */
    private static final long QUOTA_PERIOD_MS = TimeUnit.DAYS.toMillis(1);

    private static final int MAX_USERS = 10_000;
    private static final long RECOUNT_INTERVAL_MS = 10_000;
    private static final long WARNING_INTERVAL_MS = 60_000;
    static final String CURE = "Reuse producers, lower producer.id.expiration.ms, or give the brokers more heap";
    private static final Logger LOG = LoggerFactory.getLogger(ProducerMemory.class);

    private final long limitBytes;
    private final LongSupplier entries;
    private final LongSupplier nowMs;
    private final CoordinatorMemory coordinators;
    private final Meter refusals = new Meter("batches");
    private final AtomicLong uncountedBytes = new AtomicLong();
    private final Map<Object, Long> quotaUsedBytes = new HashMap<>();
    private volatile boolean isTight;
    private volatile long countedBytes;
    private volatile long nextRecountMs;
    private long nextQuotaMs;
    private long nextWarningMs;

    /** @param entries sums up the producers of all logs */
    ProducerMemory(long limitBytes, LongSupplier entries, LongSupplier nowMs, Metrics metrics) {
        this.limitBytes = limitBytes;
        this.entries = entries;
        this.nowMs = nowMs;
        this.coordinators = new CoordinatorMemory(limitBytes, this::bytes);
        metrics.register(MetricName.of("kafka.server", "ReplicaManager", "RefusedProducerIdsPerSec"), refusals);
    }

    CoordinatorMemory coordinators() {
        return coordinators;
    }

    /**
     * Counts new entries of a log, and recounts all if that is due. Entries also vanish in many ways, so the sum is always taken from the
     * logs.
     */
    void onGrowth(int newEntries) {
        if (uncountedBytes.addAndGet((long) newEntries * ENTRY_BYTES) > limitBytes / 64) {
            nextRecountMs = 0;
        }
        maybeRecount();
    }

    private long bytes() {
        maybeRecount();
        return countedBytes;
    }

    private void maybeRecount() {
        if (nowMs.getAsLong() >= nextRecountMs) {
            recount();
        }
    }

    private synchronized void recount() {
        nextRecountMs = nowMs.getAsLong() + RECOUNT_INTERVAL_MS;
        uncountedBytes.set(0);
        long bytes = entries.getAsLong() * ENTRY_BYTES;
        countedBytes = bytes;
        // Producers always have a little, because groups can take all of the reserve.
        isTight = bytes >= limitBytes / 16 && bytes + coordinators.bytes() >= limitBytes - limitBytes / 8;
    }

    /** Whether new producer ids need {@link #admit}. It costs one volatile read. */
    boolean isTight() {
        return isTight;
    }

    /** Counts a new producer id against the quota of its user, or returns false. */
    synchronized boolean admit(Object user) {
        maybeRecount();
        if (!isTight) {
            return true;
        }
        long now = nowMs.getAsLong();
        if (now >= nextQuotaMs || quotaUsedBytes.size() >= MAX_USERS) {
            nextQuotaMs = now + QUOTA_PERIOD_MS;
            quotaUsedBytes.clear();
        }
        if (quotaUsedBytes.getOrDefault(user, 0L) < limitBytes / 32 && coordinators.hasRoom(ENTRY_BYTES, true)) {
            quotaUsedBytes.merge(user, (long) ENTRY_BYTES, Long::sum);
            return true;
        }
        refusals.mark();
        if (now >= nextWarningMs) {
            nextWarningMs = now + WARNING_INTERVAL_MS;
            LOG.warn(
                    "Refusing new producer ids of {}. Producer ids take {} MiB, and the heap allows no more. {}",
                    user,
                    countedBytes >> 20,
                    CURE);
        }
        return false;
    }
}
