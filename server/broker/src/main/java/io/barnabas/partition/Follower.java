package io.barnabas.partition;

import java.util.List;

/** This broker replicates the partition from {@code leaderId}, which is -1 while there is no leader. */
public record Follower(int leaderId, int leaderEpoch, int partitionEpoch, List<Integer> isr) implements PartitionState {
    public Follower {
        isr = List.copyOf(isr);
    }
}
