package io.barnabas.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.metadata.TopicAssignment;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The state of the cluster that a new controller reads before it decides anything.
 *
 * @param controllerEpoch the epoch it was elected to
 * @param liveBrokers registered brokers with their epochs
 * @param topics every topic's id and replicas
 * @param partitions the written state of partitions; those that are only assigned are missing
 * @param topicsToDelete topics marked for deletion
 * @param returned by partition, the in-sync replicas whose broker has registered again since the set was written
 * @param complete whether every topic could be read; if not, brokers must not treat missing topics as deleted
 */
public record ClusterState(
        int controllerEpoch,
        List<BrokerRegistration> liveBrokers,
        List<TopicAssignment> topics,
        Map<TopicPartition, PartitionRegistration> partitions,
        Set<String> topicsToDelete,
        Map<TopicPartition, Set<Integer>> returned,
        boolean complete) {
    public ClusterState {
        liveBrokers = List.copyOf(liveBrokers);
        topics = List.copyOf(topics);
        // Sorted, because the copies of Map.copyOf and Set.copyOf iterate in a different order in every process.
        partitions = Collections.unmodifiableMap(new TreeMap<>(partitions));
        topicsToDelete = Collections.unmodifiableSet(new TreeSet<>(topicsToDelete));
        returned = Collections.unmodifiableMap(new TreeMap<>(returned));
    }
}
