package io.barnabas.server.network.memory;

import io.barnabas.server.security.KafkaPrincipal;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory that one connection holds of one {@link RequestMemory}. It is reserved on the connection's thread and
 * released on any thread.
 */
public final class MemoryLease {
    /** What the lease waits for; guarded by the queue it waits in. */
    long wantedBytes;

    final KafkaPrincipal user;
    /** Equal for the leases that share a turn while they wait: those of a user, or of the anonymous clients of one address. */
    final Object turn;

    private final RequestMemory memory;
    private final Runnable wakeUp;
    private final AtomicLong held = new AtomicLong();
    private volatile long grantedBytes;
    private boolean isRefused;

    /**
     * An empty lease.
     *
     * @param wakeUp called, on any thread, when memory that was refused has been granted
     */
    MemoryLease(RequestMemory memory, KafkaPrincipal user, Object turn, Runnable wakeUp) {
        this.turn = turn;
        this.user = user;
        this.memory = memory;
        this.wakeUp = wakeUp;
    }

    /**
     * Reserves memory. If it is refused, request the same amount again after the wake-up. Asking earlier changes nothing: a connection is
     * also woken for the heap of an earlier request.
     */
    boolean reserve(int bytes) {
        long granted = grantedBytes;
        if (granted > 0) {
            // These bytes were granted during the wait, and are already counted as held.
            grantedBytes = 0;
            isRefused = false;
        } else if (!isRefused) {
            held.addAndGet(bytes);
            isRefused = !memory.reserve(this, bytes);
            if (isRefused) {
                held.addAndGet(-bytes);
            }
        }
        return !isRefused;
    }

    public void release(int bytes) {
        if (bytes > 0) {
            held.addAndGet(-bytes);
            memory.release(this, bytes);
        }
    }

    /** Counts bytes that are held already. */
    public void add(int bytes) {
        held.addAndGet(bytes);
        memory.add(bytes);
    }

    /** Whether it holds a part of a pool that is more than half full. */
    boolean holdsScarceBytes() {
        return held.get() > 0 && memory.isScarce();
    }

    long heldBytes() {
        return held.get();
    }

    /** Cancels any wait for memory when the connection is closed. */
    void close() {
        memory.cancel(this);
        long granted = grantedBytes;
        grantedBytes = 0;
        release((int) granted);
    }

    /** Takes the bytes that the lease has waited for, and wakes its connection. */
    void onGranted() {
        assert memory.holdsLock();
        held.addAndGet(wantedBytes);
        grantedBytes = wantedBytes;
        wakeUp.run();
    }
}
