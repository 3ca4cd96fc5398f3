package io.barnabas.server.replica.hosted;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Quantities;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordinator.common.CoordinatorMemory;
import io.barnabas.coordinator.common.Reserve;
import io.barnabas.server.config.HeapShare;
import io.barnabas.storage.producer.ProducerStateEntry;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the heap of the producer state of all replicas of a broker. Only a leader refuses, and only batches that add to the state. So
 * no state is dropped, and followers and recovery accept all that is in a log. Thread-safe.
 *
 * <p>Producers share their limit with the {@link CoordinatorMemory}, but leave a part of it free for the coordinators. What they take
 * beyond their own part never counts against the coordinators. There, each user has daily quotas as in KIP-936: one for new ids, and
 * one for the first five batches of known ids. So a flood stops neither groups nor the producers of other users.
 */
public final class ProducerMemory {
    /** The period of a user's quota: the default of producer.id.expiration.ms, after which the ids of the previous period can be gone. */
    private static final long QUOTA_PERIOD_MS = TimeUnit.DAYS.toMillis(1);

    private static final long RECOUNT_INTERVAL_MS = 10_000;
    private static final long WARNING_INTERVAL_MS = 60_000;

    /** How long a refusal is reported as a problem. */
    private static final long PROBLEM_MS = TimeUnit.MINUTES.toMillis(10);

    public static final String CURE = "Reuse producers, lower producer.id.expiration.ms, or give the brokers more heap";
    private static final Logger LOG = LoggerFactory.getLogger(ProducerMemory.class);

    private final HeapShare heap;
    private final long reserveBytes;
    private final LongSupplier bytesOfLogs;
    private final LongSupplier nowMs;
    private final CoordinatorMemory coordinators;
    private final Meter refusals = new Meter("batches");
    private final Meter coordinatorRefusals = new Meter("refusals");
    private final AtomicLong uncountedBytes = new AtomicLong();
    private final Reserve newIds;
    private final Reserve knownIds;
    private volatile boolean isTight;
    private volatile long countedBytes;

    /** The part of {@link #countedBytes} that counts against the coordinators. */
    private volatile long chargedBytes;

    private volatile long nextRecountMs;
    private volatile long problemEndMs = Long.MIN_VALUE;

    @GuardedBy("this")
    private long nextQuotaMs;

    @GuardedBy("this")
    private long nextWarningMs;

    /** @param bytesOfLogs sums up the producer state of all logs */
    public ProducerMemory(HeapShare heap, LongSupplier bytesOfLogs, LongSupplier nowMs, Metrics metrics) {
        this.heap = heap;
        this.reserveBytes = heap.maxBytes() / CoordinatorMemory.RESERVE_DIVISOR;
        this.bytesOfLogs = bytesOfLogs;
        this.nowMs = nowMs;
        this.newIds = new Reserve(reserveBytes);
        this.knownIds = new Reserve(reserveBytes);
        this.coordinators =
                new CoordinatorMemory(heap.maxBytes(), this::takenByOthers, () -> onRefusal(coordinatorRefusals));
        heap.measureWith(this::usedBytes);
        metrics.register(MetricName.of("kafka.server", "ReplicaManager", "RefusedProducerIdsPerSec"), refusals);
        metrics.register(
                MetricName.of("kafka.server", "ReplicaManager", "RefusedCoordinatorStatePerSec"), coordinatorRefusals);
    }

    public CoordinatorMemory coordinators() {
        return coordinators;
    }

    /**
     * Counts the growth of a log's state, and recounts all if that is due. State also vanishes in many ways, so the sum is always taken
     * from the logs.
     */
    void onGrowth(long bytes) {
        if (uncountedBytes.addAndGet(bytes) > heap.maxBytes() / 256) {
            nextRecountMs = 0;
        }
        maybeRecount();
    }

    /** The part of the coordinators' limit that producers, connections and requests take. */
    private long takenByOthers() {
        maybeRecount();
        return chargedBytes + heap.maxBytes() - heap.limitBytes();
    }

    private long usedBytes() {
        maybeRecount();
        return countedBytes + coordinators.bytes();
    }

    private void maybeRecount() {
        if (nowMs.getAsLong() >= nextRecountMs) {
            recount();
        }
    }

    private synchronized void recount() {
        nextRecountMs = nowMs.getAsLong() + RECOUNT_INTERVAL_MS;
        uncountedBytes.set(0);
        countedBytes = bytesOfLogs.getAsLong();
        long ownPart = Math.max(0, heap.limitBytes() - reserveBytes - coordinators.bytes());
        // The charge must not fall while the coordinators use up their free part, or that part would never end.
        chargedBytes = Math.min(countedBytes, Math.max(ownPart, chargedBytes));
        isTight = countedBytes >= ownPart;
    }

    /** Whether batches with a producer id need {@link #admit}. It costs one volatile read. */
    public boolean isTight() {
        return isTight;
    }

    /**
     * Counts the state that a batch adds against the quota of its user, or returns false.
     *
     * @param knownBatches how many batches of this producer the log counts already; -1 if it does not know the producer
     */
    public boolean admit(Object user, int knownBatches) {
        return knownBatches == ProducerStateEntry.NUM_BATCHES_TO_RETAIN || admitGrowth(user, knownBatches >= 0);
    }

    private synchronized boolean admitGrowth(Object user, boolean isKnown) {
        maybeRecount();
        if (!isTight) {
            return true;
        }
        long now = nowMs.getAsLong();
        boolean hasReserve = countedBytes < chargedBytes + reserveBytes;
        // Otherwise known ids would grow day after day, to twice the limit.
        if (hasReserve && now >= nextQuotaMs) {
            nextQuotaMs = now + QUOTA_PERIOD_MS;
            newIds.renew();
            knownIds.renew();
        }
        boolean isAdmitted = isKnown
                ? knownIds.take(user, ProducerStateEntry.BATCH_BYTES)
                : hasReserve && newIds.take(user, ProducerStateEntry.MAX_BYTES);
        if (isAdmitted) {
            return true;
        }
        onRefusal(refusals);
        if (now >= nextWarningMs) {
            nextWarningMs = now + WARNING_INTERVAL_MS;
            LOG.warn(
                    "Refusing further producer state of {}. Producer ids take {} MiB, and the heap allows no more. {}",
                    user,
                    countedBytes >> 20,
                    CURE);
        }
        return false;
    }

    private void onRefusal(Meter meter) {
        meter.mark();
        problemEndMs = nowMs.getAsLong() + PROBLEM_MS;
    }

    /** Describes the use of the heap if producers or coordinators have been refused in the last ten minutes. */
    public Optional<String> shortage() {
        return nowMs.getAsLong() >= problemEndMs
                ? Optional.empty()
                : Optional.of("Producer ids take " + Quantities.bytes(countedBytes)
                        + ". Groups, offsets and transactional ids take " + Quantities.bytes(coordinators.bytes())
                        + ". The heap allows " + Quantities.bytes(heap.limitBytes()) + " for both.");
    }
}
