package io.barnabas.common;

import io.barnabas.common.concurrent.ThreadRules;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Delayed;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** An event loop or scheduler that runs when the test says so, with a clock of its own. Any thread may add tasks. */
public final class ManualLoop extends AbstractExecutorService implements ScheduledExecutorService, ThreadRules.Serial {
    /** The periodic tasks. Only the test runs them. */
    public final List<Runnable> periodic = new CopyOnWriteArrayList<>();

    /** The tasks and timers that wait, in the order of their arrival. */
    private final List<Runnable> tasks = new ArrayList<>();

    private volatile long nowMs;
    private volatile boolean isStrict;
    private volatile boolean running;

    /** From now on, only the tasks of {@link #run} count as on this loop. Until then, the test itself does. */
    public void beStrict() {
        isStrict = true;
    }

    @Override
    public boolean isCurrent() {
        return running || !isStrict;
    }

    /** Runs the tasks without a delay, and those that they add. */
    public void run() {
        Runnable task;
        while ((task = takeNext()) != null) {
            running = true;
            task.run();
            running = false;
        }
    }

    /** Lets time pass, and runs everything that is due then. */
    public void advance(long ms) {
        takeDueAfter(ms).forEach(Timed::run);
        run();
    }

    /** Runs the tasks that wait now, whatever their delay. The tasks that they add keep waiting. */
    public void runAll() {
        // A future would hide the exception of its task.
        takeAll().forEach(task -> (task instanceof Timed timer ? timer.task : task).run());
    }

    /** The number of tasks that wait, with or without a delay. */
    public synchronized int waiting() {
        return tasks.size();
    }

    /** The number of tasks that wait with a delay. */
    public synchronized int armed() {
        return (int) timers().count();
    }

    private synchronized Runnable takeNext() {
        for (int i = 0; i < tasks.size(); i++) {
            if (!(tasks.get(i) instanceof Timed)) {
                return tasks.remove(i);
            }
        }
        return null;
    }

    private synchronized List<Timed> takeDueAfter(long ms) {
        nowMs += ms;
        List<Timed> due =
                timers().filter(timer -> timer.dueMs <= nowMs).sorted().toList();
        tasks.removeAll(due);
        return due;
    }

    private synchronized List<Runnable> takeAll() {
        List<Runnable> all = List.copyOf(tasks);
        tasks.clear();
        return all;
    }

    private Stream<Timed> timers() {
        return tasks.stream().filter(Timed.class::isInstance).map(Timed.class::cast);
    }

    @Override
    public synchronized void execute(Runnable task) {
        tasks.add(task);
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        Timed timer = new Timed(task, nowMs + unit.toMillis(delay));
        execute(timer);
        return timer;
    }

    private final class Timed extends FutureTask<Void> implements ScheduledFuture<Void> {
        private final Runnable task;
        private final long dueMs;

        Timed(Runnable task, long dueMs) {
            super(task, null);
            this.task = task;
            this.dueMs = dueMs;
        }

        @Override
        public boolean cancel(boolean interrupt) {
            synchronized (ManualLoop.this) {
                tasks.remove(this);
            }
            return super.cancel(interrupt);
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(dueMs - nowMs, TimeUnit.MILLISECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(getDelay(TimeUnit.MILLISECONDS), other.getDelay(TimeUnit.MILLISECONDS));
        }
    }

    @Override
    public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
        throw new UnsupportedOperationException();
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long delay, long period, TimeUnit unit) {
        throw new UnsupportedOperationException();
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long delay, long period, TimeUnit unit) {
        periodic.add(task);
        return new Timed(task, Long.MAX_VALUE);
    }

    @Override
    public void shutdown() {}

    @Override
    public List<Runnable> shutdownNow() {
        return List.of();
    }

    @Override
    public boolean isShutdown() {
        return false;
    }

    @Override
    public boolean isTerminated() {
        return false;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return true;
    }
}
