package io.barnabas.coordinator.group.modern;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The estimated heap that Kafka 4's groups take in all active shards of a broker. A few bytes of a request can become megabytes of
 * subscriptions or of share partitions, and share groups never expire. Any thread may call it.
 */
public final class GroupMemory {
    private final long limitBytes;
    private final AtomicLong bytes = new AtomicLong();

    /** @param limitBytes beyond it, groups do not grow by request. They are still loaded and assigned, so it needs a margin */
    public GroupMemory(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    void add(long change) {
        bytes.addAndGet(change);
    }

    /** @throws ApiException GROUP_MAX_SIZE_REACHED */
    public void throwIfFull() {
        if (bytes.get() >= limitBytes) {
            throw new ApiException(
                    Errors.GROUP_MAX_SIZE_REACHED,
                    "The consumer groups and share groups of this coordinator take " + (bytes.get() >> 20)
                            + " MiB, which is all that its heap allows. Delete unused share groups, or give the brokers more heap.");
        }
    }
}
