package io.barnabas.clients.producer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Limits the memory for batches. If there is not enough, callers wait in order until batches are sent. Arrays of the
 * usual size are reused.
 */
final class BufferMemory {
    /**
     * The memory of one batch.
     *
     * @param buffer where its bytes go
     * @param bytes the size of the leased memory
     */
    record Lease(byte[] buffer, int bytes) {}

    private final long total;
    private final int usualBytes;

    @GuardedBy("this")
    private final Deque<byte[]> free = new ArrayDeque<>();

    @GuardedBy("this")
    private final Deque<Object> waiting = new ArrayDeque<>();

    @GuardedBy("this")
    private long available;

    @GuardedBy("this")
    private boolean closed;

    /**
     * @param usualBytes size of most leases
     */
    BufferMemory(long total, int usualBytes) {
        this.total = total;
        this.usualBytes = usualBytes;
        this.available = total;
    }

    /**
     * Reserves the bytes, and waits up to {@code maxBlockMs} for them.
     *
     * @throws IllegalArgumentException when the size exceeds the total memory
     * @throws ApiException if the memory does not become free before the timeout
     * @throws IllegalStateException when the producer is closed meanwhile
     */
    Lease reserve(int bytes, long maxBlockMs) throws InterruptedException {
        if (bytes > total) {
            throw new IllegalArgumentException("Attempt to allocate " + bytes + " bytes, but there is a hard limit of "
                    + total + " on memory allocations.");
        }
        synchronized (this) {
            throwIfClosed();
            if (!waiting.isEmpty() || available < bytes) {
                await(bytes, maxBlockMs);
            }
            available -= bytes;
            byte[] used = bytes == usualBytes ? free.pollFirst() : null;
            trim();
            if (used != null) {
                return new Lease(used, bytes);
            }
        }
        return new Lease(new byte[bytes], bytes);
    }

    @GuardedBy("this")
    private void await(int bytes, long maxBlockMs) throws InterruptedException {
        long deadline = System.nanoTime() + maxBlockMs * 1_000_000;
        Object ticket = new Object();
        waiting.addLast(ticket);
        try {
            while (waiting.peekFirst() != ticket || available < bytes) {
                long leftMs = (deadline - System.nanoTime()) / 1_000_000;
                if (leftMs <= 0) {
                    throw new ApiException(
                            Errors.REQUEST_TIMED_OUT,
                            "Failed to allocate " + bytes + " bytes within the configured max blocking time "
                                    + maxBlockMs + " ms. Total memory: " + total + " bytes. Available memory: "
                                    + available + " bytes. Poolable size: " + usualBytes + " bytes");
                }
                wait(leftMs);
                throwIfClosed();
            }
        } finally {
            waiting.remove(ticket);
            // The remaining memory may be enough for the next waiting thread.
            notifyAll();
        }
    }

    @GuardedBy("this")
    private void throwIfClosed() {
        if (closed) {
            throw new IllegalStateException("Producer closed while allocating memory");
        }
    }

    /**
     * Releases the memory of a batch.
     *
     * @param reusable whether the buffer is no longer read
     */
    synchronized void release(Lease lease, boolean reusable) {
        available += lease.bytes();
        if (reusable && lease.buffer().length == usualBytes) {
            free.addFirst(lease.buffer());
            trim();
        }
        if (!waiting.isEmpty()) {
            notifyAll();
        }
    }

    /** Drops pooled buffers until they fit into the unused memory, because they are not counted as used. */
    @GuardedBy("this")
    private void trim() {
        while (freeBytes() > available) {
            free.pollLast();
        }
    }

    /** Makes all waiting threads fail. */
    synchronized void close() {
        closed = true;
        notifyAll();
    }

    /** Whether a thread waits for memory. Then batches are sent before they are full. */
    synchronized boolean isExhausted() {
        return !waiting.isEmpty();
    }

    synchronized long available() {
        return available;
    }

    /** The size of the cached arrays in bytes. */
    synchronized long freeBytes() {
        return (long) free.size() * usualBytes;
    }
}
