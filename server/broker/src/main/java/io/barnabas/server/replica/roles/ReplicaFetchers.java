package io.barnabas.server.replica.roles;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.replica.hosted.OwnedPartition;
import java.util.Map;

/**
 * Replicates partitions from their leaders. It is called in order on the thread that applies the controller's requests,
 * and must not block.
 */
public interface ReplicaFetchers {

    /**
     * Makes the partition fetch from this leader in this leader epoch. It may be called again for the same epoch.
     *
     * @param topicId {@link Uuid#ZERO_UUID} when unknown
     * @param leaderId never -1
     */
    void follow(OwnedPartition partition, Uuid topicId, int leaderId, int leaderEpoch);

    /**
     * Stops fetching a partition that leads, was stopped, has no leader, or whose log directory failed. A response in flight may still
     * arrive at the partition, which ignores responses of another leader epoch.
     */
    void unfollow(TopicPartition partition);

    /** The partitions that make no progress, with the error that each keeps getting. Thread-safe. */
    Map<TopicPartition, Errors> stuck();
}
