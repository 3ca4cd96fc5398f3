package io.barnabas.server.replica;

import io.barnabas.common.record.compression.UnpackBudget;

/** The budget of one Produce request on the network thread, and its place in the {@link UnpackingQueue}. Thread-safe. */
public final class RequestUnpacking {
    // The budget grows with the request, so that many small requests cannot multiply it. Few real records shrink 32
    // times.
    private static final int BASE_BYTES = 256 * 1024;
    private static final int MAX_RATIO = 32;
    private static final int MAX_BYTES = 32 * 1024 * 1024;

    /**
     * The largest request whose bytes count against its user in the queue. Larger requests have their own half of the request memory, so
     * they cannot delay usual ones.
     */
    private static final int MAX_USUAL_BYTES = 1024 * 1024 + 64 * 1024;

    /** The estimated heap for the objects of a request. */
    private static final int OVERHEAD_BYTES = 1024;

    private final UnpackingQueue queue;
    private final Object user;
    private final int heldBytes;
    private final UnpackBudget budget;
    private int waitingAppends;

    /** @param user equal for all requests of a connection */
    public RequestUnpacking(UnpackingQueue queue, Object user, int requestBytes) {
        this.queue = queue;
        this.user = user;
        this.heldBytes = OVERHEAD_BYTES + (requestBytes <= MAX_USUAL_BYTES ? requestBytes : 0);
        this.budget = new UnpackBudget(Math.min(BASE_BYTES + (long) MAX_RATIO * requestBytes, MAX_BYTES));
    }

    UnpackBudget budget() {
        return budget;
    }

    /** Queues the task of one append, and returns whether the user has room for it. Call {@link #onDone} after it. */
    boolean submit(Runnable task) {
        synchronized (this) {
            // A single append keeps all bytes of its request.
            if (waitingAppends == 0 && !queue.hold(user, heldBytes)) {
                return false;
            }
            waitingAppends++;
        }
        queue.execute(user, task);
        return true;
    }

    synchronized void onDone() {
        waitingAppends--;
        if (waitingAppends == 0) {
            queue.release(user, heldBytes);
        }
    }
}
