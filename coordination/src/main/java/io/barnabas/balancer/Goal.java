package io.barnabas.balancer;

/** The reason why a partition moves. A goal never undoes one that comes before it here. */
public enum Goal {
    /** A drained broker has no replicas. */
    DRAIN,
    /** The replicas of a partition are spread over the racks as evenly as possible (KIP-36). */
    RACKS,
    /** No volume is nearly full while another one has room. */
    VOLUMES,
    /** The brokers have replicas of each topic in proportion to their capacity. */
    TOPICS,
    /** The brokers have bytes in proportion to their capacity, and so have the log directories of each broker. */
    BYTES,
    /** The brokers lead about the same number of each topic's partitions, and about the same write rate. */
    LEADERS,
    /**
     * The brokers have replicas in proportion to their capacity. A move that changes a replication factor has this goal too, because the
     * first release would take a stored move with an unknown goal for damaged data.
     */
    REPLICAS
}
