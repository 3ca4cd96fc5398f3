package io.barnabas.storage.log.cleaner;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The work of the rewriter's thread, oldest first. A running task gives way to those on logs of at most half its size: it runs them
 * between two of its reads. So no task waits for one that is much longer. The halving bounds the tasks that have begun, and with them the
 * buffers and the unfinished copies on the disk.
 */
final class RewriteQueue {
    private record Task(long bytes, Runnable work) {}

    @GuardedBy("this")
    private final Queue<Task> waiting = new ArrayDeque<>();

    private volatile Runnable urgentWork = () -> {};
    /** The rewriter's thread while it works, or null. */
    private volatile @Nullable Thread worker;

    private boolean givesWay;

    /** Queues work on a log of this size in bytes. Thread-safe. */
    synchronized void add(long bytes, Runnable work) {
        waiting.add(new Task(bytes, work));
    }

    void setUrgentWork(Runnable work) {
        urgentWork = work;
    }

    /** Runs the oldest task. Does nothing if all tasks have run within others. */
    void runOldest() {
        Task task = takeOldest();
        if (task != null) {
            run(task.work(), true);
        }
    }

    /**
     * Runs work on the calling thread, which counts as the rewriter's thread meanwhile.
     *
     * @param mayGiveWay false if only the urgent work may interrupt it
     */
    void run(Runnable work, boolean mayGiveWay) {
        worker = Thread.currentThread();
        givesWay = mayGiveWay;
        try {
            work.run();
        } finally {
            worker = null;
        }
    }

    /** Runs the urgent work and the tasks on logs of at most half this size. It is called before each read of a log, without its lock. */
    void giveWay(long bytes) {
        if (worker != Thread.currentThread()) {
            return;
        }
        urgentWork.run();
        while (givesWay) {
            Task task = takeSmallest(bytes / 2);
            if (task == null) {
                return;
            }
            task.work().run();
        }
    }

    private synchronized @Nullable Task takeOldest() {
        return waiting.poll();
    }

    private synchronized @Nullable Task takeSmallest(long maxBytes) {
        Task smallest = waiting.stream()
                .filter(task -> task.bytes() <= maxBytes)
                .min(Comparator.comparingLong(Task::bytes))
                .orElse(null);
        waiting.remove(smallest);
        return smallest;
    }
}
