package io.barnabas.partition;

/**
 * The role of this broker for a partition. The controller changes it, and leader epochs only increase:
 *
 * <pre>
 *            toLeader                 toFollower
 *  Offline -----------&gt; Leader &lt;------------------&gt; Follower
 *     ^                    |          toLeader           |
 *     +--------------------+------- toOffline -----------+
 * </pre>
 *
 * A broker is {@link Offline} for a partition without a role, or when the log directory has failed.
 */
public sealed interface PartitionState permits Leader, Follower, Offline {
    /** The epoch of a partition for which this broker has no role yet. */
    int NO_EPOCH = -1;

    /** The leader epoch; {@link #NO_EPOCH} before the first LeaderAndIsr request. */
    int leaderEpoch();

    /** The version of the partition's znode; {@link #NO_EPOCH} before the first LeaderAndIsr request. */
    int partitionEpoch();

    /** The leader's broker id, -1 when there is none. */
    int leaderId();

    /** Whether a controller's request has older epochs than this state, and must be ignored. */
    default boolean isNewerThan(int requestLeaderEpoch, int requestPartitionEpoch) {
        return requestLeaderEpoch < leaderEpoch()
                || (requestLeaderEpoch == leaderEpoch() && requestPartitionEpoch < partitionEpoch());
    }

    /** The same partition without a usable log. Epochs are kept, so that stale instructions stay fenced. */
    default Offline toOffline(boolean logFailed) {
        return new Offline(leaderEpoch(), partitionEpoch(), logFailed);
    }

    /**
     * The controller has made this broker the leader.
     *
     * @param localBrokerId this broker
     * @param logEndOffset this broker's log end offset
     * @param nowMs milliseconds, same origin as the followers' times
     */
    default Leader toLeader(LeaderAndIsrState leaderAndIsr, int localBrokerId, long logEndOffset, long nowMs) {
        return Leader.begin(this, leaderAndIsr, localBrokerId, logEndOffset, nowMs);
    }

    /** The controller has made this broker a follower. */
    default Follower toFollower(LeaderAndIsrState leaderAndIsr) {
        return new Follower(
                leaderAndIsr.leaderId(), leaderAndIsr.leaderEpoch(), leaderAndIsr.partitionEpoch(), leaderAndIsr.isr());
    }
}
