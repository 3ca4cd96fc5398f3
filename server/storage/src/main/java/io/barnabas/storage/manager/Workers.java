package io.barnabas.storage.manager;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/**
 * A thread pool for one batch of jobs.
 *
 * @param name what the threads are called
 */
record Workers(LogEnvironment.Pools pools, String name) {
    /** Runs all jobs, {@code threads} at a time; throws what the first one to fail threw. */
    void run(int threads, List<Callable<Void>> jobs) throws IOException {
        if (jobs.isEmpty()) {
            return;
        }
        ExecutorService pool = pools.create(name, Math.max(1, Math.min(threads, jobs.size())));
        try {
            for (Future<Void> job : pool.invokeAll(jobs)) {
                job.get();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted: " + name, e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException io
                    ? io
                    : new IOException(
                            "A thread of " + name + " failed: "
                                    + requireNonNull(e.getCause()).getMessage(),
                            e.getCause());
        } finally {
            pool.shutdownNow();
        }
    }
}
