package io.barnabas.clients;

import io.barnabas.common.Node;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.protocol.Errors;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The cluster as a broker described it. Immutable.
 *
 * @param clusterId null if the broker is too old to send it
 * @param controllerId broker id, -1 for none
 * @param nodes the brokers alive, by id
 * @param topics the topics that were asked for, by name
 */
public record ClusterMetadata(
        String clusterId, int controllerId, Map<Integer, Node> nodes, Map<String, TopicMetadata> topics) {
    private static final ClusterMetadata EMPTY = new ClusterMetadata(null, -1, Map.of(), Map.of());

    /** Before the first answer. */
    public static ClusterMetadata empty() {
        return EMPTY;
    }

    /** Reads a response. */
    public static ClusterMetadata of(MetadataResponseData response) {
        Map<Integer, Node> nodes = new HashMap<>();
        for (MetadataResponseData.MetadataResponseBroker broker : response.brokers()) {
            nodes.put(broker.nodeId(), new Node(broker.nodeId(), broker.host(), broker.port(), broker.rack()));
        }
        Map<String, TopicMetadata> topics = new HashMap<>();
        for (MetadataResponseData.MetadataResponseTopic topic : response.topics()) {
            if (topic.name() != null) {
                topics.put(topic.name(), topic(topic));
            }
        }
        return new ClusterMetadata(response.clusterId(), response.controllerId(), nodes, topics);
    }

    /** Reads one topic of a response. */
    public static TopicMetadata topic(MetadataResponseData.MetadataResponseTopic topic) {
        List<PartitionMetadata> partitions = new ArrayList<>(topic.partitions().size());
        for (MetadataResponseData.MetadataResponsePartition partition : topic.partitions()) {
            partitions.add(new PartitionMetadata(
                    Errors.forCode(partition.errorCode()),
                    partition.partitionIndex(),
                    partition.leaderId(),
                    partition.leaderEpoch(),
                    partition.replicaNodes(),
                    partition.isrNodes(),
                    partition.offlineReplicas()));
        }
        partitions.sort(Comparator.comparingInt(PartitionMetadata::partition));
        return new TopicMetadata(
                Errors.forCode(topic.errorCode()),
                topic.name(),
                topic.topicId() == null ? Uuid.ZERO_UUID : topic.topicId(),
                topic.isInternal(),
                partitions,
                topic.topicAuthorizedOperations());
    }

    /** The topic of a name, or null. */
    public TopicMetadata topic(String name) {
        return topics.get(name);
    }

    /** Returns the partition's metadata, or null if it is unknown. */
    public PartitionMetadata partition(TopicPartition partition) {
        TopicMetadata topic = topics.get(partition.topic());
        return topic == null ? null : topic.partition(partition.partition());
    }

    /** Returns the broker that leads a partition, or null if there is none or it is unknown. */
    public Node leader(TopicPartition partition) {
        PartitionMetadata metadata = partition(partition);
        return metadata == null ? null : nodes.get(metadata.leader());
    }

    /**
     * Returns the brokers whose replicas of a partition are down, if that is why it has no leader. Empty if it has a leader, or an in-sync
     * replica that is about to be elected.
     */
    public List<Integer> awaitedBrokers(PartitionMetadata partition) {
        if (nodes.containsKey(partition.leader())) {
            return List.of();
        }
        List<Integer> down = partition.replicas().stream()
                .filter(id ->
                        !nodes.containsKey(id) || partition.offlineReplicas().contains(id))
                .sorted()
                .toList();
        return down.containsAll(partition.isr()) ? down : List.of();
    }

    /** Says what is wrong with {@link #awaitedBrokers}, such as "brokers 2, 3 are down". */
    public String describeDown(Collection<Integer> brokers) {
        List<String> parts = new ArrayList<>();
        List<Integer> absent =
                brokers.stream().filter(id -> !nodes.containsKey(id)).toList();
        if (!absent.isEmpty()) {
            String ids = absent.stream().map(String::valueOf).collect(Collectors.joining(", "));
            parts.add(absent.size() == 1 ? "broker " + ids + " is down" : "brokers " + ids + " are down");
        }
        brokers.stream().filter(nodes::containsKey).forEach(id -> parts.add("broker " + id + " has offline replicas"));
        return String.join(" and ", parts);
    }

    /** Returns the number of a topic's partitions, 0 if it is unknown. */
    public int partitionCount(String name) {
        TopicMetadata topic = topics.get(name);
        return topic == null ? 0 : topic.partitions().size();
    }
}
