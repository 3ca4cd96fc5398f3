package io.barnabas.metadata;

import java.util.List;
import java.util.stream.Stream;

/**
 * The replicas that may have all committed records of a partition, besides its in-sync set (KIP-966). It exists only while
 * the partition has no leader or fewer in-sync replicas than its minimum, and only if that minimum is above 1. No record
 * is committed in that time, so a replica that has left the in-sync set stays complete.
 *
 * @param leader the leader, or the last one if there is none
 * @param minIsr the smaller of that leader's min.insync.replicas and the number of replicas; 2 or more
 * @param configVersion the sum of the versions of the znodes that can set that leader's min.insync.replicas
 * @param eligible replicas outside the in-sync set that are known to be complete. They can be elected
 * @param unverified replicas that were complete, but may not be any more, usually after an unclean shutdown. They are in
 *     the in-sync set only if there is no leader
 */
public record EligibleReplicas(
        int leader, int minIsr, int configVersion, List<Integer> eligible, List<Integer> unverified) {
    public EligibleReplicas {
        eligible = BrokerIds.copyOf(eligible);
        unverified = BrokerIds.copyOf(unverified);
    }

    /** The replicas among which a complete one is, unless as many as {@link #minIsr} have lost data. In assignment order. */
    public List<Integer> candidates(List<Integer> replicas, List<Integer> isr) {
        return replicas.stream()
                .filter(replica -> Stream.of(isr, eligible, unverified).anyMatch(ids -> ids.contains(replica)))
                .toList();
    }
}
