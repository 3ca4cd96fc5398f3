package io.barnabas.coordinator.group.assignor;

import io.barnabas.common.Uuid;
import io.barnabas.coordinator.common.PartitionId;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * A member as an assignor sees it.
 *
 * @param name orders the members. For a static member it is the instance id, so that a restart changes nothing
 * @param topics the partition count of each subscribed topic
 * @param current its present target. It may have partitions that no longer exist, or that another member has too
 */
public record Subscriber(String name, SortedMap<Uuid, Integer> topics, SortedSet<PartitionId> current) {
    boolean mayHave(PartitionId partition) {
        return partition.index() < topics.getOrDefault(partition.topicId(), 0);
    }
}
