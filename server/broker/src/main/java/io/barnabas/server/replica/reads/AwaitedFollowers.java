package io.barnabas.server.replica.reads;

import io.barnabas.common.TopicPartition;
import io.barnabas.partition.Leader;
import io.barnabas.partition.Partition;
import io.barnabas.partition.Replica;
import io.barnabas.server.replica.waiting.WaitList;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The followers that have not yet fetched a partition in the leader epoch in which this broker leads it.
 *
 * <p>A follower sends one fetch at a time. If that fetch already waits here for records of other partitions, a new
 * partition gets its first fetch only after {@code replica.fetch.wait.max.ms}, and no record of it is acknowledged
 * before. So the waiting fetches of such a follower are answered at once, and its next ones wait only for {@link
 * #SHORT_WAIT_MS}, until it fetches the new partition. This needs nothing from the follower, which may be Apache's.
 */
public final class AwaitedFollowers {
    /** How long a fetch waits while another partition needs one: the follower may learn its new role a moment later. */
    static final int SHORT_WAIT_MS = 2;

    /**
     * How long a follower's first fetch of a partition is awaited. A follower that does not fetch the partition by then cannot, and its
     * other fetches wait as usual again.
     */
    private static final long LIMIT_NS = 5_000_000_000L;

    private final Map<Integer, Follower> followers = new ConcurrentHashMap<>();
    private final LongSupplier clockNs;

    /** The fetches of one broker that wait here, and its partitions with the time since when they lack a fetch. */
    private record Follower(WaitList fetches, Map<TopicPartition, Long> partitions) {
        Follower() {
            this(new WaitList(), new ConcurrentHashMap<>());
        }
    }

    public AwaitedFollowers(LongSupplier clockNs) {
        this.clockNs = clockNs;
    }

    /** If this broker leads the partition, registers the followers that have not fetched it yet, and wakes their fetches. Any thread. */
    public void onRole(Partition partition) {
        if (!(partition.state() instanceof Leader leader)) {
            return;
        }
        for (Replica replica : leader.followers()) {
            if (replica.progress().logEndOffset() < 0) {
                Follower follower = followers.computeIfAbsent(replica.brokerId(), id -> new Follower());
                follower.partitions.put(partition.topicPartition(), clockNs.getAsLong());
                follower.fetches.onChange();
            }
        }
    }

    /** Notes that the follower fetches this partition. In another leader epoch it is refused, and must come again. Any thread. */
    public void onFetch(int brokerId, Partition partition, FetchPartition position) {
        Follower follower = followers.get(brokerId);
        int epoch = position.currentLeaderEpoch();
        if (follower != null && (epoch < 0 || epoch == partition.state().leaderEpoch())) {
            follower.partitions.remove(partition.topicPartition());
        }
    }

    /** Whether a fetch of another partition is due from this follower. */
    public boolean isAwaited(int brokerId) {
        Follower follower = followers.get(brokerId);
        if (follower == null || follower.partitions.isEmpty()) {
            return false;
        }
        long nowNs = clockNs.getAsLong();
        Iterator<Long> sinceNs = follower.partitions.values().iterator();
        while (sinceNs.hasNext()) {
            if (nowNs - sinceNs.next() <= LIMIT_NS) {
                return true;
            }
            sinceNs.remove();
        }
        return false;
    }

    /**
     * The waiting fetches of this follower. They are notified when another partition needs one.
     *
     * @return null for a broker that follows nothing here
     */
    @Nullable
    WaitList fetchesOf(int brokerId) {
        Follower follower = followers.get(brokerId);
        return follower == null ? null : follower.fetches;
    }
}
