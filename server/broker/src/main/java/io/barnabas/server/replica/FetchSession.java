package io.barnabas.server.replica;

import io.barnabas.common.Uuid;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The state of a fetcher between its requests (KIP-227): its partitions, their positions and the last responses. It has
 * its own lock. The requests of a session come one after the other.
 */
public final class FetchSession {
    /** No session. */
    public static final int INVALID_SESSION_ID = 0;
    /** Requests a new session. */
    public static final int INITIAL_EPOCH = 0;
    /** Requests no session, or ends the one with this id. */
    public static final int FINAL_EPOCH = -1;

    /** A partition within a session: by topic id where the session uses ids, else by name. */
    record Key(Object topic, int partition) {}

    /** About what the objects of one partition take of the heap. */
    private static final int PARTITION_BYTES = 200;

    private final int id;
    private final boolean privileged;
    private final boolean usesTopicIds;
    private final long creationMs;
    private final Map<Key, FetchPartition> partitions = new LinkedHashMap<>();
    private List<FetchPartition> order;
    private long lastUsedMs;
    private int epoch = nextEpoch(INITIAL_EPOCH);
    /** The size of the map, for readers without the lock. */
    private volatile int size;

    private long bytes;

    FetchSession(int id, boolean privileged, boolean usesTopicIds, long nowMs, List<FetchPartition> wanted) {
        this.id = id;
        this.privileged = privileged;
        this.usesTopicIds = usesTopicIds;
        this.creationMs = nowMs;
        this.lastUsedMs = nowMs;
        wanted.forEach(this::add);
    }

    /** The epoch after the largest one is 1, because 0 and -1 have a special meaning. */
    static int nextEpoch(int epoch) {
        return epoch < 0 ? FINAL_EPOCH : epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
    }

    public int id() {
        return id;
    }

    /** Whether this is a follower's session, which consumers cannot evict. */
    boolean isPrivileged() {
        return privileged;
    }

    boolean usesTopicIds() {
        return usesTopicIds;
    }

    long creationMs() {
        return creationMs;
    }

    /** The epoch the next request must carry. */
    synchronized int epoch() {
        return epoch;
    }

    synchronized long lastUsedMs() {
        return lastUsedMs;
    }

    int size() {
        return size;
    }

    /** An estimate of the memory that the session holds. */
    synchronized long bytes() {
        return bytes;
    }

    /** Accepts a request if it carries the expected epoch, and expects the next one then. */
    synchronized boolean advance(int requestEpoch, long nowMs) {
        if (requestEpoch != epoch) {
            return false;
        }
        epoch = nextEpoch(epoch);
        lastUsedMs = nowMs;
        return true;
    }

    synchronized FetchPartition partition(String topic, Uuid topicId, int partition) {
        return partitions.get(new Key(usesTopicIds ? topicId : topic, partition));
    }

    synchronized void add(FetchPartition partition) {
        bytes += bytesOf(partition) - bytesOf(partitions.put(keyOf(partition), partition));
        size = partitions.size();
        order = null;
    }

    synchronized void forget(String topic, Uuid topicId, int partition) {
        bytes -= bytesOf(partitions.remove(new Key(usesTopicIds ? topicId : topic, partition)));
        size = partitions.size();
        order = null;
    }

    /** A partition that was in a response moves to the end, so that others are first the next time. */
    public synchronized void moveToEnd(FetchPartition partition) {
        if (partitions.size() > 1 && partitions.remove(keyOf(partition), partition)) {
            partitions.put(keyOf(partition), partition);
            order = null;
        }
    }

    /** The partitions in reading order. */
    synchronized List<FetchPartition> wanted() {
        if (order == null) {
            order = List.copyOf(partitions.values());
        }
        return order;
    }

    /** The partitions whose topic id this broker does not know yet. */
    synchronized List<FetchPartition> unresolved() {
        List<FetchPartition> found = new ArrayList<>(0);
        for (FetchPartition partition : partitions.values()) {
            if (partition.topic() == null) {
                found.add(partition);
            }
        }
        return found;
    }

    /** With topic ids the names are the broker's own objects. */
    private long bytesOf(FetchPartition partition) {
        if (partition == null) {
            return 0;
        }
        return PARTITION_BYTES
                + (usesTopicIds ? 0 : (long) Character.BYTES * partition.topic().length());
    }

    private Key keyOf(FetchPartition partition) {
        return new Key(usesTopicIds ? partition.topicId() : partition.topic(), partition.partition());
    }
}
