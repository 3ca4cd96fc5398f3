package io.barnabas.server.fetch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.server.replica.reads.FetchPartition;
import io.barnabas.server.replica.reads.FetchSubscription;
import java.util.HashMap;
import java.util.Map;

/**
 * The state of a fetcher between its requests (KIP-227): its partitions, their positions and the last responses. It has
 * its own lock. The requests of a session come one after the other.
 */
public final class FetchSession {
    /** The id that stands for no session. */
    public static final int INVALID_SESSION_ID = 0;
    /** The epoch that requests a new session. */
    public static final int INITIAL_EPOCH = 0;
    /** The epoch that requests no session, or closes the one with the request's id. */
    public static final int FINAL_EPOCH = -1;

    /** A partition within a session: by topic id where the session uses ids, else by name. */
    record Key(Object topic, int partition) {}

    /** The approximate heap size of the objects of one partition. */
    private static final int PARTITION_BYTES = 350;

    private final int id;
    private final boolean privileged;
    private final boolean usesTopicIds;
    private final long creationMs;

    @GuardedBy("this")
    private final Map<Key, FetchPartition> partitions = new HashMap<>();

    private final FetchSubscription subscription;

    @GuardedBy("this")
    private long lastUsedMs;

    @GuardedBy("this")
    private int epoch = nextEpoch(INITIAL_EPOCH);
    /** The size of the map, for readers without the lock. */
    private volatile int size;

    @GuardedBy("this")
    private long bytes;

    FetchSession(int id, boolean privileged, boolean usesTopicIds, long nowMs, FetchSubscription subscription) {
        this.id = id;
        this.privileged = privileged;
        this.usesTopicIds = usesTopicIds;
        this.creationMs = nowMs;
        this.lastUsedMs = nowMs;
        this.subscription = subscription;
        // No partition is idle before the first response.
        subscription.active().forEach(this::add);
    }

    /** Returns the next epoch. After the largest one it is 1, because 0 and -1 have a special meaning. */
    static int nextEpoch(int epoch) {
        return epoch < 0 ? FINAL_EPOCH : epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
    }

    public int id() {
        return id;
    }

    FetchSubscription subscription() {
        return subscription;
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

    /** Takes the position of a partition from a request, and adds the partition if it is new. */
    synchronized void update(String topic, Uuid topicId, FetchRequestData.FetchPartition position) {
        FetchPartition partition = partitions.get(keyOf(topic, topicId, position.partition()));
        if (partition == null) {
            partition = new FetchPartition(topic, topicId, position.partition());
            add(partition);
        }
        partition.update(position);
        subscription.activate(partition);
    }

    @GuardedBy("this")
    private void add(FetchPartition partition) {
        partitions.put(keyOf(partition.topic(), partition.topicId(), partition.partition()), partition);
        bytes += bytesOf(partition);
        size = partitions.size();
    }

    synchronized void forget(String topic, Uuid topicId, int index) {
        FetchPartition partition = partitions.remove(keyOf(topic, topicId, index));
        if (partition != null) {
            subscription.remove(partition);
            bytes -= bytesOf(partition);
            size = partitions.size();
        }
    }

    /** Estimates the heap size of a partition in this session. With topic ids the names are the broker's own objects. */
    private long bytesOf(FetchPartition partition) {
        return PARTITION_BYTES
                + (usesTopicIds ? 0 : (long) Character.BYTES * partition.topic().length());
    }

    private Key keyOf(String topic, Uuid topicId, int partition) {
        return new Key(usesTopicIds ? topicId : topic, partition);
    }
}
