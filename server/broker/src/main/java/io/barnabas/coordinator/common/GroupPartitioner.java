package io.barnabas.coordinator.common;

/** Finds the partition of {@code __consumer_offsets} that stores a group. */
public final class GroupPartitioner {
    private GroupPartitioner() {}

    /**
     * The group's partition, as Kafka chooses it.
     *
     * @param partitions the topic's number of partitions, at least 1
     */
    public static int partitionFor(String groupId, int partitions) {
        int hash = groupId.hashCode();
        // Integer.MIN_VALUE has no absolute value and counts as 0.
        return (hash == Integer.MIN_VALUE ? 0 : Math.abs(hash)) % partitions;
    }
}
