package io.barnabas.server.replica.hosted;

import io.barnabas.common.record.compression.UnpackBudget;
import java.util.function.BooleanSupplier;

/** The budget of one Produce request on the network thread, and its place in the {@link UnpackingQueue}. Thread-safe. */
public final class RequestUnpacking {
    // The budget grows with the request, so that many small requests cannot multiply it. Few real records shrink 32
    // times.
    private static final int BASE_BYTES = 256 * 1024;
    private static final int MAX_RATIO = 32;
    private static final int MAX_BYTES = 32 * 1024 * 1024;

    private final UnpackingQueue queue;
    private final Object user;
    private final BooleanSupplier tryWait;
    private final UnpackBudget budget;

    /**
     * @param user equal for all requests of a connection
     * @param tryWait prepares the request for the wait, and returns whether there is memory for it
     */
    public RequestUnpacking(UnpackingQueue queue, Object user, int requestBytes, BooleanSupplier tryWait) {
        this.queue = queue;
        this.user = user;
        this.tryWait = tryWait;
        this.budget = new UnpackBudget(Math.min(BASE_BYTES + (long) MAX_RATIO * requestBytes, MAX_BYTES));
    }

    UnpackBudget budget() {
        return budget;
    }

    /** Queues the task of one append, and returns whether the user has room for it. */
    boolean submit(Runnable task) {
        if (!tryWait.getAsBoolean()) {
            return false;
        }
        queue.execute(user, task);
        return true;
    }
}
