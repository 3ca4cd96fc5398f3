package io.barnabas.server.plugin;

import io.barnabas.common.Failures;
import io.barnabas.common.Time;
import io.barnabas.common.concurrent.DaemonThreads;
import io.barnabas.common.concurrent.MeasuredPool;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Threads on which plugins may block. The time limit applies to each call of a plugin, and to the wait for a thread. Only spare
 * threads replace those that ignore their interrupt, so that a plugin cannot use up the threads of the process. Thread-safe.
 */
public final class PluginPool {
    /** The usual size of the queue. */
    public static final int MAX_WAITING = 10_000;

    private static final long IDLE_S = 60;

    /**
     * The size of a pool.
     *
     * @param spareThreads how many threads are replaced while they stay in a call that has timed out
     * @param maxWaiting the size of its queue
     */
    public record Size(int threads, int spareThreads, int maxWaiting) {}

    private final String name;
    private final Size size;
    private final long limitMs;
    private final Time time;
    private final MeasuredPool threads;
    private final Set<PluginTask> running = ConcurrentHashMap.newKeySet();

    PluginPool(String name, Size size, long limitMs, Metrics metrics, Time time) {
        this.name = "plugin-" + name;
        this.size = size;
        this.limitMs = limitMs;
        this.time = time;
        this.threads = DaemonThreads.pool(this.name, size.threads(), size.maxWaiting(), IDLE_S);
        metrics.gauge(metric("QueueSize", name), this::queueSize);
        metrics.gauge(metric("BusyThreads", name), this::busyThreads);
    }

    public int queueSize() {
        return threads.getQueue().size();
    }

    public int busyThreads() {
        return running.size();
    }

    /** See {@link MeasuredPool#busyNs}. */
    public long busyNs() {
        return threads.busyNs();
    }

    private static MetricName metric(String name, String pool) {
        return MetricName.of("kafka.server", "PluginMetrics", name).with("pool", pool);
    }

    /** Queues a task. It never blocks or throws. If the queue is full, the task fails and ends on this thread. */
    public void execute(PluginTask task) {
        try {
            threads.execute(new Waiting(task, time.nanoseconds()));
        } catch (RejectedExecutionException e) {
            refuse(task, threads.isShutdown() ? "are stopped" : "have " + size.maxWaiting() + " waiting tasks");
        }
    }

    /**
     * Runs work that calls {@link Plugin#call}.
     *
     * @return its result, or the exception that it has thrown. Fails with a {@link PluginException} as soon as a plugin does.
     *     Completes on any thread, so dependent stages must not block
     */
    public <T> CompletableFuture<T> submit(Supplier<T> work) {
        return submit(work, true);
    }

    <T> CompletableFuture<T> submit(Supplier<T> work, boolean isLogged) {
        CompletableFuture<T> result = new CompletableFuture<>();
        execute(new PluginTask() {
            @Override
            protected void run() {
                try {
                    result.complete(work.get());
                } catch (RuntimeException e) {
                    result.completeExceptionally(e);
                }
            }

            @Override
            protected void onFailure(PluginException cause) {
                result.completeExceptionally(cause);
            }

            @Override
            protected boolean isLogged() {
                return isLogged;
            }
        });
        return result;
    }

    /** Fails the tasks that have exceeded the time limit. */
    void expire() {
        long nowNs = time.nanoseconds();
        running.forEach(task -> task.expire(nowNs, limitMs * task.limitFactor()));
        replaceLostThreads();
        while (threads.getQueue().peek() instanceof Waiting oldest
                && nowNs - oldest.sinceNs >= TimeUnit.MILLISECONDS.toNanos(limitMs)
                && threads.remove(oldest)) {
            refuse(oldest.task, "were busy for " + limitMs + " ms");
        }
    }

    private void replaceLostThreads() {
        long lost = running.stream().filter(task -> task.failure() != null).count();
        int wanted = size.threads() + (int) Math.min(lost, size.spareThreads());
        // The core size must never exceed the maximum.
        if (wanted > threads.getCorePoolSize()) {
            threads.setMaximumPoolSize(wanted);
            threads.setCorePoolSize(wanted);
            // That starts threads only for queued tasks. One that is just being queued would get none.
            threads.prestartCoreThread();
        } else if (wanted < threads.getCorePoolSize()) {
            threads.setCorePoolSize(wanted);
            threads.setMaximumPoolSize(wanted);
        }
    }

    private void refuse(PluginTask task, String why) {
        String busy = running.stream()
                .map(PluginTask::inside)
                .filter(Objects::nonNull)
                .map(PluginTask.Callee::className)
                .distinct()
                .collect(Collectors.joining(", "));
        task.fail(new PluginException(
                "The threads " + name + " " + why + (busy.isEmpty() ? "" : ". They are in the plugin " + busy), null));
        task.onEnd();
    }

    public boolean isClosed() {
        return threads.isShutdown();
    }

    /** Fails the waiting tasks. Running ones continue, because they may be writing to a log. */
    void close() {
        threads.shutdown();
        while (threads.getQueue().poll() instanceof Waiting waiting) {
            refuse(waiting.task, "are stopped");
        }
    }

    private final class Waiting implements Runnable {
        private final PluginTask task;
        private final long sinceNs;

        Waiting(PluginTask task, long sinceNs) {
            this.task = task;
            this.sinceNs = sinceNs;
        }

        @Override
        public void run() {
            running.add(task);
            try {
                Failures.guarded(task::execute).run();
            } finally {
                running.remove(task);
            }
        }
    }
}
