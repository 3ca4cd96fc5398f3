package io.barnabas.server.coordinator.runtime;

import io.barnabas.common.Time;
import java.util.concurrent.ScheduledExecutorService;

/**
 * The clock and the executors for a coordinator's background work.
 *
 * @param time the broker's clock
 * @param timers alarms; its thread never waits for the disk
 * @param loader loading and expiry; its thread may wait for the disk
 */
public record ShardThreads(Time time, ScheduledExecutorService timers, ScheduledExecutorService loader) {}
