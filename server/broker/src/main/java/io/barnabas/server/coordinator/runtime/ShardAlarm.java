package io.barnabas.server.coordinator.runtime;

import io.barnabas.common.Time;
import io.barnabas.coordinator.common.CoordinatorClock;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The broker's clock, and one alarm on a scheduler shared by all shards. The alarm is set in an event of the
 * partition's owner.
 */
final class ShardAlarm implements CoordinatorClock {
    private final Time time;
    private final ScheduledExecutorService scheduler;
    private final Runnable onAlarm;
    private Future<?> alarm;

    /** @param onAlarm submits an event to the partition's owner; called on the scheduler's thread */
    ShardAlarm(Time time, ScheduledExecutorService scheduler, Runnable onAlarm) {
        this.time = time;
        this.scheduler = scheduler;
        this.onAlarm = onAlarm;
    }

    @Override
    public long nowMs() {
        return time.milliseconds();
    }

    @Override
    public long elapsedMs() {
        return TimeUnit.NANOSECONDS.toMillis(time.nanoseconds());
    }

    @Override
    public void setAlarm(long elapsedMs) {
        if (alarm != null) {
            alarm.cancel(false);
        }
        try {
            alarm = scheduler.schedule(onAlarm, Math.max(0, elapsedMs - elapsedMs()), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            // The broker is stopping, so the alarm is not needed any more.
            alarm = null;
        }
    }
}
