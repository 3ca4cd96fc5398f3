package io.barnabas.server.replica.append;

import io.barnabas.common.Time;
import io.barnabas.common.record.compression.DecompressionBudget;
import java.util.function.BooleanSupplier;

/**
 * The bytes that one Produce request may decompress on a network thread or in the {@link ValidationPool}, and its place in the {@link
 * DecompressionQueue} for the batches beyond this budget. Thread-safe.
 */
public final class RequestDecompression {
    // The budget grows with the request, so that many small requests cannot multiply it. Few real records shrink 32
    // times.
    private static final int BASE_BYTES = 256 * 1024;
    private static final int MAX_RATIO = 32;
    private static final int MAX_BYTES = 32 * 1024 * 1024;

    private final DecompressionQueue queue;
    private final Object user;
    private final BooleanSupplier tryWait;
    private final Time time;
    private final long budgetBytes;
    private volatile DecompressionBudget budget;

    /**
     * @param user equal for all requests of a connection
     * @param tryWait prepares the request for the wait, and returns whether there is memory for it
     */
    public RequestDecompression(
            DecompressionQueue queue, Object user, int requestBytes, BooleanSupplier tryWait, Time time) {
        this.time = time;
        this.queue = queue;
        this.user = user;
        this.tryWait = tryWait;
        this.budgetBytes = Math.min(BASE_BYTES + (long) MAX_RATIO * requestBytes, MAX_BYTES);
        this.budget = new DecompressionBudget(budgetBytes);
    }

    DecompressionBudget budget() {
        return budget;
    }

    /** Monotonic time, for the request quota. */
    long nanoseconds() {
        return time.nanoseconds();
    }

    /** The size of the whole budget. */
    long budgetBytes() {
        return budgetBytes;
    }

    /** Grants the budget again, because a batch that has used a part of it must be decompressed a second time. */
    void renewBudget() {
        budget = new DecompressionBudget(budgetBytes);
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
