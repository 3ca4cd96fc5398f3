package io.barnabas.simulation.disk;

import io.barnabas.simulation.world.SimExecutor;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** The threads of a process that wait for its disks. While the disks are slow, each task is late. */
public final class SimDiskThreads implements Executor {
    private final SimExecutor thread;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int delayMs;
    private boolean isAwaited;

    public SimDiskThreads(SimExecutor thread) {
        this.thread = thread;
    }

    /** @param delayMs of each task from now on; 0 for healthy disks */
    public void slowDown(int delayMs) {
        this.delayMs = delayMs;
    }

    boolean isSlow() {
        return delayMs > 0;
    }

    @Override
    public void execute(Runnable task) {
        if (isAwaited) {
            task.run();
            return;
        }
        waiting.add(task);
        thread.schedule(this::runNext, delayMs, TimeUnit.MILLISECONDS);
    }

    private void runNext() {
        Runnable task = waiting.poll();
        if (task != null) {
            task.run();
        }
    }

    /** Runs a task that waits for the disk threads. The simulation has only one thread, so their work is done at once. */
    public void runAwaiting(Runnable task) {
        isAwaited = true;
        try {
            while (!waiting.isEmpty()) {
                runNext();
            }
            task.run();
        } finally {
            isAwaited = false;
        }
    }
}
