package io.barnabas.metadata;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A partition in a {@link MetadataImage}.
 *
 * @param partitionIndex its number, 0 to {@link #MAX_INDEX}
 * @param assignment its replicas. UpdateMetadata does not tell a broker which of them are being added or removed
 * @param registration its leader and in-sync replicas. Only the controller knows partitions that have none yet
 * @param offlineReplicas the replicas that the controller has reported as offline. Empty in the controller's own image
 * @param zxid the ZooKeeper transaction that wrote the registration, if it was read from there; else {@link #NO_ZXID}
 */
public record PartitionImage(
        int partitionIndex,
        ReplicaAssignment assignment,
        @Nullable PartitionRegistration registration,
        List<Integer> offlineReplicas,
        long zxid) {
    /** The highest partition number. Topics keep their partitions in arrays, so a huge number must not get in. */
    public static final int MAX_INDEX = 999_999;

    /** The zxid of a state that was not read from ZooKeeper. It is later than every transaction. */
    public static final long NO_ZXID = Long.MAX_VALUE;

    /**
     * Checks the index, and copies the offline replicas.
     *
     * @throws IllegalArgumentException if the index is out of range
     */
    public PartitionImage {
        if (partitionIndex < 0 || partitionIndex > MAX_INDEX) {
            throw new IllegalArgumentException("not a partition number: " + partitionIndex);
        }
        offlineReplicas = BrokerIds.copyOf(offlineReplicas);
    }

    /** A partition that has replicas, but no leader yet. */
    public PartitionImage(int partitionIndex, ReplicaAssignment assignment) {
        this(partitionIndex, assignment, null, List.of(), NO_ZXID);
    }

    public PartitionImage withAssignment(ReplicaAssignment newAssignment) {
        return new PartitionImage(partitionIndex, newAssignment, registration, offlineReplicas, zxid);
    }

    public PartitionImage withRegistration(@Nullable PartitionRegistration newRegistration, long newZxid) {
        return new PartitionImage(partitionIndex, assignment, newRegistration, offlineReplicas, newZxid);
    }

    /** Broker ids, the preferred leader first. */
    public List<Integer> replicas() {
        return assignment.replicas();
    }

    /** The leader's broker id, or {@link LeaderAndIsr#NO_LEADER}. */
    public int leader() {
        return registration == null
                ? LeaderAndIsr.NO_LEADER
                : registration.leaderAndIsr().leader();
    }

    public int leaderEpoch() {
        return registration == null
                ? LeaderAndIsr.INITIAL_LEADER_EPOCH
                : registration.leaderAndIsr().leaderEpoch();
    }

    public List<Integer> isr() {
        return registration == null ? List.of() : registration.leaderAndIsr().isr();
    }
}
