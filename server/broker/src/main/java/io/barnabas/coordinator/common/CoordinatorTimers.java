package io.barnabas.coordinator.common;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The timers of a shard for one term. Every heartbeat postpones a timer. This only changes its deadline, and the queue
 * checks it when the former deadline comes. So a timer costs one queue entry per period instead of one per heartbeat.
 */
final class CoordinatorTimers implements CoordinatorTimer {
    /** The deadline that means that no timer is set. */
    static final long NEVER = Long.MAX_VALUE;

    /** The shortest delay, which keeps a timer from firing within the event that sets it. */
    private static final long MIN_DELAY_MS = 1;

    /** The number of cancelled timers that may stay in the queue, in addition to one for each active timer. */
    private static final int FREE_CANCELLED = 64;

    private static final class Timer {
        private final String key;
        private long deadlineMs;
        /** The deadline under which the queue has it; never later than {@link #deadlineMs}. */
        private long queuedMs;
        /** The event to run; null once the timer is cancelled. */
        private @Nullable LongFunction<CoordinatorResult> event;

        private Timer(String key) {
            this.key = key;
        }
    }

    private final LongSupplier elapsedMs;
    private final LongSupplier blockedMs;
    private final Runnable onSooner;
    private final Map<String, Timer> byKey = new HashMap<>();
    private final PriorityQueue<Timer> queue = new PriorityQueue<>(Comparator.comparingLong(timer -> timer.queuedMs));
    private int cancelled;

    /**
     * Creates an empty set of timers.
     *
     * @param elapsedMs monotonic ms
     * @param blockedMs the part of that time which does not count for time-outs
     * @param onSooner called when {@link #nextMs} may have become earlier
     */
    CoordinatorTimers(LongSupplier elapsedMs, LongSupplier blockedMs, Runnable onSooner) {
        this.elapsedMs = elapsedMs;
        this.blockedMs = blockedMs;
        this.onSooner = onSooner;
    }

    @Override
    public void schedule(String key, long delayMs, LongFunction<CoordinatorResult> event) {
        long deadlineMs = elapsedMs.getAsLong() + Math.max(MIN_DELAY_MS, delayMs);
        Timer timer = byKey.get(key);
        if (timer != null && timer.event == null) {
            cancelled--;
        }
        if (timer != null && timer.queuedMs <= deadlineMs) {
            timer.deadlineMs = deadlineMs;
            timer.event = event;
            return;
        }
        if (timer == null) {
            timer = new Timer(key);
            byKey.put(key, timer);
        } else {
            queue.remove(timer);
        }
        timer.deadlineMs = deadlineMs;
        timer.queuedMs = deadlineMs;
        timer.event = event;
        queue.add(timer);
        if (queue.peek() == timer) {
            onSooner.run();
        }
    }

    @Override
    public void scheduleTimeout(String key, long delayMs, LongFunction<CoordinatorResult> event) {
        long blockedBeforeMs = blockedMs.getAsLong();
        schedule(key, delayMs, nowMs -> {
            long lostMs = blockedMs.getAsLong() - blockedBeforeMs;
            if (lostMs == 0) {
                return event.apply(nowMs);
            }
            scheduleTimeout(key, lostMs, event);
            return CoordinatorResult.nothing();
        });
    }

    @Override
    public void cancel(String key) {
        Timer timer = byKey.get(key);
        if (timer != null && timer.event != null) {
            timer.event = null;
            cancelled++;
            maybeSweep();
        }
    }

    /** When to check again, monotonic ms; {@link #NEVER} if no timer is set. It may be too early but never too late. */
    long nextMs() {
        Timer next = queue.peek();
        return next == null ? NEVER : next.queuedMs;
    }

    /** Removes and runs the timers that are due, earliest first. Each may set and cancel timers. */
    void runDue(Consumer<LongFunction<CoordinatorResult>> turn) {
        long now = elapsedMs.getAsLong();
        while (nextMs() <= now) {
            Timer timer = queue.poll();
            if (timer.event == null) {
                byKey.remove(timer.key);
                cancelled--;
            } else if (timer.deadlineMs > now) {
                timer.queuedMs = timer.deadlineMs;
                queue.add(timer);
            } else {
                byKey.remove(timer.key);
                turn.accept(timer.event);
            }
        }
    }

    /** Cancels all timers at the end of the term. */
    void clear() {
        byKey.clear();
        queue.clear();
        cancelled = 0;
    }

    /** The number of entries in the queue, including cancelled ones. */
    int queued() {
        return queue.size();
    }

    private void maybeSweep() {
        if (cancelled > FREE_CANCELLED + queue.size() / 2) {
            queue.removeIf(timer -> timer.event == null);
            byKey.values().removeIf(timer -> timer.event == null);
            cancelled = 0;
        }
    }
}
