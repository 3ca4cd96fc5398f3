package io.barnabas.coordinator.group.common;

/** One shard's part of the {@link GroupMemory}. It counts from the end of the load to the unload. */
public final class ShardMemory {
    private static final long WARNING_INTERVAL_MS = 60_000;

    private final GroupMemory ofBroker;
    private final GroupLogger log;
    private long bytes;
    private boolean active;
    private long nextWarningMs;

    public ShardMemory(GroupMemory ofBroker, GroupLogger log) {
        this.ofBroker = ofBroker;
        this.log = log;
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

    /** Whether a request may make a group grow. It warns if not, because the responses of the classic protocol have no message. */
    public boolean mayGrow(String groupId, boolean isKnownGroup, long moreBytes, long nowMs) {
        boolean hasRoom = ofBroker.hasRoom(moreBytes, isKnownGroup);
        if (!hasRoom && nowMs >= nextWarningMs) {
            nextWarningMs = nowMs + WARNING_INTERVAL_MS;
            log.warn(
                    "Refusing requests that make group {} larger. Groups and offsets take {} MiB, and the heap allows no more."
                            + " Delete unused groups, or give the brokers more heap",
                    groupId,
                    ofBroker.bytes() >> 20);
        }
        return hasRoom;
    }
}
