package io.barnabas.common.concurrent;

import java.util.concurrent.ThreadFactory;

/** Creates named daemon threads and pools of them. */
public final class DaemonThreads {
    private DaemonThreads() {}

    public static ThreadFactory named(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    /**
     * A pool whose threads start on demand and end when they are idle.
     *
     * @param maxWaiting the size of its queue. Further tasks get a {@link java.util.concurrent.RejectedExecutionException}
     */
    public static MeasuredPool pool(String name, int maxThreads, int maxWaiting, long idleSeconds) {
        return new MeasuredPool(named(name), maxThreads, maxWaiting, idleSeconds, System::nanoTime);
    }
}
