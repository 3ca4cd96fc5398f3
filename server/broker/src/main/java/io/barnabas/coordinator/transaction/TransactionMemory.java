package io.barnabas.coordinator.transaction;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The estimated heap that transactional ids take in all active shards of a broker. They outlive the requests that made them by
 * days. Any thread may call it.
 */
public final class TransactionMemory {
    private final long limitBytes;
    private final AtomicLong bytes = new AtomicLong();

    /** @param limitBytes beyond it, requests make no new ids. Ids are still loaded, and may grow by half, so it needs a margin */
    public TransactionMemory(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    void add(long change) {
        bytes.addAndGet(change);
    }

    /** A flood of new ids must not stop the known ones, so these have a reserve. */
    boolean hasRoom(boolean isKnownId) {
        return bytes.get() < limitBytes + (isKnownId ? limitBytes / 2 : 0);
    }
}
