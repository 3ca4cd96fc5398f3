package io.barnabas.simulation.world;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.PriorityQueue;
import java.util.Random;

/**
 * All future events in the order of their times. The seed decides the order of events with the same time. It computes a
 * hash over everything that happens and keeps the latest events for error reports.
 */
public final class EventQueue {
    private static final int SHOWN = Integer.getInteger("simulation.shown", 400);
    private static final long PRIME = 0x100000001b3L;
    private static final long OFFSET_BASIS = 0xcbf29ce484222325L;

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final Deque<String> recent = new ArrayDeque<>();
    private final Random random;
    private final SimTime cleanerTime = new SimTime(this, 0, 0);
    private long nowNs;
    private long created;
    private long happened;
    private long hash = OFFSET_BASIS;
    private RuntimeException failure;
    private Event running;

    /** A scheduled action. It runs unless it is cancelled or its process ends first. */
    public static final class Event implements Comparable<Event> {
        private final SimProcess process;
        private final String what;
        private final Runnable work;
        private final int tie;
        private final long number;
        private long atNs;
        private boolean cancelled;
        private boolean done;

        private Event(SimProcess process, String what, Runnable work, int tie, long number) {
            this.process = process;
            this.what = what;
            this.work = work;
            this.tie = tie;
            this.number = number;
        }

        /** Cancels the event. Returns false if it has already run or was already cancelled. */
        public boolean cancel() {
            boolean changed = !cancelled && !done;
            cancelled = true;
            return changed;
        }

        public boolean isCancelled() {
            return cancelled && !done;
        }

        public boolean isDone() {
            return done;
        }

        public long atNs() {
            return atNs;
        }

        @Override
        public int compareTo(Event other) {
            int byTime = Long.compare(atNs, other.atNs);
            int byTie = byTime != 0 ? byTime : Integer.compare(tie, other.tie);
            return byTie != 0 ? byTie : Long.compare(number, other.number);
        }
    }

    public EventQueue(Random random) {
        this.random = random;
    }

    public Random random() {
        return random;
    }

    /** Simulated time since the world began, nanoseconds. */
    public long nowNs() {
        return nowNs;
    }

    public long nowMs() {
        return nowNs / 1_000_000;
    }

    /** The clock of all log cleaners, and of the rule about tombstones. It can jump without affecting any time-out. */
    public SimTime cleanerTime() {
        return cleanerTime;
    }

    /** How many events have happened. */
    public long happened() {
        return happened;
    }

    /** A hash that is identical for two runs with the same events in the same order. */
    public long traceHash() {
        return hash;
    }

    /** Schedules an event at a time, or now if that time has passed. {@code process} is null for an event of no process. */
    public Event at(SimProcess process, long timeNs, String what, Runnable work) {
        Event event = new Event(process, what, work, random.nextInt(), created++);
        event.atNs = Math.max(nowNs, timeNs);
        events.add(event);
        return event;
    }

    public Event after(SimProcess process, long delayNs, String what, Runnable work) {
        return at(process, nowNs + Math.max(0, delayNs), what, work);
    }

    /** Schedules an event that belongs to no process, after a delay. */
    public Event afterMs(long delayMs, String what, Runnable work) {
        return after(null, delayMs * 1_000_000, what, work);
    }

    void again(Event event) {
        // The increasing number keeps the frozen events in their order.
        Event next = new Event(event.process, event.what, () -> runFrozen(event), 0, created++);
        next.atNs = nowNs;
        events.add(next);
    }

    private static void runFrozen(Event event) {
        if (!event.cancelled) {
            event.done = true;
            event.work.run();
        }
    }

    /**
     * Runs the next event.
     *
     * @return its process, null if it has none, or {@link #NOTHING} if the event did not run
     */
    public SimProcess step() {
        if (Thread.currentThread().isInterrupted()) {
            throw new IllegalStateException("interrupted");
        }
        Event event = events.poll();
        if (event == null) {
            throw new IllegalStateException("nothing will ever happen again");
        }
        nowNs = Math.max(nowNs, event.atNs);
        if (event.cancelled || event.process != null && !event.process.isAlive()) {
            return NOTHING;
        }
        if (event.process != null && event.process.isPaused()) {
            event.process.freeze(event);
            return NOTHING;
        }
        happened++;
        event.done = true;
        mix(event.atNs);
        mix(event.what.hashCode());
        mix(event.process == null ? 0 : event.process.node() + 1);
        running = event;
        event.work.run();
        running = null;
        if (failure != null) {
            RuntimeException thrown = failure;
            failure = null;
            throw thrown;
        }
        return event.process;
    }

    /** The name of the running event, which is mostly that of a thread. Null unless it is an event of this process. */
    public String runningIn(SimProcess process) {
        return running != null && process != null && running.process == process ? running.what : null;
    }

    /** The result of {@link #step} for an event that did not run. */
    public static final SimProcess NOTHING = new SimProcess("nothing", -1);

    /**
     * Fails the run after the current event. Throwing directly is not enough, because production code may catch the exception.
     */
    public void fail(RuntimeException thrown) {
        if (failure == null) {
            failure = thrown;
        }
    }

    /** Adds a line to the trace and to the recent events. */
    public void note(String line) {
        mix(line.hashCode());
        recent.add(String.format("%10.3f s  %s", nowNs / 1e9, line));
        if (recent.size() > SHOWN) {
            recent.poll();
        }
    }

    /** The last events. */
    public String recent() {
        return String.join("\n", recent);
    }

    private void mix(long value) {
        hash = (hash ^ value) * PRIME;
        hash ^= hash >>> 29;
    }
}
