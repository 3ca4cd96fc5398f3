package io.barnabas.server.replica;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.replica.hosted.OwnedPartition;
import io.barnabas.server.replica.roles.ReplicaFetchers;
import java.util.Map;

/** Fetches nothing. */
public final class NoFetchers implements ReplicaFetchers {
    @Override
    public void follow(OwnedPartition partition, Uuid topicId, int leaderId, int leaderEpoch) {}

    @Override
    public void unfollow(TopicPartition partition) {}

    @Override
    public Map<TopicPartition, Errors> stuck() {
        return Map.of();
    }
}
