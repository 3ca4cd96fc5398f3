package io.barnabas.coordination.broker;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Time;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs one change of a znode at a time. Of concurrent changes, all but one would fail on its version. Thread-safe. */
final class ChangeQueues {
    /** The most changes that may wait, in all queues together. */
    static final int MAX_WAITING = 20_000;
    /** The longest wait in a queue. After it, the client has given up. */
    static final long MAX_WAIT_NS = TimeUnit.MINUTES.toNanos(1);

    private final Time time;
    /** The waiting changes, by key. A key is present while one of its changes runs. A change returns the future of its end. */
    @GuardedBy("this")
    private final Map<String, Queue<Supplier<CompletableFuture<?>>>> queues = new HashMap<>();

    @GuardedBy("this")
    private int waiting;

    ChangeQueues(Time time) {
        this.time = time;
    }

    /**
     * Runs a change after the earlier ones of its key. The future fails with REQUEST_TIMED_OUT, without starting the change, if too many
     * wait or if it has waited too long.
     */
    <T> CompletableFuture<T> run(String key, Supplier<CompletableFuture<T>> change) {
        long queuedNs = time.nanoseconds();
        CompletableFuture<Void> turn = new CompletableFuture<>();
        CompletableFuture<T> result = turn.thenCompose(nothing ->
                time.nanoseconds() - queuedNs > MAX_WAIT_NS ? CompletableFuture.failedFuture(busy()) : change.get());
        Supplier<CompletableFuture<?>> start = () -> {
            turn.complete(null);
            return result;
        };
        synchronized (this) {
            Queue<Supplier<CompletableFuture<?>>> queue = queues.putIfAbsent(key, new ArrayDeque<>());
            if (queue != null) {
                if (waiting == MAX_WAITING) {
                    return CompletableFuture.failedFuture(busy());
                }
                waiting++;
                queue.add(start);
                return result;
            }
        }
        runFrom(key, start);
        return result;
    }

    static ApiException busy() {
        return new ApiException(Errors.REQUEST_TIMED_OUT, "Too many changes are made at the same time; try again.");
    }

    /** Runs the changes of a key in order. It loops, because recursion would overflow the stack if many end at once. */
    private void runFrom(String key, @Nullable Supplier<CompletableFuture<?>> first) {
        for (Supplier<CompletableFuture<?>> change = first; change != null; change = next(key)) {
            CompletableFuture<?> ended = change.get();
            if (!ended.isDone()) {
                ended.whenComplete((value, thrown) -> runFrom(key, next(key)));
                return;
            }
        }
    }

    private synchronized @Nullable Supplier<CompletableFuture<?>> next(String key) {
        Queue<Supplier<CompletableFuture<?>>> queue = queues.get(key);
        if (queue == null || queue.isEmpty()) {
            queues.remove(key);
            return null;
        }
        waiting--;
        return queue.remove();
    }
}
