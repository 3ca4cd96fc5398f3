package io.barnabas.coordinator.common;

import java.util.function.Consumer;

/** One shard's part of the {@link CoordinatorMemory}. It counts from the end of the load to the unload. */
public final class ShardMemory {
    private static final long WARNING_INTERVAL_MS = 60_000;

    private final CoordinatorMemory ofBroker;
    private final Consumer<String> warn;
    private long bytes;
    private boolean active;
    private long nextWarningMs;

    public ShardMemory(CoordinatorMemory ofBroker, Consumer<String> warn) {
        this.ofBroker = ofBroker;
        this.warn = warn;
    }

    public void setActive(boolean nowActive) {
        if (active != nowActive) {
            ofBroker.add(nowActive ? bytes : -bytes);
            active = nowActive;
        }
    }

    /** Counts a change. It never refuses, because replay calls it too. */
    public void add(long change) {
        bytes += change;
        if (active && change != 0) {
            ofBroker.add(change);
        }
    }

    /**
     * Whether a request may make something grow. It warns if not, because most of these responses have no message.
     *
     * @param id of the group, or the transactional id
     */
    public boolean mayGrow(String id, boolean isKnown, long moreBytes, long nowMs) {
        boolean hasRoom = ofBroker.hasRoom(moreBytes, isKnown);
        if (!hasRoom && nowMs >= nextWarningMs) {
            nextWarningMs = nowMs + WARNING_INTERVAL_MS;
            warn.accept("Refusing requests of " + id + ". Groups, offsets, transactional ids and producer ids take "
                    + (ofBroker.totalBytes() >> 20) + " MiB, and the heap allows no more. Delete unused groups, lower"
                    + " transactional.id.expiration.ms or producer.id.expiration.ms, or give the brokers more heap");
        }
        return hasRoom;
    }
}
