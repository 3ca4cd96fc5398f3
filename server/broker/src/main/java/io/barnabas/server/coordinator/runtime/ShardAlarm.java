package io.barnabas.server.coordinator.runtime;

import io.barnabas.common.Time;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.coordinator.common.CoordinatorClock;
import java.util.concurrent.ScheduledExecutorService;

/**
 * The broker's clock, and one alarm on a scheduler shared by all shards. The alarm is set in an event of the
 * partition's owner.
 */
final class ShardAlarm implements CoordinatorClock {
    private final Time time;
    private final Loop loop;
    private final Loop.Timer alarm;

    /** @param onAlarm submits an event to the partition's owner; called on the scheduler's thread */
    ShardAlarm(Time time, ScheduledExecutorService scheduler, Runnable onAlarm) {
        this.time = time;
        this.loop = new Loop(scheduler, time);
        this.alarm = loop.timer(onAlarm);
    }

    @Override
    public long nowMs() {
        return time.milliseconds();
    }

    @Override
    public long elapsedMs() {
        return loop.nowMs();
    }

    @Override
    public long blockedMs() {
        return time.blockedMs();
    }

    @Override
    public void setAlarm(long elapsedMs) {
        alarm.set(Math.max(0, elapsedMs - elapsedMs()));
    }
}
