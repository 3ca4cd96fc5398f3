package io.barnabas.storage.log.cleaner;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Backoff;
import io.barnabas.storage.log.RewritableLog;
import io.barnabas.storage.space.DiskSpace;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The logs whose last cleaning has stopped because the copy of a segment did not fit. Only an attempt shows whether a copy fits, and each
 * attempt reads the whole dirty part of the log. So such a log is not tried again in every round. Thread-safe.
 */
final class RoomWaits {
    private static final Backoff BACKOFF = new Backoff(TimeUnit.MINUTES.toMillis(1), TimeUnit.HOURS.toMillis(1));

    private final Map<RewritableLog, Wait> waits = new ConcurrentHashMap<>();
    private final Time time;

    /** @param wasFull whether the volume was full, so that the copy could use the reserve */
    private record Wait(long usableBytes, boolean wasFull, int failures, long retryNs, String reason) {}

    RoomWaits(Time time) {
        this.time = time;
    }

    /**
     * Notes that a cleaning has found no room.
     *
     * @param usableBytes the free space before that cleaning. Some file systems free the deleted copy only later, so a value from after the
     *     cleaning would soon look like a gain of space
     */
    void add(RewritableLog log, long usableBytes, String reason) {
        Wait previous = waits.get(log);
        int failures = previous == null ? 1 : previous.failures() + 1;
        long retryNs = time.nanoseconds() + TimeUnit.MILLISECONDS.toNanos(BACKOFF.afterFailures(failures));
        waits.put(log, new Wait(usableBytes, log.logDir().space().isFull(), failures, retryNs, reason));
    }

    boolean contains(RewritableLog log) {
        return waits.containsKey(log);
    }

    /**
     * Whether a cleaning is worth an attempt. A log that waits is tried again when more space is free, or when the volume has become full,
     * because a copy may then use the reserve. It is also tried after a backoff, because newer records can make the copy smaller.
     */
    boolean mayTry(RewritableLog log) {
        Wait wait = waits.get(log);
        DiskSpace space = log.logDir().space();
        return wait == null
                || space.lastRoom().usableBytes() > wait.usableBytes()
                || (space.isFull() && !wait.wasFull())
                || time.nanoseconds() - wait.retryNs() >= 0;
    }

    void forget(RewritableLog log) {
        waits.remove(log);
    }

    void forgetIf(Predicate<RewritableLog> condition) {
        waits.keySet().removeIf(condition);
    }

    /** The partitions that wait, each with the reason. */
    Map<TopicPartition, String> reasons() {
        Map<TopicPartition, String> reasons = new HashMap<>();
        waits.forEach((log, wait) -> reasons.put(log.topicPartition(), wait.reason()));
        return reasons;
    }
}
