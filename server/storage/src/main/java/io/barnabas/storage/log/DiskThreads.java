package io.barnabas.storage.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.concurrent.DaemonThreads;
import io.barnabas.common.concurrent.MeasuredPool;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads of one log directory, for the work on partitions that must not block an event loop. They exist only while
 * they are needed. A write to the page cache is normally so short that a hand-over would cost more, so this class also
 * tracks whether the directory's writes are slow.
 *
 * <p>The queue holds at most two tasks per partition: its events, and a search for a repeated batch.
 */
final class DiskThreads implements Executor {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogManager");

    /** The most threads of one directory, which is the default of Apache Kafka's num.io.threads. */
    private static final int THREADS = 8;

    /** The time that a write may take for each byte before it counts as waiting: 20 MB/s. */
    private static final long NS_PER_BYTE = 50;

    /** The wait from which one write makes the directory slow. */
    private static final long LONG_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /**
     * The wait from which several writes in a row make the directory slow. One is not enough, because a thread also waits when it loses its
     * processor.
     */
    private static final long SHORT_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final int SHORT_WAITS = 3;
    private static final long QUIET_S = 60;
    private static final long STOP_LIMIT_S = 10;

    private final Path directory;
    private final MeasuredPool threads;
    private volatile int waitsInARow;
    private volatile boolean slow;

    @GuardedBy("this")
    private long lastSlowNs;

    DiskThreads(Path directory) {
        this.directory = directory;
        this.threads = DaemonThreads.pool("log-writer-" + directory, THREADS, Integer.MAX_VALUE, QUIET_S);
    }

    @Override
    public void execute(Runnable task) {
        threads.execute(task);
    }

    /** See {@link MeasuredPool#busyNs}. */
    long busyNs() {
        return threads.busyNs();
    }

    /** Whether a write was slow within the minute before the last write. */
    boolean isSlow() {
        return slow;
    }

    /** Reports a write without its fsync. Takes no lock while the directory is healthy. */
    void onWrite(int bytes, long beginNs, long endNs) {
        long waitNs = endNs - beginNs - bytes * NS_PER_BYTE;
        if (waitNs >= SHORT_WAIT_NS || waitsInARow > 0 || slow) {
            judge(waitNs, endNs);
        }
    }

    private synchronized void judge(long waitNs, long nowNs) {
        waitsInARow = waitNs < SHORT_WAIT_NS ? 0 : Math.min(SHORT_WAITS, waitsInARow + 1);
        if (waitNs >= LONG_WAIT_NS || waitsInARow == SHORT_WAITS) {
            lastSlowNs = nowNs;
            if (!slow) {
                slow = true;
                LOG.info(
                        "Log directory {} is slow: a write waited for {} ms. Its writes move to threads of their own",
                        directory,
                        TimeUnit.NANOSECONDS.toMillis(waitNs));
            }
        } else if (slow && nowNs - lastSlowNs >= TimeUnit.SECONDS.toNanos(QUIET_S)) {
            slow = false;
            LOG.info("Log directory {} has had no slow write for {} s", directory, QUIET_S);
        }
    }

    /** Refuses new tasks, and waits for the accepted ones. */
    void stop() {
        threads.shutdown();
        try {
            if (!threads.awaitTermination(STOP_LIMIT_S, TimeUnit.SECONDS)) {
                LOG.warn("Writes to {} did not finish within {} s. Continuing the shutdown", directory, STOP_LIMIT_S);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
