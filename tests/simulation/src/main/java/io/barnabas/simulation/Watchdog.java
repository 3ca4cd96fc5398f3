package io.barnabas.simulation;

import io.barnabas.simulation.invariant.InvariantViolation;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/**
 * Ends a run that would never end. Its only thread may be stuck in one event, as when it waits for the work of another simulated
 * thread. Or events may cause each other while the simulated time stands still.
 */
final class Watchdog {
    private Watchdog() {}

    /**
     * Runs the work on a thread of its own, and passes on what it throws. A stuck thread is abandoned.
     *
     * @param progress changes with each event
     * @throws InvariantViolation with the stack of the thread, if it makes no progress for {@code eventLimitMs} of real time, or has
     *     not ended after {@code runLimitMs}
     */
    static void run(Runnable work, LongSupplier progress, long eventLimitMs, long runLimitMs) {
        FutureTask<Void> task = new FutureTask<>(work, null);
        Thread thread = new Thread(task, "simulation");
        thread.setDaemon(true);
        thread.start();
        for (long waitedMs = 0; waitedMs < runLimitMs; waitedMs += eventLimitMs) {
            long seen = progress.getAsLong();
            if (await(task, eventLimitMs)) {
                return;
            }
            if (seen == progress.getAsLong()) {
                throw violation("EventsEnd", "one event has run for " + eventLimitMs + " ms", thread);
            }
        }
        InvariantViolation endless = violation("RunsEnd", "the run has not ended after " + runLimitMs + " ms", thread);
        // The next event ends the thread. Until then it changes the events that the report shows.
        thread.interrupt();
        try {
            await(task, eventLimitMs);
        } catch (RuntimeException expected) {
            endless.addSuppressed(expected);
        }
        throw endless;
    }

    private static InvariantViolation violation(String invariant, String message, Thread thread) {
        InvariantViolation violation = new InvariantViolation(invariant, message);
        violation.setStackTrace(thread.getStackTrace());
        return violation;
    }

    private static boolean await(FutureTask<Void> task, long limitMs) {
        try {
            task.get(limitMs, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) e.getCause();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
