package io.barnabas.common.concurrent;

import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/**
 * The conditions for {@code assert} statements about threads. Only tests run with {@code -ea}, so a server never evaluates them.
 *
 * <p>The rules belong to tasks, not to {@link Thread}s, so that they also hold on the simulation's only thread.
 */
public final class ThreadRules {
    private static final ThreadLocal<Boolean> MAY_BLOCK = ThreadLocal.withInitial(() -> true);

    /** An executor that runs one task at a time, and knows its tasks. */
    public interface Serial {
        /** Whether the caller runs in one of its tasks. */
        boolean isCurrent();
    }

    private ThreadRules() {}

    /** Whether the caller runs on this executor. True if the executor cannot tell, like those that a unit test drives by hand. */
    public static boolean isOn(Executor executor) {
        return !(executor instanceof Serial serial) || serial.isCurrent();
    }

    /** Whether the caller may wait for a disk, another service or another thread. False on an event loop. */
    public static boolean mayBlock() {
        return MAY_BLOCK.get();
    }

    /** Makes the threads of a factory event loops. */
    public static ThreadFactory eventLoops(ThreadFactory threads) {
        return task -> threads.newThread(() -> runAsEventLoop(task));
    }

    /** Runs a task that must not block. */
    public static void runAsEventLoop(Runnable task) {
        run(task, false);
    }

    /** Runs a task that may block even on an event loop. The caller must explain why. */
    public static void runBlocking(Runnable task) {
        run(task, true);
    }

    private static void run(Runnable task, boolean mayBlock) {
        boolean before = MAY_BLOCK.get();
        MAY_BLOCK.set(mayBlock);
        try {
            task.run();
        } finally {
            MAY_BLOCK.set(before);
        }
    }
}
