package io.barnabas.feature.tier;

import io.barnabas.common.Time;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The time by which remote segments expire. It follows a large forward jump of the wall clock only after a day, so that an operator can
 * correct the clock first, also if ZooKeeper's has jumped too. It belongs to the loop, apart from {@link #problem}.
 */
final class RetentionClock {
    private static final Logger LOG = LoggerFactory.getLogger(RetentionClock.class);
    private static final long MAX_JUMP_MS = TimeUnit.HOURS.toMillis(1);
    private static final long DELAY_MS = TimeUnit.DAYS.toMillis(1);

    private final Time time;

    /** The accepted difference between the wall clock and the monotonic one. */
    private long originMs;

    private long acceptedAtMs;
    private volatile @Nullable String problem;

    RetentionClock(Time time) {
        this.time = time;
        this.acceptedAtMs = TimeUnit.NANOSECONDS.toMillis(time.nanoseconds());
        this.originMs = time.milliseconds() - acceptedAtMs;
    }

    /** Compares both clocks. The delay counts from the last call that has found no jump. */
    void update() {
        long monotonicMs = TimeUnit.NANOSECONDS.toMillis(time.nanoseconds());
        long jumpMs = time.milliseconds() - monotonicMs - originMs;
        if (jumpMs <= MAX_JUMP_MS || (problem != null && monotonicMs - acceptedAtMs > DELAY_MS)) {
            originMs += jumpMs;
            acceptedAtMs = monotonicMs;
            problem = null;
        } else if (problem == null) {
            problem = "The clock has jumped ahead by " + TimeUnit.MILLISECONDS.toHours(jumpMs)
                    + " h. If it is wrong, correct it: after a day, or after a restart of this broker, remote segments"
                    + " expire by the new time if ZooKeeper's clock agrees.";
            LOG.warn("{}", problem);
        }
    }

    long nowMs() {
        return Math.min(time.expiryTimeMs(), TimeUnit.NANOSECONDS.toMillis(time.nanoseconds()) + originMs);
    }

    Optional<String> problem() {
        return Optional.ofNullable(problem);
    }
}
