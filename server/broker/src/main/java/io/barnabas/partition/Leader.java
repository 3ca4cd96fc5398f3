package io.barnabas.partition;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * This broker leads.
 *
 * @param leaderId this broker
 * @param leaderEpoch epoch of this leadership
 * @param leadingSinceEpoch first epoch since which this broker has led in every epoch. Its log still has all records that
 *     it appended since then
 * @param leaderEpochStartOffset log end offset when this leadership began: below it the high watermark may lag
 * @param partitionEpoch version of the partition's znode
 * @param isr in-sync replicas as the controller has last confirmed them, this broker among them
 * @param followers the other replicas and their known progress
 * @param pending a proposed change of the in-sync set that waits for the controller
 */
public record Leader(
        int leaderId,
        int leaderEpoch,
        int leadingSinceEpoch,
        long leaderEpochStartOffset,
        int partitionEpoch,
        List<Integer> isr,
        List<Replica> followers,
        @Nullable IsrProposal pending)
        implements PartitionState {
    public Leader {
        isr = List.copyOf(isr);
        followers = List.copyOf(followers);
    }

    /**
     * A new leadership. The followers' progress is unknown. In-sync replicas get the full time limit to fetch.
     *
     * @param before what the broker was
     */
    static Leader begin(
            PartitionState before, LeaderAndIsrState leaderAndIsr, int localBrokerId, long logEndOffset, long nowMs) {
        List<Replica> followers = new ArrayList<>(leaderAndIsr.replicas().size());
        for (int replica : leaderAndIsr.replicas()) {
            if (replica != localBrokerId) {
                boolean inSync = leaderAndIsr.isr().contains(replica);
                followers.add(new Replica(replica, Replica.Progress.unknown(inSync ? nowMs : 0)));
            }
        }
        // Another broker may have led in an epoch that this one has not heard of. Its transaction markers would fence
        // those of a coordinator that kept its first epoch.
        int since = before instanceof Leader leader && leader.leaderEpoch + 1 == leaderAndIsr.leaderEpoch()
                ? leader.leadingSinceEpoch
                : leaderAndIsr.leaderEpoch();
        return new Leader(
                localBrokerId,
                leaderAndIsr.leaderEpoch(),
                since,
                logEndOffset,
                leaderAndIsr.partitionEpoch(),
                leaderAndIsr.isr(),
                followers,
                null);
    }

    /**
     * The same leadership with another in-sync set or assignment. Known progress is kept. A newer partition state ends
     * a pending proposal. A repeated state does not.
     */
    Leader with(LeaderAndIsrState leaderAndIsr) {
        if (leaderAndIsr.partitionEpoch() == partitionEpoch) {
            return this;
        }
        List<Replica> next = new ArrayList<>(leaderAndIsr.replicas().size());
        for (int replica : leaderAndIsr.replicas()) {
            if (replica != leaderId) {
                Replica known = follower(replica);
                next.add(known != null ? known : new Replica(replica, Replica.Progress.unknown(0)));
            }
        }
        return with(leaderAndIsr.partitionEpoch(), leaderAndIsr.isr(), next, null);
    }

    /** The same leadership with a proposal that waits for the controller. */
    Leader withPending(@Nullable IsrProposal proposal) {
        return with(partitionEpoch, isr, followers, proposal);
    }

    /** The same leadership with what the controller confirmed. */
    Leader withIsr(List<Integer> confirmed, int newPartitionEpoch) {
        return with(newPartitionEpoch, confirmed, followers, null);
    }

    private Leader with(
            int newPartitionEpoch, List<Integer> newIsr, List<Replica> newFollowers, @Nullable IsrProposal proposal) {
        return new Leader(
                leaderId,
                leaderEpoch,
                leadingSinceEpoch,
                leaderEpochStartOffset,
                newPartitionEpoch,
                newIsr,
                newFollowers,
                proposal);
    }

    /** All replicas that are in sync or may be by now. */
    public List<Integer> maximalIsr() {
        return pending == null ? isr : pending.maximalIsr();
    }

    /** Whether that broker is in the in-sync set that was confirmed. */
    public boolean isInSync(int brokerId) {
        return contains(isr, brokerId);
    }

    /** Whether that broker is in the in-sync set, or may be by now. */
    public boolean mayBeInSync(int brokerId) {
        return contains(maximalIsr(), brokerId);
    }

    private static boolean contains(List<Integer> ids, int brokerId) {
        for (int i = 0; i < ids.size(); i++) {
            if (ids.get(i) == brokerId) {
                return true;
            }
        }
        return false;
    }

    /** The follower on that broker, or null when it has no replica of this partition. */
    public @Nullable Replica follower(int brokerId) {
        for (int i = 0; i < followers.size(); i++) {
            if (followers.get(i).brokerId() == brokerId) {
                return followers.get(i);
            }
        }
        return null;
    }

    /** min.insync.replicas, but never more than there are replicas: a topic with one replica stays writable. */
    public int effectiveMinInSyncReplicas(int configured) {
        return Math.min(configured, followers.size() + 1);
    }
}
