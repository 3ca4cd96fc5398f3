package io.barnabas.simulation.disk;

import io.barnabas.simulation.world.SimExecutor;
import io.barnabas.storage.log.LogDir;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** The threads of a process that wait for its disks. While the disks are slow, each task is late. */
public final class SimDiskThreads implements Executor {
    private final SimExecutor thread;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private final Map<LogDir, Executor> byDirectory = new HashMap<>();
    /** The tasks that wait for each directory that hangs. */
    private final Map<LogDir, List<Runnable>> hanging = new LinkedHashMap<>();

    /** A task of a directory's threads that waits, because the broker had noticed the hang. */
    private record Stalled(Runnable task) implements Runnable {
        @Override
        public void run() {
            task.run();
        }
    }

    private int delayMs;
    private boolean isAwaited;

    public SimDiskThreads(SimExecutor thread) {
        this.thread = thread;
    }

    /** @param delayMs of each task from now on; 0 for healthy disks */
    public void slowDown(int delayMs) {
        this.delayMs = delayMs;
    }

    /**
     * Makes a directory hang: an operation does not end, and no probe returns. Its threads stop only when the broker has noticed that,
     * because the only thread of the simulation could not wait for them.
     */
    public void hang(LogDir dir) {
        if (hanging.putIfAbsent(dir, new ArrayList<>()) == null) {
            dir.watch().begin();
        }
    }

    /** Lets all directories respond again. */
    public void resume() {
        Map<LogDir, List<Runnable>> ended = new LinkedHashMap<>(hanging);
        hanging.clear();
        ended.forEach((dir, tasks) -> {
            dir.watch().end();
            tasks.forEach(this::execute);
        });
    }

    /** Keeps a task until this directory responds. Returns false if it does not hang. */
    public boolean tryHold(LogDir dir, Runnable task) {
        return hanging.containsKey(dir) && hanging.get(dir).add(task);
    }

    /** The threads of one directory. */
    Executor of(LogDir directory) {
        return byDirectory.computeIfAbsent(directory, dir -> task -> {
            if (!dir.watch().state().isStalled() || !tryHold(dir, new Stalled(task))) {
                execute(task);
            }
        });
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
            runUnnoticed();
            task.run();
        } finally {
            isAwaited = false;
        }
    }

    /**
     * Runs the stalled tasks of the directories that hang again, but count as healthy after a late probe of the earlier hang. A real broker
     * would wait for them until it notices the new hang.
     */
    private void runUnnoticed() {
        hanging.forEach((dir, tasks) -> {
            if (!dir.watch().state().isStalled()) {
                List<Runnable> due =
                        tasks.stream().filter(Stalled.class::isInstance).toList();
                tasks.removeIf(Stalled.class::isInstance);
                due.forEach(Runnable::run);
            }
        });
    }
}
