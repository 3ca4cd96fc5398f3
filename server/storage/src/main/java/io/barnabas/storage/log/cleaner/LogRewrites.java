package io.barnabas.storage.log.cleaner;

import io.barnabas.common.Time;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.storage.manager.LogManager;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The thread on which a broker rewrites its logs, and loads those that were postponed. Encryption and erasure share it.
 *
 * @param thread one thread, which waits for the disk, the throttle and the master key. Its owner shuts it down
 */
public record LogRewrites(LogManager logs, SegmentRewriter rewriter, ScheduledExecutorService thread, Time time) {
    private static final long RETRY_MS = 5_000;

    /** Starts to retry the postponed logs. Call once, when the logs are loaded. */
    public void start() {
        var unused = thread.scheduleWithFixedDelay(
                () -> runAlone(logs.loading()::retryPostponed), RETRY_MS, RETRY_MS, TimeUnit.MILLISECONDS);
    }

    /**
     * Queues work, which may interrupt that on a larger log. When the broker stops, the work is left to its next start.
     *
     * @param bytes the size of its log; 0 for work that is short
     */
    public void execute(long bytes, Runnable task) {
        rewriter.queue().add(bytes, task);
        Loop.tryExecute(thread, rewriter.queue()::runOldest);
    }

    /** Sets work that runs before each read of a rewrite on that thread. It must be short, and must not wait for the log manager. */
    public void setUrgentWork(Runnable work) {
        rewriter.queue().setUrgentWork(work);
    }

    /** Runs work that may hold locks which other tasks need, so that only the urgent work interrupts it. Call it on that thread. */
    public void runAlone(Runnable work) {
        rewriter.queue().run(work, false);
    }
}
