package io.barnabas.server.replica.waiting;

import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Schedules the time-outs of waiting requests. It uses the connection's event loop if that can schedule, because this needs no
 * lock and no other thread. Otherwise it uses a shared scheduler.
 */
public final class RequestTimer {
    private final ScheduledExecutorService shared;

    public RequestTimer(ScheduledExecutorService shared) {
        this.shared = shared;
    }

    /** Runs the task on the loop after a delay in milliseconds, unless the returned future is cancelled before. */
    public Future<?> schedule(Executor loop, Runnable task, long delayMs) {
        if (loop instanceof ScheduledExecutorService scheduler) {
            return scheduler.schedule(task, delayMs, TimeUnit.MILLISECONDS);
        }
        return shared.schedule(() -> loop.execute(task), delayMs, TimeUnit.MILLISECONDS);
    }
}
