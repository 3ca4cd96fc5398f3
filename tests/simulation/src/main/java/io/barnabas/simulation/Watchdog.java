package io.barnabas.simulation;

import io.barnabas.simulation.invariant.InvariantViolation;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/** Ends a run whose only thread is stuck in one event, as when it waits for the work of another simulated thread. */
final class Watchdog {
    private Watchdog() {}

    /**
     * Runs the work on a thread of its own, and passes on what it throws. A stuck thread is abandoned.
     *
     * @param progress changes with each event
     * @throws InvariantViolation with the stack of the thread, if it makes no progress for {@code limitMs} of real time
     */
    static void run(Runnable work, LongSupplier progress, long limitMs) {
        FutureTask<Void> task = new FutureTask<>(work, null);
        Thread thread = new Thread(task, "simulation");
        thread.setDaemon(true);
        thread.start();
        long seen;
        do {
            seen = progress.getAsLong();
            if (await(task, limitMs)) {
                return;
            }
        } while (seen != progress.getAsLong());
        InvariantViolation stuck = new InvariantViolation("EventsEnd", "one event has run for " + limitMs + " ms");
        stuck.setStackTrace(thread.getStackTrace());
        throw stuck;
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
