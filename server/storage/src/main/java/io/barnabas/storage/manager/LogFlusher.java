package io.barnabas.storage.manager;

import io.barnabas.common.Failures;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.UnifiedLog;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the amount of data that a recovery must read. When a log directory has too many unflushed bytes, the logs with
 * the most of them are flushed until half the limit is left. The operating system has usually written these bytes
 * already, so the flush mainly moves the recovery points.
 *
 * <p>Each directory has a flusher. A flush waits for the disk, so it runs on its own thread, which exists only while there is work.
 */
final class LogFlusher {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogManager");

    /** A snapshot of the value, because logs grow while they are sorted. */
    private record Unflushed(UnifiedLog log, long bytes) {}

    private final long maxUnflushedBytes;
    private final ExecutorService thread;
    private volatile boolean busy;
    private volatile boolean stopped;

    /**
     * Creates a flusher with this limit.
     *
     * @param maxUnflushedBytes the limit for one log directory
     */
    LogFlusher(LogDir dir, long maxUnflushedBytes, LogEnvironment.Pools pools) {
        this.thread = pools.create("log-flusher-" + dir, 1);
        this.maxUnflushedBytes = maxUnflushedBytes;
    }

    /**
     * Flushes logs on its own thread if necessary. Does nothing while the previous flush is running.
     *
     * @param then run when it is done
     */
    synchronized void start(Collection<UnifiedLog> logs, Runnable then) {
        if (stopped || busy || unflushed(logs) <= maxUnflushedBytes) {
            return;
        }
        busy = true;
        thread.execute(() -> {
            try {
                flush(logs);
                if (!stopped) {
                    then.run();
                }
            } finally {
                busy = false;
            }
        });
    }

    private void flush(Collection<UnifiedLog> logs) {
        long left = unflushed(logs);
        if (left <= maxUnflushedBytes) {
            return;
        }
        List<Unflushed> most = new ArrayList<>();
        logs.forEach(log -> most.add(new Unflushed(log, log.flusher().unflushedBytes())));
        most.sort(Comparator.comparingLong(Unflushed::bytes).reversed());
        for (Unflushed next : most) {
            if (stopped || left <= maxUnflushedBytes / 2) {
                return;
            }
            try {
                next.log().flusher().flushWithProducers();
            } catch (RuntimeException | Error e) {
                LOG.error("Could not flush {}", next.log(), Failures.triage(e));
            }
            left -= next.bytes();
        }
    }

    /** Starts nothing more, and returns when the running work is done. */
    void stop() {
        synchronized (this) {
            stopped = true;
        }
        LogEnvironment.finish(thread);
    }

    private static long unflushed(Collection<UnifiedLog> logs) {
        long bytes = 0;
        for (UnifiedLog log : logs) {
            bytes += log.flusher().unflushedBytes();
        }
        return bytes;
    }
}
