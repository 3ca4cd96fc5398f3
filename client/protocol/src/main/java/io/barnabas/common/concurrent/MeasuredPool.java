package io.barnabas.common.concurrent;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** A thread pool that measures how busy it is. Its threads start on demand, and end when they are idle. */
public final class MeasuredPool extends ThreadPoolExecutor {
    private final LongSupplier clockNs;
    private final Object lock = new Object();
    private int running;
    private long busyNs;
    private long updatedNs;

    /** See {@link DaemonThreads#pool}. */
    public MeasuredPool(ThreadFactory threads, int maxThreads, int maxWaiting, long idleSeconds, LongSupplier clockNs) {
        super(maxThreads, maxThreads, idleSeconds, TimeUnit.SECONDS, new LinkedBlockingQueue<>(maxWaiting), threads);
        this.clockNs = clockNs;
        allowCoreThreadTimeOut(true);
    }

    /**
     * Returns how long an average thread has run tasks so far, in nanoseconds, including the tasks that still run. The value grows as fast
     * as the clock while all threads are busy. A thread that has not been started counts as idle.
     */
    public long busyNs() {
        return update(0);
    }

    @Override
    protected void beforeExecute(Thread thread, Runnable task) {
        update(1);
    }

    @Override
    protected void afterExecute(Runnable task, Throwable failure) {
        update(-1);
    }

    private long update(int moreRunning) {
        synchronized (lock) {
            long nowNs = clockNs.getAsLong();
            busyNs += (nowNs - updatedNs) * running / getMaximumPoolSize();
            updatedNs = nowNs;
            running += moreRunning;
            return busyNs;
        }
    }
}
