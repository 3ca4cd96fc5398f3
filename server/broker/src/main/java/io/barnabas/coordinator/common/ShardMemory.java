package io.barnabas.coordinator.common;

import java.util.function.Consumer;

/** One shard's part of the {@link CoordinatorMemory}. It counts from the end of the load to the unload. */
public final class ShardMemory {
    /** The advice for a refusal. */
    public static final String CURE =
            "Delete unused groups, lower transactional.id.expiration.ms or producer.id.expiration.ms, or give the brokers more heap";

    private static final long WARNING_INTERVAL_MS = 60_000;

    private final CoordinatorMemory ofBroker;
    private final Consumer<String> warn;
    private long bytes;
    private long openBytes;
    private boolean active;
    private long nextWarningMs;

    public ShardMemory(CoordinatorMemory ofBroker, Consumer<String> warn) {
        this.ofBroker = ofBroker;
        this.warn = warn;
    }

    public void setActive(boolean nowActive) {
        if (active != nowActive) {
            ofBroker.add(nowActive ? bytes : -bytes);
            ofBroker.addOpen(nowActive ? openBytes : -openBytes);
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

    /** As {@link #add}, for the partitions and offsets of open transactions. */
    public void addOpen(long change) {
        add(change);
        openBytes += change;
        if (active && change != 0) {
            ofBroker.addOpen(change);
        }
    }

    /**
     * Whether open transactions may hold this much more, although the broker has reached its limit.
     *
     * @param shareBytes the most that this shard gets of the broker's reserve
     */
    public boolean fitsOpenReserve(long moreBytes, long shareBytes) {
        return openBytes + moreBytes <= shareBytes && ofBroker.fitsOpenReserve(moreBytes);
    }

    /** Whether the broker is below its limit. */
    public boolean hasRoom() {
        return ofBroker.hasRoom(0);
    }

    /**
     * Whether a request may make a group grow. Beyond the limit, a known group grows out of the user's share of the reserve.
     *
     * @param user the sender of the request
     */
    public boolean mayGrow(String groupId, boolean isKnown, Object user, long moreBytes, long nowMs) {
        if (moreBytes <= 0
                || ofBroker.hasRoom(moreBytes)
                || (isKnown && ofBroker.reserve().take(user, moreBytes))) {
            return true;
        }
        onRefusal(groupId, nowMs);
        return false;
    }

    /**
     * Counts a refusal. It also warns, because most of these responses have no message.
     *
     * @param id the group id or the transactional id
     */
    public void onRefusal(String id, long nowMs) {
        ofBroker.onRefusal();
        if (nowMs >= nextWarningMs) {
            nextWarningMs = nowMs + WARNING_INTERVAL_MS;
            warn.accept("Refusing requests of " + id + ". Groups, offsets and transactional ids take "
                    + (ofBroker.bytes() >> 20) + " MiB, and the heap allows no more beside the producer state. "
                    + CURE);
        }
    }
}
