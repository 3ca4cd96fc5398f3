package io.barnabas.partition;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Decides when a replica leaves the in-sync set and when it may join. There is one proposal at a time. */
final class IsrRules {
    private IsrRules() {}

    /**
     * Proposes an in-sync set without the replicas that have lagged for too long.
     *
     * @return null when no replica must leave or a proposal is pending
     */
    static @Nullable IsrProposal shrink(Leader leader, long leaderEndOffset, long nowMs, long lagTimeMaxMs) {
        if (!needsShrink(leader, leaderEndOffset, nowMs, lagTimeMaxMs)) {
            return null;
        }
        List<Integer> remaining = new ArrayList<>(leader.isr().size());
        for (int brokerId : leader.isr()) {
            if (!isOutOfSync(leader, brokerId, leaderEndOffset, nowMs, lagTimeMaxMs)) {
                remaining.add(brokerId);
            }
        }
        // The leaving replicas still count for the high watermark, because the controller can elect them until it has
        // stored the change. For example, leader 1 proposes [1, 2] instead of [1, 2, 3]. If it committed a record
        // without broker 3 and then failed before the request arrived, broker 3 could be elected without that record.
        return new IsrProposal(leader.leaderEpoch(), leader.partitionEpoch(), remaining, leader.isr(), false);
    }

    static boolean needsShrink(Leader leader, long leaderEndOffset, long nowMs, long lagTimeMaxMs) {
        if (leader.pending() != null) {
            return false;
        }
        List<Integer> isr = leader.isr();
        for (int i = 0; i < isr.size(); i++) {
            if (isOutOfSync(leader, isr.get(i), leaderEndOffset, nowMs, lagTimeMaxMs)) {
                return true;
            }
        }
        return false;
    }

    static boolean isOutOfSync(Leader leader, int brokerId, long leaderEndOffset, long nowMs, long lagTimeMaxMs) {
        if (brokerId == leader.leaderId()) {
            return false;
        }
        Replica follower = leader.follower(brokerId);
        return follower == null || !follower.progress().isCaughtUp(leaderEndOffset, nowMs, lagTimeMaxMs);
    }

    /**
     * Proposes to add a follower to the in-sync set. Its broker must be alive. Its log must reach the high watermark and the
     * start offset of the leader epoch.
     *
     * @return null when it may not join, or a proposal is under way
     */
    static @Nullable IsrProposal expand(Leader leader, Replica follower, long highWatermark, IntPredicate isAlive) {
        int brokerId = follower.brokerId();
        if (leader.pending() != null || leader.isInSync(brokerId)) {
            return null;
        }
        long endOffset = follower.progress().logEndOffset();
        // A new leader's high watermark may lag, because it has learned it as a follower. For example, the former
        // leader has committed up to 120, but this broker took over with the high watermark 100 and the log end 120. A
        // follower at 100 lacks committed records. So it must also reach the start of this leader's epoch, which is
        // 120.
        if (endOffset < highWatermark || endOffset < leader.leaderEpochStartOffset() || !isAlive.test(brokerId)) {
            return null;
        }
        List<Integer> joined = new ArrayList<>(leader.isr());
        joined.add(brokerId);
        // The joining replica counts at once, because the controller can elect it before the response arrives.
        return new IsrProposal(leader.leaderEpoch(), leader.partitionEpoch(), joined, joined, true);
    }
}
