package io.barnabas.storage.log.cleaner;

import io.barnabas.common.Time;
import io.barnabas.storage.log.LogManager;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;

/**
 * What encryption and erasure share on one broker.
 *
 * @param thread one thread, which waits for the disk, the throttle and the master key. Its owner shuts it down
 */
public record LogRewrites(LogManager logs, SegmentRewriter rewriter, ScheduledExecutorService thread, Time time) {
    /** Does nothing when the broker stops. */
    public void execute(Runnable task) {
        try {
            thread.execute(task);
        } catch (RejectedExecutionException e) {
            // The next start finds the work again.
        }
    }
}
