package io.barnabas.metadata;

/**
 * The settings that throttle the copying of replicas (KIP-73). A copy between brokers is throttled if its topic lists the replica
 * and the broker has a rate. Rates are in bytes per second, and count only as dynamic settings.
 */
public final class ReplicationThrottles {
    /** The broker setting for the rate at which it sends as a leader. */
    public static final String LEADER_RATE = "leader.replication.throttled.rate";
    /** The broker setting for the rate at which it fetches as a follower. */
    public static final String FOLLOWER_RATE = "follower.replication.throttled.rate";
    /** The broker setting for the rate of all copies between its log directories. */
    public static final String LOG_DIRS_RATE = "replica.alter.log.dirs.io.max.bytes.per.second";
    /** The topic setting with the replicas from which a move may copy. */
    public static final String LEADER_REPLICAS = "leader.replication.throttled.replicas";
    /** The topic setting with the replicas that a move adds. */
    public static final String FOLLOWER_REPLICAS = "follower.replication.throttled.replicas";

    private ReplicationThrottles() {}

    /** A replica as the lists of a topic name it. */
    public static String entry(int partition, int broker) {
        return partition + ":" + broker;
    }
}
