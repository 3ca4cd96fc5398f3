package io.barnabas.common.concurrent;

import io.barnabas.common.Failures;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A scheduler with daemon threads that passes the failures of its {@link Runnable}s to {@link Failures}. A periodic task
 * runs again after a failure. Delayed and periodic tasks are dropped at the shutdown.
 */
public final class GuardedScheduler extends ScheduledThreadPoolExecutor implements ThreadRules.Serial {
    /** Not volatile, because a thread only compares it with itself. */
    private @Nullable Thread worker;

    /**
     * Creates a scheduler with this many threads.
     *
     * @param name the name of its threads, which start on demand
     */
    public GuardedScheduler(String name, int threads) {
        super(threads, SharedThread.named(name));
        setRemoveOnCancelPolicy(true);
        setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    @Override
    protected void beforeExecute(Thread thread, Runnable task) {
        worker = thread;
    }

    /** Only for a scheduler with one thread. */
    @Override
    public boolean isCurrent() {
        return worker == Thread.currentThread();
    }

    /** Schedules a task whose failure is reported. {@link #execute} calls this, too. */
    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        return super.schedule(Failures.guarded(task), delay, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long initialDelay, long period, TimeUnit unit) {
        return super.scheduleAtFixedRate(Failures.guarded(task), initialDelay, period, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long initialDelay, long delay, TimeUnit unit) {
        return super.scheduleWithFixedDelay(Failures.guarded(task), initialDelay, delay, unit);
    }
}
