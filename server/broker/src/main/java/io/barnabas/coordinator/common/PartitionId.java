package io.barnabas.coordinator.common;

import io.barnabas.common.Uuid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;

/** A partition by the id of its topic, as Kafka 4's groups name it. */
public record PartitionId(Uuid topicId, int index) implements Comparable<PartitionId> {
    @Override
    public int compareTo(PartitionId other) {
        int byTopic = topicId.compareTo(other.topicId);
        return byTopic != 0 ? byTopic : Integer.compare(index, other.index);
    }

    /** Converts partitions to the structs of a message, one for each topic, in the order of their first partitions. */
    public static <T> List<T> toTopics(Collection<PartitionId> partitions, BiFunction<Uuid, List<Integer>, T> struct) {
        Map<Uuid, List<Integer>> byTopic = new LinkedHashMap<>();
        for (PartitionId partition : partitions) {
            byTopic.computeIfAbsent(partition.topicId, id -> new ArrayList<>()).add(partition.index);
        }
        List<T> topics = new ArrayList<>(byTopic.size());
        byTopic.forEach((topicId, indexes) -> topics.add(struct.apply(topicId, indexes)));
        return topics;
    }

    /** The reverse of {@link #toTopics}. */
    public static <T> NavigableSet<PartitionId> fromTopics(
            List<T> topics, Function<T, Uuid> topicId, Function<T, List<Integer>> indexes) {
        NavigableSet<PartitionId> partitions = new TreeSet<>();
        for (T topic : topics) {
            indexes.apply(topic).forEach(index -> partitions.add(new PartitionId(topicId.apply(topic), index)));
        }
        return partitions;
    }

    @Override
    public String toString() {
        return topicId + "-" + index;
    }
}
