package io.barnabas.feature.share.delivery;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.coordinator.common.PartitionId;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The partitions that one member of a share group fetches from this broker. The session owns the member's locks, so that the end
 * of an old session cannot release the records of the next one. Thread-safe.
 */
public final class ShareSession {
    /** The partitions, in the order in which they get their turn. A value is null until the partition has been opened for this session. */
    @GuardedBy("this")
    private final Map<PartitionId, SharePartition> partitions = new LinkedHashMap<>();

    /** The share partitions in which the session may have locks, also forgotten ones. */
    @GuardedBy("this")
    private final Set<SharePartition> used = new LinkedHashSet<>();

    /** The only fetch that may acquire records; null if there is none. */
    @GuardedBy("this")
    private WaitingFetches.Fetch fetch;

    @GuardedBy("this")
    private boolean closed;

    @GuardedBy("this")
    private long lastDeliveryNs;

    /** The epoch that the next request must have. {@link ShareSessions} guards it. */
    int epoch;

    /** The connection that has opened the session. {@link ShareSessions} guards it. */
    long connectionNumber;

    ShareSession() {}

    synchronized int size() {
        return partitions.size();
    }

    /** The number of these partitions that the session does not have. */
    synchronized long countNew(Set<PartitionId> ids) {
        Set<PartitionId> known = partitions.keySet();
        return ids.stream().filter(id -> !known.contains(id)).count();
    }

    synchronized void update(boolean isNew, Set<PartitionId> added, Set<PartitionId> forgotten) {
        if (isNew) {
            partitions.clear();
        }
        added.forEach(id -> partitions.putIfAbsent(id, null));
        forgotten.forEach(partitions::remove);
    }

    /** Returns a copy of the partitions, in the order of their turns. A value is null if the partition must be opened. */
    public synchronized Map<PartitionId, SharePartition> partitions() {
        used.removeIf(partition -> !partition.isOpen());
        partitions.replaceAll((id, partition) -> used.contains(partition) ? partition : null);
        return new LinkedHashMap<>(partitions);
    }

    public synchronized void onOpened(PartitionId id, SharePartition partition) {
        partitions.replace(id, partition);
        used.add(partition);
    }

    /** Notes that the member gets records. Their partition has had its turn, and moves to the end of the order. */
    public synchronized void onDelivery(PartitionId id, long nowNs) {
        lastDeliveryNs = nowNs;
        if (partitions.containsKey(id)) {
            partitions.put(id, partitions.remove(id));
        }
    }

    /** The monotonic time at which the member last got records. Undefined before the first ones. */
    public synchronized long lastDeliveryNs() {
        return lastDeliveryNs;
    }

    /** Ends the wait of the previous fetch, which the client has given up if it is still there. */
    public synchronized void beginFetch(WaitingFetches.Fetch next) {
        if (fetch != null) {
            fetch.wake();
        }
        fetch = next;
    }

    public synchronized boolean mayAcquire(WaitingFetches.Fetch asking) {
        return !closed && asking.equals(fetch);
    }

    /** Ends a fetch, and returns whether it may send its records. If so, closing the session releases them. */
    public synchronized boolean endFetch(WaitingFetches.Fetch ending) {
        boolean isCurrent = mayAcquire(ending);
        fetch = isCurrent ? null : fetch;
        return isCurrent;
    }

    /** Ends a waiting fetch, and releases all records. */
    void close() {
        List<SharePartition> locked;
        synchronized (this) {
            closed = true;
            beginFetch(null);
            locked = List.copyOf(used);
        }
        locked.forEach(partition -> partition.releaseAll(this));
    }
}
