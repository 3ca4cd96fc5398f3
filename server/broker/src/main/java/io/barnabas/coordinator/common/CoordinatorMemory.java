package io.barnabas.coordinator.common;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The estimated heap that groups, committed offsets and transactional ids take in all active shards of a broker. They outlive the
 * requests that made them, by days or for ever. Any thread may call it.
 */
public final class CoordinatorMemory {
    private final long limitBytes;
    private final AtomicLong bytes = new AtomicLong();

    /** @param limitBytes beyond it, requests make no new groups or ids. These are still loaded, and may grow by half, so it needs a margin */
    public CoordinatorMemory(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    void add(long change) {
        bytes.addAndGet(change);
    }

    long bytes() {
        return bytes.get();
    }

    /** A flood of new groups or ids must not stop the known ones, so these have a reserve. */
    boolean hasRoom(long moreBytes, boolean isKnown) {
        long total = bytes.get() + moreBytes;
        return (isKnown ? total - total / 3 : total) < limitBytes;
    }

    /** @throws ApiException GROUP_MAX_SIZE_REACHED */
    public void throwIfFull() {
        if (bytes.get() >= limitBytes) {
            throw new ApiException(
                    Errors.GROUP_MAX_SIZE_REACHED,
                    "The groups, offsets and transactional ids of this broker take " + (bytes.get() >> 20)
                            + " MiB, which is all that its heap allows. Delete unused groups, or give the brokers more heap.");
        }
    }
}
