package io.barnabas.coordination.broker;

import io.barnabas.common.concurrent.GuardedScheduler;
import io.barnabas.coordination.CoordinationThreads;
import java.util.concurrent.ScheduledExecutorService;

/** The machine's own threads. */
final class SystemThreads implements CoordinationThreads {
    @Override
    public ScheduledExecutorService loop(String name) {
        return new GuardedScheduler(name, 1);
    }
}
