package io.barnabas.common.concurrent;

import io.barnabas.common.Time;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The thread and clock of a service. Its futures complete on that thread, so that their continuations need no locks. */
public final class Loop implements Executor {
    /** The store repeats reads for as long as it has no connection. */
    private static final long TIMEOUT_MS = 15_000;

    private final ScheduledExecutorService executor;
    private final Time time;
    private volatile boolean closed;

    public Loop(ScheduledExecutorService executor, Time time) {
        this.executor = executor;
        this.time = time;
    }

    /** Monotonic, from any origin. */
    public long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(time.nanoseconds());
    }

    @Override
    public void execute(Runnable task) {
        try {
            executor.execute(unlessClosed(task));
        } catch (RejectedExecutionException e) {
            // The broker stops.
        }
    }

    /** Returns null after {@link #close}. */
    public @Nullable ScheduledFuture<?> schedule(Runnable task, long delayMs) {
        try {
            return executor.schedule(unlessClosed(task), delayMs, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            return null;
        }
    }

    private Runnable unlessClosed(Runnable task) {
        return () -> {
            if (!closed) {
                task.run();
            }
        };
    }

    public CompletableFuture<Void> pause(long ms) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        schedule(() -> over.complete(null), Math.max(0, ms));
        return over;
    }

    /** The result of a future of the store. It fails if that takes too long. */
    public <T> CompletableFuture<T> adopt(CompletableFuture<T> future) {
        return adopt(future, TIMEOUT_MS, "ZooKeeper");
    }

    /** @param source who does not answer if the time passes */
    public <T> CompletableFuture<T> adopt(CompletableFuture<T> future, long timeoutMs, String source) {
        CompletableFuture<T> adopted = new CompletableFuture<>();
        ScheduledFuture<?> limit = schedule(
                () -> adopted.completeExceptionally(new TimeoutException(source + " does not answer")), timeoutMs);
        future.whenCompleteAsync(
                (value, thrown) -> {
                    if (limit != null) {
                        limit.cancel(false);
                    }
                    if (thrown == null) {
                        adopted.complete(value);
                    } else {
                        adopted.completeExceptionally(thrown);
                    }
                },
                this);
        return adopted;
    }

    /** No further task starts. */
    public void close() {
        closed = true;
    }
}
