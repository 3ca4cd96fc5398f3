package io.barnabas.feature.group.rules.assignor;

import io.barnabas.common.Uuid;
import io.barnabas.coordinator.common.PartitionId;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A member as an assignor sees it.
 *
 * @param name orders the members. For a static member it is the instance id, so that a restart changes nothing
 * @param topics the partition count of each subscribed topic
 * @param current its present target. It may have partitions that no longer exist, or that another member has too
 */
public record Subscriber(String name, SortedMap<Uuid, Integer> topics, NavigableSet<PartitionId> current) {
    Stream<PartitionId> partitions() {
        return topics.entrySet().stream().flatMap(topic -> IntStream.range(0, topic.getValue())
                .mapToObj(index -> new PartitionId(topic.getKey(), index)));
    }

    boolean mayHave(PartitionId partition) {
        return partition.index() < topics.getOrDefault(partition.topicId(), 0);
    }
}
