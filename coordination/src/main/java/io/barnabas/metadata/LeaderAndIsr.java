package io.barnabas.metadata;

import java.util.List;

/**
 * The leader and the in-sync replicas (ISR) of a partition.
 *
 * @param leader broker id, or {@link #NO_LEADER}, or {@link #LEADER_DURING_DELETE}
 * @param leaderEpoch counts the elections of this partition, 0 or more
 * @param isr in-sync replicas, in assignment order if that order is known
 * @param leaderRecoveryState 0 recovered, 1 recovering after an unclean election (KIP-704)
 * @param partitionEpoch version of the partition's state znode; moves with every change, the leader's or the ISR's
 */
public record LeaderAndIsr(
        int leader, int leaderEpoch, List<Integer> isr, byte leaderRecoveryState, int partitionEpoch) {
    public static final int NO_LEADER = -1;
    public static final int LEADER_DURING_DELETE = -2;
    public static final int INITIAL_LEADER_EPOCH = 0;
    public static final int INITIAL_PARTITION_EPOCH = 0;
    public static final byte RECOVERED = 0;
    public static final byte RECOVERING = 1;

    /**
     * The tagged field without data by which a partition in a LeaderAndIsr response says that it should lead last: its log is damaged or
     * withheld, or its disk is full. Such a replica can be in sync, but would hand the leadership to a healthy one. Apache's
     * controller ignores the field.
     */
    public static final int DAMAGED_TAG = 10_000;

    /**
     * The increase of the leader epoch in an election that has not heard from all candidates. So a replica whose log is that many epochs
     * behind knows that the leader may lack acknowledged records, however late it returns.
     */
    public static final int DOUBTFUL_EPOCH_GAP = 10_000;

    public LeaderAndIsr {
        isr = BrokerIds.copyOf(isr);
    }

    public LeaderAndIsr(int leader, List<Integer> isr) {
        this(leader, INITIAL_LEADER_EPOCH, isr, RECOVERED, INITIAL_PARTITION_EPOCH);
    }

    public LeaderAndIsr withPartitionEpoch(int newPartitionEpoch) {
        return new LeaderAndIsr(leader, leaderEpoch, isr, leaderRecoveryState, newPartitionEpoch);
    }

    /** The same in-sync replicas under another leader and the next leader epoch. */
    public LeaderAndIsr newLeader(int newLeader) {
        return newLeaderAndIsr(newLeader, isr);
    }

    public LeaderAndIsr newLeaderAndIsr(int newLeader, List<Integer> newIsr) {
        return new LeaderAndIsr(newLeader, leaderEpoch + 1, newIsr, leaderRecoveryState, partitionEpoch);
    }

    public LeaderAndIsr newRecoveringLeaderAndIsr(int newLeader, List<Integer> newIsr) {
        return new LeaderAndIsr(newLeader, leaderEpoch + 1, newIsr, RECOVERING, partitionEpoch);
    }

    /** Returns the state with a leader that may lack records, alone in the ISR. The leader epoch rises by {@link #DOUBTFUL_EPOCH_GAP}. */
    public LeaderAndIsr newDoubtfulLeader(int newLeader) {
        return new LeaderAndIsr(
                newLeader, leaderEpoch + DOUBTFUL_EPOCH_GAP, List.of(newLeader), leaderRecoveryState, partitionEpoch);
    }

    public LeaderAndIsr newEpoch() {
        return newLeaderAndIsr(leader, isr);
    }

    public LeaderAndIsr withIsr(List<Integer> newIsr) {
        return new LeaderAndIsr(leader, leaderEpoch, newIsr, leaderRecoveryState, partitionEpoch);
    }

    public LeaderAndIsr withLeaderEpoch(int newLeaderEpoch) {
        return new LeaderAndIsr(leader, newLeaderEpoch, isr, leaderRecoveryState, partitionEpoch);
    }

    public boolean hasLeader() {
        return leader >= 0;
    }
}
