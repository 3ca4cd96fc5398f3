package io.barnabas.coordination.broker;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.metadata.TopicAssignment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;

/** Reads the replicas and the state of partitions, which a broker's metadata may not have yet. */
final class StoredPartitions {
    private StoredPartitions() {}

    /** Reads these partitions. Leaves out those that are missing, and those that the filter refuses. */
    static CompletableFuture<Map<TopicPartition, PartitionImage>> read(
            MetadataStore store, Set<TopicPartition> wanted, BiPredicate<TopicPartition, TopicAssignment> filter) {
        List<TopicPartition> partitions = List.copyOf(wanted);
        List<String> topics =
                partitions.stream().map(TopicPartition::topic).distinct().toList();
        // One by one, because the node of a topic can be large.
        CompletableFuture<List<Optional<Node>>> topicNodes = Futures.values(topics.stream()
                .map(topic -> StoreFutures.optional(store.get(TopicZNode.path(topic))))
                .toList());
        CompletableFuture<List<Optional<Node>>> states = store.getAll(
                partitions.stream().map(TopicPartitionZNode::statePath).toList());
        return Futures.all(List.of(topicNodes, states)).thenApply(nothing -> {
            Map<String, TopicAssignment> assignments = new HashMap<>();
            for (int i = 0; i < topics.size(); i++) {
                String topic = topics.get(i);
                topicNodes
                        .join()
                        .get(i)
                        .ifPresent(node -> assignments.put(topic, TopicZNode.decode(topic, node.data())));
            }
            return images(partitions, assignments, states.join(), filter);
        });
    }

    private static Map<TopicPartition, PartitionImage> images(
            List<TopicPartition> partitions,
            Map<String, TopicAssignment> topics,
            List<Optional<Node>> states,
            BiPredicate<TopicPartition, TopicAssignment> filter) {
        Map<TopicPartition, PartitionImage> images = new HashMap<>();
        for (int i = 0; i < partitions.size(); i++) {
            TopicPartition name = partitions.get(i);
            TopicAssignment topic = topics.get(name.topic());
            ReplicaAssignment assignment = topic == null || !filter.test(name, topic)
                    ? null
                    : topic.partitions().get(name.partition());
            Node state = states.get(i).orElse(null);
            if (assignment != null && state != null) {
                PartitionRegistration registration = TopicPartitionZNode.decode(
                        name, state.data(), state.stat().version());
                images.put(
                        name,
                        new PartitionImage(name.partition(), assignment)
                                .withRegistration(registration, state.stat().mzxid()));
            }
        }
        return images;
    }
}
