package io.barnabas.server.network.memory;

import java.util.concurrent.atomic.AtomicLong;

/** The heap that small requests take without a lock, and whatever their users hold. Beyond it they count like large ones. Thread-safe. */
public final class SmallRequestHeap {
    /** The most heap that a small request takes: about 60 partitions. */
    public static final int MAX_REQUEST_BYTES = 32 * 1024;

    private final AtomicLong freeBytes;

    SmallRequestHeap(long capacity) {
        freeBytes = new AtomicLong(capacity);
    }

    public boolean tryTake(long bytes) {
        if (bytes > MAX_REQUEST_BYTES) {
            return false;
        }
        if (freeBytes.addAndGet(-bytes) < 0) {
            release(bytes);
            return false;
        }
        return true;
    }

    public void release(long bytes) {
        freeBytes.addAndGet(bytes);
    }
}
