package io.barnabas.simulation.invariant;

import io.barnabas.partition.Leader;
import io.barnabas.partition.PartitionState;
import io.barnabas.simulation.disk.WatchedLog;

/** Checks that each leader epoch of a partition has only one leader. */
final class OneLeaderPerEpoch extends Invariant {
    OneLeaderPerEpoch(Histories histories) {
        super(histories);
    }

    @Override
    void onState(int brokerId, PartitionHistory history, WatchedLog log, PartitionState before, PartitionState now) {
        if (now instanceof Leader leader) {
            Integer known = history.leaders.putIfAbsent(leader.leaderEpoch(), brokerId);
            if (known != null && known != brokerId) {
                violated("brokers " + known + " and " + brokerId + " both lead " + history + " in leader epoch "
                        + leader.leaderEpoch());
            }
        }
    }
}
