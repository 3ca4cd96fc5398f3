package io.barnabas.diagnosis;

import java.util.List;

/**
 * The rule for how many brokers a partition can do without.
 *
 * @param replicas the number of its replicas
 * @param inSync the in-sync replicas whose brokers are alive
 * @param minIsr its min.insync.replicas
 */
public record Redundancy(int replicas, List<Integer> inSync, int minIsr) {
    private static final int USUAL_FACTOR = 3;

    /** The effect of a broker's stop on the partition. */
    public enum Outage {
        NONE,
        /** Writes with acks=all fail. */
        WRITES,
        OFFLINE
    }

    /** The replication factor to advise in a cluster with this many brokers. */
    static int advisedFactor(int brokers) {
        return Math.min(USUAL_FACTOR, brokers);
    }

    /** The arguments with which {@code kafka-balance.sh} plans to give these topics the advised replication factor. */
    public static String moreReplicas(List<String> topics, int brokers) {
        return "--replication-factor " + advisedFactor(brokers) + " --topic " + String.join(" --topic ", topics);
    }

    /** The in-sync replicas that writes with acks=all need. A leader never requires more than the partition has replicas. */
    public int required() {
        return Math.max(1, Math.min(minIsr, replicas));
    }

    /** The brokers that may fail before the partition is offline. Negative if it is offline already. */
    public int spareForReads() {
        return inSync.size() - 1;
    }

    /** The brokers that may fail before writes with acks=all fail. Negative if they fail already. */
    public int spareForWrites() {
        return inSync.size() - required();
    }

    /** Whether every stop of a replica causes an outage, even while all are in sync. */
    public boolean isNeverSafe() {
        return replicas <= required();
    }

    public Outage without(int brokerId) {
        if (!inSync.contains(brokerId) || spareForWrites() > 0) {
            return Outage.NONE;
        }
        return spareForReads() > 0 ? Outage.WRITES : Outage.OFFLINE;
    }
}
