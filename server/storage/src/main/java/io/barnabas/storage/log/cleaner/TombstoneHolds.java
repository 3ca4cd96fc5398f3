package io.barnabas.storage.log.cleaner;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.storage.compaction.CleaningRun;
import io.barnabas.storage.log.RewritableLog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The holds on the tombstones and transaction markers of a broker's compacted logs. A replica that missed a tombstone would serve the
 * deleted value, so the cleaner keeps them while a replica is out of sync. See docs/internals/design.md#hold-tombstones-and-markers-while-a-replica-is-out-of-sync. Thread-safe.
 */
public final class TombstoneHolds {
    /** The longest time for which the bytes stay unknown if a log has been held ever since the broker's start. */
    private static final long MAX_UNCOUNTED_MS = TimeUnit.HOURS.toMillis(1);

    private static final MetricName HELD_BYTES = MetricName.of("kafka.log", "LogCleanerManager", "held-bytes");

    private final Replicas replicas;
    private final Metrics metrics;
    private final Map<RewritableLog, LogState> states = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private Set<Integer> brokersWithGauge = Set.of();

    /** What the broker knows about the replicas of its partitions. No method may block. The defaults are those of single replicas. */
    public interface Replicas {
        /** The ids of the brokers whose replicas are out of sync, or this broker's own if it does not know. It may be outdated. */
        default List<Integer> outOfSync(TopicPartition partition) {
            return List.of();
        }

        /** Completes with true if all replicas were in sync at some time after the call. */
        default CompletableFuture<Boolean> confirmInSync(TopicPartition partition) {
            return CompletableFuture.completedFuture(true);
        }
    }

    /**
     * The hold on one log.
     *
     * @param bytes the tombstones and markers that its last cleaning has held
     * @param brokers see {@link Replicas#outOfSync}
     */
    public record Hold(TopicPartition partition, long bytes, List<Integer> brokers) {}

    /** Creates the holds, and registers their gauge. */
    public TombstoneHolds(Replicas replicas, Metrics metrics) {
        this.replicas = replicas;
        this.metrics = metrics;
        metrics.gauge(HELD_BYTES, () -> bytes(hold -> true));
    }

    /** Holds for logs that have no other replica, and so never wait. */
    public static TombstoneHolds withoutReplicas() {
        return new TombstoneHolds(new Replicas() {}, new Metrics());
    }

    /** The logs that hold anything now, the largest hold first. */
    public List<Hold> all() {
        List<Hold> holds = new ArrayList<>();
        states.forEach((log, state) -> {
            // Retention may have removed them since.
            long bytes = Math.min(state.bytes(), log.size());
            List<Integer> brokers = bytes > 0 ? replicas.outOfSync(log.topicPartition()) : List.of();
            if (!brokers.isEmpty()) {
                holds.add(new Hold(log.topicPartition(), bytes, brokers));
            }
        });
        holds.sort(Comparator.comparingLong(Hold::bytes).reversed());
        return holds;
    }

    private long bytes(Predicate<Hold> counts) {
        return all().stream().filter(counts).mapToLong(Hold::bytes).sum();
    }

    /** Keeps a gauge for each broker for which anything is held. */
    synchronized void updateGauges() {
        Set<Integer> brokers =
                all().stream().flatMap(hold -> hold.brokers().stream()).collect(Collectors.toSet());
        if (!brokers.equals(brokersWithGauge)) {
            brokersWithGauge.forEach(id -> metrics.remove(gaugeName(id)));
            brokers.forEach(this::addGauge);
            brokersWithGauge = brokers;
        }
    }

    private void addGauge(int brokerId) {
        metrics.gauge(gaugeName(brokerId), () -> bytes(hold -> hold.brokers().contains(brokerId)));
    }

    private static MetricName gaugeName(int brokerId) {
        return HELD_BYTES.with("awaitedBroker", Integer.toString(brokerId));
    }

