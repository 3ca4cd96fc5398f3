package io.barnabas.partition;

import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.storage.log.PartitionLog;
import io.barnabas.storage.log.epoch.EpochEndOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the followers of a partition for its leader, and the in-sync replicas among them. A change of the set is
 * proposed to the controller, which confirms or refuses it. Until then {@link Leader#pending} holds the proposal.
 *
 * <p>Its methods do nothing while this broker is not the leader.
 *
 * <p>The invariant is that every replica which the controller may elect from the ISR has all records below the high watermark. While a
 * proposal is pending, the leader cannot know whether the controller has stored it. So the high watermark waits for the members of both the
 * old and the proposed set: see {@link Leader#maximalIsr}.
 */
public final class InSyncSet {
    /** The effects of a follower's fetch. */
    public enum FetchOutcome {
        /** The fetch does not match this leadership or this log. The following read reports the error. */
        IGNORED,
        /** Its progress has been recorded. */
        NOTED,
        /** Its progress has been recorded, and the high watermark has moved. */
        HIGH_WATERMARK_MOVED
    }

    private final Partition partition;

    InSyncSet(Partition partition) {
        this.partition = partition;
    }

    /**
     * A follower has fetched. Its log contains everything below its fetch offset. If that is impossible, its progress
     * becomes unknown.
     */
    public FetchOutcome onFollowerFetch(FollowerFetch fetch) {
        assert partition.isOnOwner();
        if (!(partition.state() instanceof Leader leader) || leader.leaderEpoch() != fetch.leaderEpoch()) {
            return FetchOutcome.IGNORED;
        }
        Replica follower = leader.follower(fetch.brokerId());
        if (follower == null || follower.progress().isNewerThan(fetch.brokerEpoch())) {
            return FetchOutcome.IGNORED;
        }
        PartitionLog log = partition.log();
        // A diverging log has other records below its fetch offset, so that offset must not move the high watermark.
        // For example, a former leader fetches at 120 with the last epoch 4, but in this log epoch 4 ends at 100. That
        // follower has none of this log's records from 100 on.
        if (!agrees(log, fetch)) {
            follower.onDisagreement();
            return FetchOutcome.IGNORED;
        }
        follower.onFetch(fetch, partition.nowMs(), log.logEndOffset());
        return partition.maybeAdvanceHighWatermark(leader) ? FetchOutcome.HIGH_WATERMARK_MOVED : FetchOutcome.NOTED;
    }

    private static boolean agrees(PartitionLog log, FollowerFetch fetch) {
        if (fetch.fetchOffset() < log.logStartOffset() || fetch.fetchOffset() > log.logEndOffset()) {
            return false;
        }
        if (fetch.lastFetchedEpoch() < 0) {
            return true;
        }
        EpochEndOffset end = log.endOffsetForEpoch(fetch.lastFetchedEpoch());
        return end.epoch() == fetch.lastFetchedEpoch() && end.endOffset() >= fetch.fetchOffset();
    }

    /**
     * Whether {@link #onFollowerFetch} would change nothing because it was called with the same values moments ago.
     * Thread-safe.
     *
     * @param followerStartOffset the follower's log start offset
     * @param isFull whether the follower's disk is full
     * @param resolutionMs how old the last time of having caught up may be
     */
    public boolean isKnown(ReadPosition fetch, long followerStartOffset, boolean isFull, long resolutionMs) {
        if (!(partition.state() instanceof Leader leader) || leader.leaderEpoch() != fetch.currentLeaderEpoch()) {
            return false;
        }
        Replica follower = leader.follower(fetch.replicaId());
        if (follower == null) {
            return false;
        }
        Replica.Progress known = follower.progress();
        return known.logEndOffset() == fetch.fetchOffset()
                && known.logStartOffset() == followerStartOffset
                && known.brokerEpoch() == fetch.replicaEpoch()
                && follower.isFull() == isFull
                && known.lastFetchLeaderEndOffset() == partition.log().logEndOffset()
                && partition.nowMs() - known.lastFetchTimeMs() < resolutionMs;
    }

    /**
     * Returns the follower if it is in sync, fetches from the log end, and that position is recorded. Else null. The
     * same fetch would only change its times, which do not matter until the log grows. They must then be updated with
     * {@link Replica#onIdleUntil}. Thread-safe.
     *
     * @param followerStartOffset the follower's log start offset
     */
    public @Nullable Replica idleFollower(ReadPosition fetch, long followerStartOffset) {
        if (!(partition.state() instanceof Leader leader) || !leader.isInSync(fetch.replicaId())) {
            return null;
        }
        Replica follower = leader.follower(fetch.replicaId());
        if (follower == null) {
            return null;
        }
        Replica.Progress known = follower.progress();
        long end = partition.log().logEndOffset();
        boolean isIdle = fetch.fetchOffset() == end
                && known.logEndOffset() == end
                && known.logStartOffset() == followerStartOffset
                && known.brokerEpoch() >= fetch.replicaEpoch();
        return isIdle ? follower : null;
    }

    /** The progress of the follower on that broker, or null if there is none. */
    public Replica.@Nullable Progress progressOf(int brokerId) {
        Replica follower = partition.state() instanceof Leader leader ? leader.follower(brokerId) : null;
        return follower == null ? null : follower.progress();
    }

    /** Whether this broker leads with fewer in-sync replicas than min.insync.replicas. Thread-safe. */
    public boolean isUnderMinIsr() {
        return partition.state() instanceof Leader leader
                && leader.isr().size()
                        < leader.effectiveMinInSyncReplicas(
                                partition.log().config().minInSyncReplicas());
    }

    /**
     * Proposes to take a follower into the set, if it may join.
     *
     * @return the proposal for the controller
     */
    public @Nullable IsrProposal maybeExpand(int brokerId) {
        assert partition.isOnOwner();
        if (!(partition.state() instanceof Leader leader)) {
            return null;
        }
        Replica follower = leader.follower(brokerId);
        if (follower == null || (follower.isFull() && !hasAllRecords(follower))) {
            return null;
        }
        // Below min.insync.replicas the high watermark waits for all replicas, while records with acks=1 still arrive.
        // For example, the leader is alone in the ISR, one replica is down, the high watermark stays at 100, and the
        // log has grown to 500. A follower that joined at 100 could be elected without 400 acknowledged records. So it
        // must reach the offset that the high watermark would have without this wait.
        long required = isUnderMinIsr()
                ? partition.nextHighWatermark(leader, partition.log())
                : partition.log().highWatermark();
        return propose(leader, IsrRules.expand(leader, follower, required, partition::isAlive));
    }

    private boolean hasAllRecords(Replica follower) {
        return follower.progress().logEndOffset() == partition.log().logEndOffset();
    }

    /**
     * The in-sync followers with disk space, if this leader has none. It is empty until all in-sync followers have the whole log, because
     * the controller may elect any of them, and records that were written with acks=1 would be lost. Thread-safe.
     */
    public List<Integer> successorsIfFull() {
        if (!(partition.state() instanceof Leader leader)
                || leader.pending() != null
                || !partition.log().isFull()) {
            return List.of();
        }
        List<Replica> inSync = leader.followers().stream()
                .filter(follower -> leader.isInSync(follower.brokerId()))
                .toList();
        return inSync.stream().allMatch(this::hasAllRecords)
                ? inSync.stream()
                        .filter(follower -> !follower.isFull())
                        .map(Replica::brokerId)
                        .toList()
                : List.of();
    }

    /** Whether {@link #maybeShrink} has something to do; from any thread. */
    public boolean needsShrink() {
        return partition.state() instanceof Leader leader
                && !leader.followers().isEmpty()
                && IsrRules.needsShrink(
                        leader, partition.log().logEndOffset(), partition.nowMs(), partition.replicaLagTimeMaxMs());
    }

    /**
     * Proposes a set without the followers that have not caught up for replica.lag.time.max.ms.
     *
     * @return the proposal for the controller
     */
    public @Nullable IsrProposal maybeShrink() {
        assert partition.isOnOwner();
        if (!(partition.state() instanceof Leader leader)) {
            return null;
        }
        long endOffset = partition.log().logEndOffset();
        return propose(leader, IsrRules.shrink(leader, endOffset, partition.nowMs(), partition.replicaLagTimeMaxMs()));
    }

    private @Nullable IsrProposal propose(Leader leader, @Nullable IsrProposal proposal) {
        if (proposal != null) {
            partition.transitionTo(leader.withPending(proposal));
        }
        return proposal;
    }

    /** Whether this is the proposal that waits for the controller's response. Others are obsolete. */
    public boolean isPending(IsrProposal proposal) {
        return partition.state() instanceof Leader leader && leader.pending() == proposal;
    }

    /**
     * The controller has accepted the proposal, or the partition had that state already. Ignored unless the proposal is
     * pending and the response belongs to this leader epoch and is not older than the known state.
     *
     * @return whether the state changed
     */
    public boolean onConfirmed(IsrProposal proposal, LeaderAndIsr confirmed) {
        assert partition.isOnOwner();
        if (!isPending(proposal)
                || confirmed.leaderEpoch() != proposal.leaderEpoch()
                || confirmed.partitionEpoch() < proposal.partitionEpoch()) {
            return false;
        }
        Leader leader = (Leader) partition.state();
        partition.transitionTo(leader.withIsr(confirmed.isr(), confirmed.partitionEpoch()));
        return true;
    }

    /** The controller has refused the proposal and will never act on it: the set is what it was. */
    public void onRefused(IsrProposal proposal) {
        assert partition.isOnOwner();
        if (isPending(proposal)) {
            partition.transitionTo(((Leader) partition.state()).withPending(null));
        }
    }
}
