package io.barnabas.server.replica.append;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.concurrent.Loop;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Runs the work that decompresses too much for a network thread, and lets users take turns. A user's tasks begin in their order, and only a
 * limited number of them are given to the executor at a time. So the task of another user waits behind that number at most. Thread-safe.
 */
public final class DecompressionQueue {
    private final Executor threads;
    private final int maxPerUser;

    @GuardedBy("this")
    private final Map<Object, Tasks> byUser = new HashMap<>();

    private final AtomicInteger waiting = new AtomicInteger();

    /** The unfinished tasks of one user. */
    private static final class Tasks {
        private final Queue<Runnable> heldBack = new ArrayDeque<>(1);
        private int inExecutor;
    }

    /** @param maxPerUser the most threads that one user gets. With 1, each task of a user begins when its earlier ones have ended */
    public DecompressionQueue(Executor threads, int maxPerUser) {
        this.threads = threads;
        this.maxPerUser = maxPerUser;
    }

    /** Runs the task in its user's turn, unless the broker stops. The caller limits the number of tasks. */
    public void execute(Object user, Runnable task) {
        waiting.incrementAndGet();
        if (add(user, task)) {
            start(user, task);
        }
    }

    /** The number of tasks that have not begun. */
    int waiting() {
        return waiting.get();
    }

    private synchronized boolean add(Object user, Runnable task) {
        Tasks tasks = byUser.computeIfAbsent(user, first -> new Tasks());
        if (tasks.inExecutor == maxPerUser) {
            tasks.heldBack.add(task);
            return false;
        }
        tasks.inExecutor++;
        return true;
    }

    private void start(Object user, Runnable task) {
        Loop.tryExecute(threads, () -> {
            waiting.decrementAndGet();
            try {
                task.run();
            } finally {
                Runnable next = next(user);
                if (next != null) {
                    start(user, next);
                }
            }
        });
    }

    private synchronized @Nullable Runnable next(Object user) {
        Tasks tasks = requireNonNull(byUser.get(user));
        Runnable next = tasks.heldBack.poll();
        if (next == null && --tasks.inExecutor == 0) {
            byUser.remove(user);
        }
        return next;
    }
}
