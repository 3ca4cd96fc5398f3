package io.barnabas.simulation.disk;

import io.barnabas.simulation.world.SimExecutor;
import io.barnabas.storage.log.DiskWatch;
import io.barnabas.storage.log.LogDir;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** The threads of a process that wait for its disks. While the disks are slow, each task is late. */
public final class SimDiskThreads implements Executor {
    private final SimExecutor thread;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private final Queue<Runnable> awaiting = new ArrayDeque<>();
    private final Map<LogDir, Executor> byDirectory = new HashMap<>();
    /** The tasks that wait for each directory that hangs. */
    private final Map<LogDir, List<Runnable>> hanging = new LinkedHashMap<>();

    /** Those of them whose threads stop at once. */
    private final Set<LogDir> frozen = new HashSet<>();

    /** Those of them whose threads never stop. */
    private final Set<LogDir> withSlowFsyncs = new HashSet<>();

    /** A task of a directory's threads that waits, because the volume is frozen or the broker had noticed the hang. */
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

    /** @param delayMs the delay of each task from now on; 0 for healthy disks */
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

    /** As {@link #hang}, but appends wait at once, as after fsfreeze. Returns false if the directory hangs already. */
    public boolean tryFreeze(LogDir dir) {
        return tryHang(dir, frozen);
    }

    /** As {@link #hang}, but appends go on, because only fsyncs wait. Returns false if the directory hangs already. */
    public boolean tryDelayFsyncs(LogDir dir) {
        return tryHang(dir, withSlowFsyncs);
    }

    private boolean tryHang(LogDir dir, Set<LogDir> kind) {
        if (hanging.containsKey(dir)) {
            return false;
        }
        hang(dir);
        return kind.add(dir);
    }

    /** Lets all directories respond again. */
    public void resume() {
        List.copyOf(hanging.keySet()).forEach(this::resume);
    }

    /** Lets a directory that hangs respond again. */
    public void resume(LogDir dir) {
        frozen.remove(dir);
        withSlowFsyncs.remove(dir);
        dir.watch().end();
        hanging.remove(dir).forEach(this::execute);
    }

    /** Keeps a task until this directory responds. Returns false if it does not hang. */
    public boolean tryHold(LogDir dir, Runnable task) {
        return hanging.containsKey(dir) && hanging.get(dir).add(task);
    }

    /** The threads of one directory. */
    Executor of(LogDir directory) {
        return byDirectory.computeIfAbsent(directory, dir -> task -> {
            if (!stopsThreads(dir) || !tryHold(dir, new Stalled(task))) {
                execute(task);
            }
        });
    }

    private boolean stopsThreads(LogDir dir) {
        return dir.watch().state().isStalled() ? !withSlowFsyncs.contains(dir) : isFrozen(dir);
    }

    boolean isFrozen(LogDir dir) {
        return frozen.contains(dir);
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

    /**
     * Runs a task that waits for the disk threads. The simulation has only one thread, so their work is done at once. That would thaw a
     * frozen volume, so the task is put off until the broker has noticed the stall and avoids that directory.
     */
    public void runAwaiting(Runnable task) {
        awaiting.add(task);
        if (awaiting.size() == 1) {
            runAwaitingTasks();
        }
    }

    private void runAwaitingTasks() {
        while (!awaiting.isEmpty()) {
            if (!frozen.stream().allMatch(dir -> dir.watch().state().isStalled())) {
                thread.schedule(this::runAwaitingTasks, DiskWatch.TICK_MS, TimeUnit.MILLISECONDS);
                return;
            }
            runAtOnce(awaiting.poll());
        }
    }

    private void runAtOnce(Runnable task) {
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
