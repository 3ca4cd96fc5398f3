package io.barnabas.server;

import io.barnabas.common.Quantities;
import io.barnabas.common.Time;
import io.barnabas.common.concurrent.Futures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The machine's clocks, checked against ZooKeeper's, so that a wall clock that is far ahead deletes nothing. Data then expires by
 * ZooKeeper's time. If that is the wrong one, data only stays longer. Thread-safe.
 */
final class CheckedTime implements Time {
    /** The difference up to which two clocks agree. */
    static final long TOLERANCE_MS = TimeUnit.MINUTES.toMillis(5);

    static final long CHECK_INTERVAL_MS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger("kafka.server.KafkaServer");
    private static final long UNKNOWN = Long.MIN_VALUE;

    private final Time machine;

    /** ZooKeeper's time minus the monotonic time. A late response or a suspended machine makes it too small, which is safe. */
    private volatile long originMs = UNKNOWN;

    private volatile boolean isAsking;
    private volatile boolean wasAhead;
    private volatile long blockedMs;

    CheckedTime(Time machine) {
        this.machine = machine;
    }

    /** Asks for ZooKeeper's time now, and again whenever the clocks differ. Never blocks. */
    void start(Supplier<CompletableFuture<Long>> zooKeeper, ScheduledExecutorService timer) {
        check(zooKeeper);
        timer.scheduleWithFixedDelay(
                () -> check(zooKeeper), CHECK_INTERVAL_MS, CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    private void check(Supplier<CompletableFuture<Long>> zooKeeper) {
        long askedMs = milliseconds();
        if (isAsking || (originMs != UNKNOWN && Math.abs(askedMs - zooKeeperMs()) <= TOLERANCE_MS)) {
            return;
        }
        isAsking = true;
        zooKeeper.get().whenComplete((theirMs, thrown) -> {
            if (thrown == null) {
                originMs = theirMs - monotonicMs();
                warnIfAhead(askedMs - theirMs);
            } else {
                LOG.info(
                        "Could not read ZooKeeper's clock, retrying: {}",
                        Futures.cause(thrown).getMessage());
            }
            isAsking = false;
        });
    }

    private void warnIfAhead(long aheadMs) {
        boolean isAhead = aheadMs > TOLERANCE_MS;
        if (isAhead && !wasAhead) {
            LOG.warn(
                    "This broker's clock is {} ahead of ZooKeeper's. Data expires by ZooKeeper's time until you"
                            + " correct the wrong clock",
                    Quantities.duration(aheadMs));
        }
        wasAhead = isAhead;
    }

    @Override
    public long expiryTimeMs() {
        if (originMs == UNKNOWN) {
            return 0;
        }
        long ourMs = milliseconds();
        long theirMs = zooKeeperMs();
        return ourMs - theirMs > TOLERANCE_MS ? theirMs : ourMs;
    }

    /** Adds to {@link #blockedMs}. Only one thread may call it. */
    void onBlocked(long durationMs) {
        blockedMs += durationMs;
    }

    @Override
    public long blockedMs() {
        return blockedMs;
    }

    private long zooKeeperMs() {
        return originMs + monotonicMs();
    }

    private long monotonicMs() {
        return TimeUnit.NANOSECONDS.toMillis(nanoseconds());
    }

    @Override
    public long milliseconds() {
        return machine.milliseconds();
    }

    @Override
    public long nanoseconds() {
        return machine.nanoseconds();
    }
}
