package io.barnabas.feature.balancer;

import io.barnabas.balancer.Goal;
import io.barnabas.balancer.Move;
import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.metadata.ReplicaAssignment;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Moves and partitions of the topic t, for tests. */
final class Moves {
    static final long MB = 1 << 20;

    private Moves() {}

    /** The new replicas go to the directory /a. */
    static Move move(int partition, long bytes, List<Integer> from, List<Integer> to) {
        SortedMap<Integer, String> copies = new TreeMap<>();
        to.stream().filter(id -> !from.contains(id)).forEach(id -> copies.put(id, "/a"));
        return new Move(new TopicPartition("t", partition), from, to, copies, bytes, 0, Goal.BYTES, "a test wants it");
    }

    static PartitionImage partition(ReplicaAssignment assignment, int leader) {
        return new PartitionImage(0, assignment)
                .withRegistration(
                        new PartitionRegistration(new LeaderAndIsr(leader, assignment.originReplicas()), 1), 1);
    }
}
