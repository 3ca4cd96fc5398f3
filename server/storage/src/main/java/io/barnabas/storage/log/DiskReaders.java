package io.barnabas.storage.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.storage.file.PageCache;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The threads of one log directory that prepare reads for its consumers or for its followers, and the limits that its logs share. Writes
 * have {@link DiskThreads}, and so never wait in this queue. Thread-safe.
 *
 * <p>Each log may always have one read in the queue, and further ones while the directory is not {@link #isBusy busy}.
 */
final class DiskReaders {
    static final int THREADS = 8;

    /** The unfinished bytes from which a directory is busy. */
    static final long BUSY_BYTES = 64L << 20;

    /** The limit for the memory of prepared reads. Their records are not in it, but in the page cache. */
    static final long MAX_HEAP_BYTES = 16L << 20;

    private final ExecutorService threads;
    private final AtomicLong unfinishedBytes = new AtomicLong();
    /** The prepared reads, oldest first. */
    @GuardedBy("this")
    private final Queue<Kept> kept = new ArrayDeque<>();

    @GuardedBy("this")
    private long heapBytes;

    private record Kept(long readyNs, int heapBytes, Runnable drop) {}

    DiskReaders(ExecutorService threads) {
        this.threads = threads;
    }

    boolean isBusy() {
        return unfinishedBytes.get() >= BUSY_BYTES;
    }

    /** Runs a task that reads about this many bytes. Returns false if the broker is stopping. */
    boolean execute(int bytes, Runnable read) {
        unfinishedBytes.addAndGet(bytes);
        return Loop.tryExecute(threads, () -> {
            try {
                read.run();
            } finally {
                unfinishedBytes.addAndGet(-bytes);
            }
        });
    }

    /**
     * Accounts for the memory of a prepared read, and drops older ones that have expired or exceed the limit.
     *
     * @param drop makes its log forget it
     */
    synchronized void keep(long nowNs, int bytes, Runnable drop) {
        heapBytes += bytes;
        while (!kept.isEmpty()
                && (heapBytes > MAX_HEAP_BYTES
                        || !PageCache.stillHas(kept.peek().readyNs(), nowNs))) {
            Kept oldest = kept.remove();
            heapBytes -= oldest.heapBytes();
            oldest.drop().run();
        }
        kept.add(new Kept(nowNs, bytes, drop));
    }

    /** Refuses new reads. It does not wait for the running ones, because they change nothing. */
    void stop() {
        threads.shutdown();
    }
}
