package io.barnabas.server.replica;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.LeaderAndIsr;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sends a leader's ISR changes to the controller, which accepts or rejects them (AlterPartition, KIP-497). */
public interface InSyncReplicas {
    /**
     * A leader's proposal.
     *
     * @param topicId {@link Uuid#ZERO_UUID} when unknown
     * @param leaderEpoch the epoch it leads in
     * @param partitionEpoch the state it is based on
     * @param isr the proposed set, the leader among it
     * @param brokerEpochs the broker epoch of each member of the set; -1 where unknown (KIP-903)
     * @param leaderRecoveryState {@link LeaderAndIsr#RECOVERED} or {@link LeaderAndIsr#RECOVERING}
     */
    record Proposal(
            TopicPartition partition,
            Uuid topicId,
            int leaderEpoch,
            int partitionEpoch,
            List<Integer> isr,
            List<Long> brokerEpochs,
            byte leaderRecoveryState) {}

    /** Receives the controller's response to a proposal. */
    @FunctionalInterface
    interface Verdict {
        /**
         * Receives the result, on any thread.
         *
         * @param error NONE, or why it was refused
         * @param state the state now; null with an error
         */
        void onVerdict(Errors error, @Nullable LeaderAndIsr state);
    }

    /** Sends the proposal, and retries until the controller responds. Proposals close in time share a request. */
    void propose(Proposal proposal, Verdict verdict);
}
