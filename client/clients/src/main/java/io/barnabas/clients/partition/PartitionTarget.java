package io.barnabas.clients.partition;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;

/**
 * A partition, and how a {@link LeaderClient} reads it.
 *
 * @param topicId the id that the topic must have; {@link Uuid#ZERO_UUID} for whichever topic has the name
 * @param readCommitted whether offsets and fetches end at the last stable offset
 * @param checksLeaderEpoch whether a broker must refuse a read if its leader epoch is not that of the client's metadata
 */
public record PartitionTarget(
        TopicPartition partition, Uuid topicId, boolean readCommitted, boolean checksLeaderEpoch) {
    /** Reads all records of whichever topic has the name, also of one that was created again. */
    public static PartitionTarget byName(TopicPartition partition) {
        return new PartitionTarget(partition, Uuid.ZERO_UUID, false, false);
    }

    /** Reads with {@code read_committed}, and only from the current leader of the topic with this id. */
    public static PartitionTarget committed(TopicPartition partition, Uuid topicId) {
        return new PartitionTarget(partition, topicId, true, true);
    }

    boolean hasTopicId() {
        return !topicId.equals(Uuid.ZERO_UUID);
    }
}
