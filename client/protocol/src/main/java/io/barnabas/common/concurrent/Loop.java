package io.barnabas.common.concurrent;

import io.barnabas.common.Time;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An event loop: the thread and the clock of a service. Its futures complete on that thread, so that their continuations
 * need no locks. When the server stops, tasks are dropped and no method throws.
 *
 * <p>A service that starts over calls {@link #nextGeneration}, which drops the timers and callbacks of its past.
 *
 * <p>{@link #tryExecute} and {@link #trySchedule} do the same for an executor that others own, and wrap nothing.
 */
public final class Loop implements Executor {
    private static final Logger LOG = LoggerFactory.getLogger(Loop.class);

    /** The time-out for a future of the store, which repeats reads for as long as it has no connection. */
    private static final long TIMEOUT_MS = 15_000;

    private final ScheduledExecutorService executor;
    private final Time time;
    private final AtomicInteger generation = new AtomicInteger();
    private volatile boolean closed;

    /**
     * Creates a loop on an executor.
     *
     * @param executor runs one task at a time, and reports their failures. Its owner shuts it down
     */
    public Loop(ScheduledExecutorService executor, Time time) {
        this.executor = executor;
        this.time = time;
    }

    /** Queues a task. Returns false if the executor rejects it, because it is shut down or its queue is full. */
    public static boolean tryExecute(Executor executor, Runnable task) {
        try {
            executor.execute(task);
            return true;
        } catch (RejectedExecutionException e) {
            LOG.debug("A task is rejected", e);
            return false;
        }
    }

    /** Queues a task after a delay. Returns a cancelled future if the executor is shut down. */
    public static Future<?> trySchedule(ScheduledExecutorService executor, Runnable task, long delayMs) {
        try {
            return executor.schedule(task, delayMs, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("A delayed task is rejected", e);
            Future<?> rejected = new CompletableFuture<>();
            rejected.cancel(false);
            return rejected;
        }
    }

    /** Whether the caller runs on this loop. For assertions. */
    public boolean inLoop() {
        return ThreadRules.isOn(executor);
    }

    /** The monotonic time in milliseconds, from any origin. */
    public long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(time.nanoseconds());
    }

    @Override
    public void execute(Runnable task) {
        tryExecute(executor, () -> {
            if (!closed) {
                task.run();
            }
        });
    }

    /** Runs a task after a delay, unless the generation has ended by then. */
    public Future<?> schedule(Runnable task, long delayMs) {
        int begun = generation.get();
        return trySchedule(executor, () -> runIn(begun, task), delayMs);
    }

    /** Ends the current generation. */
    public void nextGeneration() {
        assert inLoop();
        generation.incrementAndGet();
    }

    /** Returns a callback for any thread. It runs the task on the loop, unless the generation has ended by then. */
    public Runnable callback(Runnable task) {
        int begun = generation.get();
        return () -> tryExecute(executor, () -> runIn(begun, task));
    }

    /** Like {@link #callback(Runnable)}, for the result of a future. */
    public <T> BiConsumer<T, Throwable> callback(BiConsumer<T, Throwable> action) {
        int begun = generation.get();
        return (value, thrown) -> tryExecute(executor, () -> runIn(begun, () -> action.accept(value, thrown)));
    }

    private void runIn(int begun, Runnable task) {
        if (!closed && generation.get() == begun) {
            task.run();
        }
    }

    /** Returns a timer for the task, which is not set yet. */
    public Timer timer(Runnable task) {
        return new Timer(task);
    }

    /** A delayed task that is pending at most once. One thread at a time may use it. */
    public final class Timer {
        private final Runnable task;
        private @Nullable Future<?> pending;

        private Timer(Runnable task) {
            this.task = task;
        }

        /** Runs the task after this delay, instead of the one that was set before. */
        public void set(long delayMs) {
            if (pending != null) {
                pending.cancel(false);
            }
            pending = schedule(task, delayMs);
        }
    }

    public CompletableFuture<Void> delay(long ms) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        schedule(() -> over.complete(null), Math.max(0, ms));
        return over;
    }

    /**
     * Returns a future that completes on the loop with the result of a future of the store. It fails with a {@link TimeoutException} after
     * 15 seconds.
     */
    public <T> CompletableFuture<T> adopt(CompletableFuture<T> future) {
        return adopt(future, TIMEOUT_MS, "ZooKeeper");
    }

    /**
     * Returns a future that completes on the loop like the given one. It fails with a {@link TimeoutException} if the time passes first.
     *
     * @param source the name of the service that has not answered if the time passes
     */
    public <T> CompletableFuture<T> adopt(CompletableFuture<T> future, long timeoutMs, String source) {
        CompletableFuture<T> adopted = new CompletableFuture<>();
        Future<?> limit = schedule(
                () -> adopted.completeExceptionally(new TimeoutException(source + " does not answer")), timeoutMs);
        future.whenCompleteAsync(
                (value, thrown) -> {
                    limit.cancel(false);
                    if (thrown == null) {
                        adopted.complete(value);
                    } else {
                        adopted.completeExceptionally(thrown);
                    }
                },
                this);
        return adopted;
    }

    /** Keeps any further task from starting. */
    public void close() {
        closed = true;
    }
}
