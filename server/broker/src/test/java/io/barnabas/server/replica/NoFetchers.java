package io.barnabas.server.replica;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;

/** Fetches nothing. */
public final class NoFetchers implements ReplicaFetchers {
    @Override
    public void follow(OwnedPartition partition, Uuid topicId, int leaderId, int leaderEpoch) {}

    @Override
    public void unfollow(TopicPartition partition) {}
}
