package io.barnabas.server.replica.hosted;

import io.barnabas.common.Failures;
import io.barnabas.common.concurrent.SharedThread;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.storage.log.PartitionLog;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a partition's events one at a time, in the order of their arrival. If the partition is idle, the calling thread runs the
 * event. Otherwise the thread that is already running its events does. No thread waits for another. An uncontended event costs
 * two atomic operations and no allocation.
 *
 * <p>A thread runs the events of others for 20 ms at most. Then an executor continues, and the thread
 * returns to its own work: a network thread has connections that wait for it.
 *
 * <p>While the partition's appends may block, all its events run on the threads of its log directory. So do the events
 * that a {@link SharedThread} would run.
 */
public final class PartitionOwner {
    /** The maximum number of waiting events. Each holds at most one request, whose memory has a separate limit. */
    public static final int MAX_WAITING_EVENTS = 10_000;

    /** How long a thread runs waiting events before the executor continues. A lower limit costs throughput. */
    static final long MAX_TURN_NS = 20_000_000;

    private static final boolean ASSERTS = PartitionOwner.class.desiredAssertionStatus();

    private static final Logger LOG = LoggerFactory.getLogger(PartitionOwner.class);

    /** The number of accepted and unfinished events. The thread that raises it from 0 works until it is 0 again. */
    private final AtomicInteger pending = new AtomicInteger();

    /** The thread in an event. Only set with assertions. Not volatile, because a thread only compares it with itself. */
    private @Nullable Thread running;

    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
    private final Executor successor;
    private final LongSupplier clockNs;
    private final Supplier<PartitionLog> log;

    private record Blocking(Runnable event) implements Runnable {
        @Override
        public void run() {
            event.run();
        }
    }

    /**
     * @param successor continues when many events wait; it may run them on the calling thread
     * @param clockNs monotonic time in nanoseconds
     * @param log the partition's current log, null before its first role
     */
    public PartitionOwner(Executor successor, LongSupplier clockNs, Supplier<PartitionLog> log) {
        this.log = log;
        this.successor = successor;
        this.clockNs = clockNs;
    }

    /** Whether the caller runs in an event of this owner. Only for assertions: without them it is always true. */
    public boolean isCurrent() {
        return !ASSERTS || running == Thread.currentThread();
    }

    /** Monotonic time. */
    public long nanoseconds() {
        return clockNs.getAsLong();
    }

    /**
     * Runs the event now, or behind those already accepted.
     *
     * @return false when too many wait; the event is dropped then and never runs
     */
    public boolean execute(Runnable event) {
        if (pending.get() > MAX_WAITING_EVENTS) {
            return false;
        }
        executeAlways(event);
        return true;
    }

    /** As {@link #execute}, but without the limit: for changes of role, which are few and must not be lost. */
    public void executeAlways(Runnable event) {
        if (!pending.compareAndSet(0, 1)) {
            // Added to the queue before it is counted, so that the working thread always finds the counted events.
            waiting.add(event);
            if (pending.getAndIncrement() == 0) {
                runWaiting(null);
            }
        } else if (!waiting.isEmpty() || diskThreadsFor(event) != null) {
            // The queue can hold an event although the count was 0, because another event that was not counted yet has
            // run in its place. The waiting event may come from this caller, so it must not be overtaken.
            waiting.add(event);
            runWaiting(null);
        } else {
            run(event);
            if (pending.decrementAndGet() > 0) {
                runWaiting(null);
            }
        }
    }

    /** As {@link #executeAlways}, for an event that waits for the disk even if the disk is healthy. */
    void executeOnDiskThread(Runnable event) {
        executeAlways(new Blocking(event));
    }

    /** Returns the threads that must run the event, or null if any thread may. */
    private @Nullable Executor diskThreadsFor(Runnable event) {
        PartitionLog current = log.get();
        return current != null && (event instanceof Blocking || current.appendsMayBlock() || SharedThread.isCurrent())
                ? current.diskThreads()
                : null;
    }

    /**
     * Runs the waiting events, of which at least one is counted. That one stays counted during a hand-over, so that no other
     * thread starts to work.
     *
     * @param ownThreads the disk threads that the calling thread belongs to, or null
     */
    private void runWaiting(@Nullable Executor ownThreads) {
        long startNs = clockNs.getAsLong();
        boolean isTurnOver = false;
        while (true) {
            Executor diskThreads = diskThreadsFor(waiting.element());
            if (!isTurnOver && (diskThreads == null || diskThreads == ownThreads)) {
                run(waiting.remove());
            } else if (isHandedOn(diskThreads)) {
                return;
            } else {
                // The broker stops, and no other thread is left to run the event.
                ThreadRules.runBlocking(() -> run(waiting.remove()));
            }
            if (pending.decrementAndGet() == 0) {
                return;
            }
            isTurnOver = clockNs.getAsLong() - startNs > MAX_TURN_NS;
        }
    }

    private boolean isHandedOn(@Nullable Executor diskThreads) {
        try {
            (diskThreads == null ? successor : diskThreads).execute(() -> runWaiting(diskThreads));
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    /** Runs the event and waits for it. For role changes, which are rare and answered together. */
    public void executeAndWait(Runnable event) {
        assert ThreadRules.mayBlock() && !isCurrent();
        CountDownLatch done = new CountDownLatch(1);
        executeAlways(() -> {
            try {
                event.run();
            } finally {
                done.countDown();
            }
        });
        awaitUninterruptibly(done);
    }

    private static void awaitUninterruptibly(CountDownLatch done) {
        boolean interrupted = false;
        while (true) {
            try {
                done.await();
                break;
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs one event, and logs its failure. Events handle their own failures. A failure here is a bug, and must not stop the partition. */
    private void run(Runnable event) {
        if (ASSERTS) {
            running = Thread.currentThread();
        }
        try {
            event.run();
        } catch (RuntimeException | Error e) {
            LOG.error(
                    "Unexpected error in a partition's event {}",
                    event.getClass().getName(),
                    Failures.triage(e));
        } finally {
            if (ASSERTS) {
                running = null;
            }
        }
    }
}
