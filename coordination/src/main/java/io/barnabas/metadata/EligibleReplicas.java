package io.barnabas.metadata;

import java.util.List;
import java.util.stream.Stream;

/**
 * The replicas that may have all committed records of a partition, besides its ISR (KIP-966). It exists only while the partition has no
 * leader or fewer in-sync replicas than its minimum, and only if that minimum is above 1. In that time a record is committed only if all
 * replicas have it, so a replica that has left the in-sync set stays complete. With any minimum, it also exists {@link #afterLossOfLogs
 * after the loss of all complete logs}.
 *
 * @param leader the leader, or the last one if there is none
 * @param minIsr the smaller of that leader's min.insync.replicas and the number of replicas; 2 or more
 * @param configVersion the sum of the versions of the znodes that can set that leader's min.insync.replicas
 * @param eligible replicas outside the in-sync set that are known to be complete. They can be elected
 * @param unverified replicas that were complete, but may not be any more, usually after an unclean shutdown. They are in the in-sync set
 *     only if there is no leader
 * @param uncounted the unverified replicas that do not count towards {@link #minIsr} in an election: their log was gone at a start, or
 *     records may have been committed without them after a change of the setting or the assignment
 * @param empty the uncounted replicas whose log was gone at a start
 * @param killed the replicas that are unverified only because their process was killed. One that reports an {@link LogEnd#intact
 *     intact} log is complete
 * @param awaitsLeader whether the last leader has stopped cleanly with records above its high watermark. See {@link CleanStop}
 */
public record EligibleReplicas(
        int leader,
        int minIsr,
        int configVersion,
        List<Integer> eligible,
        List<Integer> unverified,
        List<Integer> uncounted,
        List<Integer> empty,
        List<Integer> killed,
        boolean awaitsLeader) {
    public EligibleReplicas {
        eligible = BrokerIds.copyOf(eligible);
        unverified = BrokerIds.copyOf(unverified);
        uncounted = BrokerIds.copyOf(uncounted);
        empty = BrokerIds.copyOf(empty);
        killed = BrokerIds.copyOf(killed);
    }

    /** Creates an instance in which all candidates count, and the last leader is not awaited. */
    public EligibleReplicas(
            int leader, int minIsr, int configVersion, List<Integer> eligible, List<Integer> unverified) {
        this(leader, minIsr, configVersion, eligible, unverified, List.of(), List.of(), List.of(), false);
    }

    /** Those of these candidates that count. Any {@link #minIsr} of them include a complete one, or too many have lost data. */
    public List<Integer> counted(List<Integer> candidates) {
        return candidates.stream().filter(id -> !uncounted.contains(id)).toList();
    }

    /**
     * Returns the candidates of a partition whose state is from a backup of ZooKeeper. Its last leader and its minimum are unknown, and any
     * replica may be the most complete. A majority of them has to report their logs.
     */
    public static EligibleReplicas afterRestore(List<Integer> replicas, List<Integer> empty) {
        return new EligibleReplicas(
                LeaderAndIsr.NO_LEADER,
                replicas.size() / 2 + 1,
                0,
                List.of(),
                replicas,
                empty,
                empty,
                List.of(),
                false);
    }

    /**
     * Returns the candidates of a partition whose complete replicas are all empty. Nobody knows which of the other replicas was in sync
     * last, so all replicas have to report their logs.
     */
    public static EligibleReplicas afterLossOfLogs(int leader, List<Integer> replicas, List<Integer> empty) {
        return new EligibleReplicas(leader, replicas.size(), 0, List.of(), replicas, replicas, empty, List.of(), false);
    }

    /**
     * Returns the substitute for eligible replicas that a newer release has stored. Only the in-sync replicas of a
     * current leader are known to be complete. Without a leader, all replicas have to report their logs.
     */
    public static EligibleReplicas unknown(PartitionImage partition) {
        List<Integer> replicas = partition.replicas();
        if (partition.leader() == LeaderAndIsr.NO_LEADER) {
            return afterLossOfLogs(replicas.get(0), replicas, List.of());
        }
        List<Integer> others =
                replicas.stream().filter(id -> !partition.isr().contains(id)).toList();
        return new EligibleReplicas(
                partition.leader(), replicas.size(), 0, List.of(), others, others, List.of(), List.of(), false);
    }

    /** Whether the partition's state is from a backup of ZooKeeper. See {@link #afterRestore}. */
    public boolean isRestored() {
        return leader == LeaderAndIsr.NO_LEADER;
    }

    /** The replicas among which a complete one is, unless as many as {@link #minIsr} have lost data. In assignment order. */
    public List<Integer> candidates(List<Integer> replicas, List<Integer> isr) {
        return replicas.stream()
                .filter(replica -> Stream.of(isr, eligible, unverified).anyMatch(ids -> ids.contains(replica)))
                .toList();
    }
}
