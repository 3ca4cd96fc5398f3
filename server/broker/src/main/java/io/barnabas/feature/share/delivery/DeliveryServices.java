package io.barnabas.feature.share.delivery;

import io.barnabas.common.Time;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.feature.share.deadletter.DeadLetterWriter;
import io.barnabas.feature.share.rules.delivery.DeliveryLimits;
import io.barnabas.feature.share.rules.state.ShareStateStore;
import io.barnabas.server.config.GroupConfigKey;
import io.barnabas.server.config.StoredGroupConfigs;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;

/**
 * The dependencies that all share partitions of a broker have in common.
 *
 * @param timers ends locks and repeats writes; nothing on it waits for the disk
 * @param networkThreads runs a task after the connections that are ready, and never on the caller's stack
 */
public record DeliveryServices(
        ShareStateStore store,
        StoredGroupConfigs groupConfigs,
        Time time,
        ScheduledExecutorService timers,
        Executor networkThreads,
        DeadLetterWriter deadLetters,
        DeliveryMetrics metrics) {

    /** The monotonic time, in milliseconds. */
    public long nowMs() {
        return Math.floorDiv(time.nanoseconds(), 1_000_000);
    }

    DeliveryLimits limits(String groupId) {
        return new DeliveryLimits(
                groupConfigs.get(groupId, GroupConfigKey.SHARE_DELIVERY_COUNT_LIMIT),
                groupConfigs.get(groupId, GroupConfigKey.SHARE_PARTITION_MAX_RECORD_LOCKS),
                lockMs(groupId),
                groupConfigs.get(groupId, GroupConfigKey.SHARE_RENEW_ACKNOWLEDGE_ENABLE),
                !groupConfigs
                        .get(groupId, GroupConfigKey.DEAD_LETTER_TOPIC_NAME)
                        .isEmpty());
    }

    public int lockMs(String groupId) {
        return groupConfigs.get(groupId, GroupConfigKey.SHARE_RECORD_LOCK_DURATION_MS);
    }

    /** Runs a task on a network thread, unless the broker is stopping. */
    void execute(Runnable task) {
        Loop.tryExecute(networkThreads, task);
    }

    /** Runs a task on a network thread after a delay, unless the broker is stopping. */
    Future<?> schedule(Runnable task, long delayMs) {
        return Loop.trySchedule(timers, () -> execute(task), delayMs);
    }
}
