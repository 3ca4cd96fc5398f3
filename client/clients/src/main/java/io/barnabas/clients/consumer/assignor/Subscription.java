package io.barnabas.clients.consumer.assignor;

import io.barnabas.common.TopicPartition;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * The subscription that one member sends to the group leader.
 *
 * @param topics the subscribed topics
 * @param userData the assignor's own, or null
 * @param ownedPartitions what it reads now (KIP-429)
 * @param generationId the generation of the current assignment; -1 if there is none
 * @param rackId where it is (KIP-881), or null
 * @param groupInstanceId the id of a static member; not part of the bytes
 */
public record Subscription(
        List<String> topics,
        ByteBuffer userData,
        List<TopicPartition> ownedPartitions,
        int generationId,
        String rackId,
        Optional<String> groupInstanceId) {
    /** Generation of a member that does not report one. */
    public static final int NO_GENERATION = -1;

    /** The subscription of a new member. */
    public Subscription(List<String> topics) {
        this(topics, null, List.of(), NO_GENERATION, null, Optional.empty());
    }

    /** The same subscription with a group instance id. */
    public Subscription of(String instanceId) {
        return new Subscription(
                topics, userData, ownedPartitions, generationId, rackId, Optional.ofNullable(instanceId));
    }
}
