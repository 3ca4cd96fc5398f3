package io.barnabas.server.replica;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.replica.hosted.OwnedPartition;
import io.barnabas.server.replica.roles.ReplicaFetchers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Remembers what the fetchers are told and what is proposed to the controller. */
public final class FakePeers implements ReplicaFetchers, InSyncReplicas {
    /** A proposal, and where the test answers it. */
    record Proposed(Proposal proposal, Verdict verdict) {}

    /** {@code follow orders-0 of 1 in epoch 3}, {@code unfollow orders-0}. */
    public final List<String> notified = new ArrayList<>();

    public final Map<TopicPartition, Errors> stuck = new HashMap<>();

    final List<Proposed> proposals = new ArrayList<>();

    @Override
    public void follow(OwnedPartition partition, Uuid topicId, int leaderId, int leaderEpoch) {
        notified.add(
                "follow " + partition.partition().topicPartition() + " of " + leaderId + " in epoch " + leaderEpoch);
    }

    @Override
    public void unfollow(TopicPartition partition) {
        notified.add("unfollow " + partition);
    }

    @Override
    public void propose(Proposal proposal, Verdict verdict) {
        proposals.add(new Proposed(proposal, verdict));
    }

    @Override
    public Map<TopicPartition, Errors> stuck() {
        return stuck;
    }
}
