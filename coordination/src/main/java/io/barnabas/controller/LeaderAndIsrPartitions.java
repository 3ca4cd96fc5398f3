package io.barnabas.controller;

import io.barnabas.common.TopicPartition;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * The partitions of one LeaderAndIsr request. They are kept as bits by topic, because a failover collects every replica of the
 * cluster, and sorting them costs more than building the requests.
 */
final class LeaderAndIsrPartitions {
    private final Map<String, BitSet> byTopic = new HashMap<>();
    private final Set<TopicPartition> newReplicas = new HashSet<>();

    /** Adds a partition. Its replica is new if any call has said so. */
    void add(TopicPartition partition, boolean isNew) {
        byTopic.computeIfAbsent(partition.topic(), topic -> new BitSet()).set(partition.partition());
        if (isNew) {
            newReplicas.add(partition);
        }
    }

    void removeIf(Predicate<TopicPartition> test) {
        byTopic.forEach((topic, indexes) -> {
            for (int i = indexes.nextSetBit(0); i >= 0; i = indexes.nextSetBit(i + 1)) {
                if (test.test(new TopicPartition(topic, i))) {
                    indexes.clear(i);
                }
            }
        });
        byTopic.values().removeIf(BitSet::isEmpty);
    }

    boolean isEmpty() {
        return byTopic.isEmpty();
    }

    /** Whether the replica may not exist on its broker yet. */
    boolean isNew(TopicPartition partition) {
        return newReplicas.contains(partition);
    }

    /** Visits the topics in order, each with the numbers of its partitions. */
    void forEachTopic(BiConsumer<String, BitSet> action) {
        new TreeMap<>(byTopic).forEach(action);
    }
}
