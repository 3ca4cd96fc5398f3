package io.barnabas.partition;

import java.util.List;

/**
 * A change of the in-sync replicas that the leader has proposed and the controller has not answered (KIP-497). Until
 * the answer either set may be valid, so the high watermark waits for the members of both. Proposals are compared by
 * identity.
 *
 * @param leaderEpoch the leadership that proposes
 * @param partitionEpoch the state it is based on
 * @param isr the set wished for, the leader among it
 * @param maximalIsr the members of either set
 * @param expands whether a replica joins; else some leave
 */
public record IsrProposal(
        int leaderEpoch, int partitionEpoch, List<Integer> isr, List<Integer> maximalIsr, boolean expands) {
    public IsrProposal {
        isr = List.copyOf(isr);
        maximalIsr = List.copyOf(maximalIsr);
    }
}
