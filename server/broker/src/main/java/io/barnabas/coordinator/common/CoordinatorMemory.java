package io.barnabas.coordinator.common;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * The estimated heap that groups, committed offsets and transactional ids take in all active shards of a broker. They outlive the
 * requests that made them, by days or for ever. The state of producers counts against the same limit. Any thread may call it.
 */
public final class CoordinatorMemory {
    private final long limitBytes;
    private final LongSupplier producerBytes;
    private final AtomicLong bytes = new AtomicLong();

    /**
     * Creates an empty account with a limit.
     *
     * @param limitBytes beyond it, requests make no new groups or ids. These are still loaded, and may grow by half, so it needs a margin
     */
    public CoordinatorMemory(long limitBytes, LongSupplier producerBytes) {
        this.limitBytes = limitBytes;
        this.producerBytes = producerBytes;
    }

    /** Creates an account that does not count the state of producers. */
    public CoordinatorMemory(long limitBytes) {
        this(limitBytes, () -> 0);
    }

    void add(long change) {
        bytes.addAndGet(change);
    }

    /** The bytes of the coordinators alone. */
    public long bytes() {
        return bytes.get();
    }

    long totalBytes() {
        return bytes.get() + producerBytes.getAsLong();
    }

    /**
     * Whether this many more bytes fit within the limit. A flood of new groups or ids must not stop the known ones, so these have a
     * reserve.
     */
    public boolean hasRoom(long moreBytes, boolean isKnown) {
        long total = totalBytes() + moreBytes;
        return (isKnown ? total - total / 3 : total) < limitBytes;
    }

    /**
     * Checks that the limit has not been reached.
     *
     * @throws ApiException GROUP_MAX_SIZE_REACHED
     */
    public void throwIfFull() {
        if (totalBytes() >= limitBytes) {
            throw new ApiException(
                    Errors.GROUP_MAX_SIZE_REACHED,
                    "The groups, offsets, transactional ids and producer ids of this broker take "
                            + (totalBytes() >> 20)
                            + " MiB, which is all that its heap allows. Delete unused groups, or give the brokers more heap.");
        }
    }
}