    /** The present {@link CleaningRun#replicatedOffset} of the log. */
    long replicatedOffset(RewritableLog log) {
        return isHeld(log) ? CleaningRun.HELD : state(log).confirmedOffset;
    }

    /** Has the cleanable range confirmed if necessary, and returns whether the log needs a cleaning because of a hold. */
    boolean poll(CleanableLog cleanable, long nowMs) {
        LogState state = state(cleanable.log());
        return isHeld(cleanable.log()) ? state.pollHeld(nowMs) : state.pollReleased(cleanable, nowMs);
    }

    /** Notes a finished cleaning, which has ended at this time. */
    void onCleaned(RewritableLog log, long heldBytes, long nowMs) {
        state(log).onCleaned(heldBytes, nowMs);
    }

    void forget(RewritableLog log) {
        states.remove(log);
    }

    void forgetIf(Predicate<RewritableLog> condition) {
        states.keySet().removeIf(condition);
    }

    private boolean isHeld(RewritableLog log) {
        return !replicas.outOfSync(log.topicPartition()).isEmpty();
    }

    private LogState state(RewritableLog log) {
        return states.computeIfAbsent(log, LogState::new);
    }

    private enum Phase {
        /** A cleaning before the broker's start may have held something. */
        UNKNOWN,
        /** Nothing is held. */
        FREE,
        /** The last cleaning has held something. */
        HELD,
        /** What was held has got its delete horizon. */
        EXPIRING
    }

    private final class LogState {
        private final RewritableLog log;

        /** All replicas have had the log up to here. */
        private volatile long confirmedOffset;

        @GuardedBy("this")
        private CompletableFuture<?> confirmation = CompletableFuture.completedFuture(null);

        @GuardedBy("this")
        private Phase phase = Phase.UNKNOWN;

        /** When UNKNOWN or EXPIRING began; 0 before the first look. */
        @GuardedBy("this")
        private long sinceMs;

        @GuardedBy("this")
        private long bytes;

        LogState(RewritableLog log) {
            this.log = log;
        }

        synchronized long bytes() {
            return bytes;
        }

        /** One cleaning counts the bytes again after a restart. It waits, because every start begins with a short hold. */
        synchronized boolean pollHeld(long nowMs) {
            if (sinceMs == 0) {
                sinceMs = nowMs;
            }
            return phase == Phase.UNKNOWN && nowMs - sinceMs > MAX_UNCOUNTED_MS;
        }

        /** Released bytes count as dirty twice: for the cleaning that sets their horizon, and for the one that drops them. */
        synchronized boolean pollReleased(CleanableLog cleanable, long nowMs) {
            long offset = Math.min(cleanable.firstUncleanableOffset(), log.lastStableOffset());
            if (confirmedOffset < offset && confirmation.isDone()) {
                confirmation = replicas.confirmInSync(log.topicPartition()).thenAccept(isInSync -> {
                    if (isInSync) {
                        confirmedOffset = offset;
                    }
                });
            }
            if (phase == Phase.UNKNOWN) {
                phase = Phase.FREE;
            }
            return (phase == Phase.HELD || hasExpired(nowMs))
                    && confirmedOffset >= cleanable.firstUncleanableOffset()
                    && cleanable.isDueWith(bytes);
        }

        synchronized void onCleaned(long heldBytes, long nowMs) {
            if (heldBytes > 0) {
                phase = Phase.HELD;
                bytes = heldBytes;
            } else if (phase == Phase.HELD) {
                phase = Phase.EXPIRING;
                sinceMs = nowMs;
            } else if (phase == Phase.UNKNOWN || hasExpired(nowMs)) {
                phase = Phase.FREE;
                bytes = 0;
            }
        }

        @GuardedBy("this")
        private boolean hasExpired(long nowMs) {
            return phase == Phase.EXPIRING && nowMs - sinceMs >= log.config().deleteRetentionMs();
        }
    }
}
