package io.barnabas.server.replica.hosted;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.concurrent.Loop;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Runs the work that unpacks too much for a network thread. Each user's tasks run one at a time in their order, and users take
 * turns. So one user never has all threads. Thread-safe.
 */
public final class UnpackingQueue {
    private final Executor threads;
    /** The tasks by user. The first task of each user is running, or waits for a thread. */
    @GuardedBy("this")
    private final Map<Object, Queue<Runnable>> tasks = new HashMap<>();

    /** @param threads an executor with at least two threads */
    public UnpackingQueue(Executor threads) {
        this.threads = threads;
    }

    /** Runs the task after the user's earlier ones, unless the broker stops. The caller limits their number. */
    public void execute(Object user, Runnable task) {
        if (add(user, task)) {
            start(user, task);
        }
    }

    private synchronized boolean add(Object user, Runnable task) {
        Queue<Runnable> ofUser = tasks.computeIfAbsent(user, first -> new ArrayDeque<>());
        ofUser.add(task);
        return ofUser.size() == 1;
    }

    private void start(Object user, Runnable task) {
        Loop.tryExecute(threads, () -> {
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
        Queue<Runnable> ofUser = requireNonNull(tasks.get(user));
        ofUser.remove();
        if (ofUser.isEmpty()) {
            tasks.remove(user);
        }
        return ofUser.peek();
    }
}
