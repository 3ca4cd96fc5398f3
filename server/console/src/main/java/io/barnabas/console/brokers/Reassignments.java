package io.barnabas.console.brokers;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ListPartitionReassignmentsRequestData;
import io.barnabas.common.message.ListPartitionReassignmentsResponseData;
import io.barnabas.common.message.ListPartitionReassignmentsResponseData.OngoingPartitionReassignment;
import io.barnabas.common.protocol.Errors;
import io.barnabas.console.cluster.ReplicaSizes;
import io.barnabas.console.cluster.ReplicaSizes.ReplicaSize;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.server.link.BrokerClient;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Asks the controller which partitions move to other brokers, and the brokers how far they are. */
final class Reassignments {
    /** Moves that are shown. */
    static final int MAX_ROWS = 100;

    private static final int TIMEOUT_MS = 5_000;

    private final BrokerClient brokers;
    private final ReplicaSizes sizes;

    Reassignments(BrokerClient brokers, ReplicaSizes sizes) {
        this.brokers = brokers;
        this.sizes = sizes;
    }

    /** All moves at one time. */
    record Listing(int count, List<Move> first) {}

    /** Null if the controller does not answer. */
    Listing list(MetadataImage metadata) {
        ListPartitionReassignmentsResponseData response = BrokerClient.await(brokers.send(
                metadata.controllerId(),
                new ListPartitionReassignmentsRequestData()
                        .setTimeoutMs(TIMEOUT_MS)
                        .setTopics(null),
                0,
                (ListPartitionReassignmentsResponseData read) -> read));
        if (response == null || response.errorCode() != Errors.NONE.code()) {
            return null;
        }
        Map<TopicPartition, OngoingPartitionReassignment> moving = new TreeMap<>();
        response.topics().forEach(topic -> topic.partitions()
                .forEach(partition ->
                        moving.put(new TopicPartition(topic.name(), partition.partitionIndex()), partition)));
        List<TopicPartition> shown = moving.keySet().stream().limit(MAX_ROWS).toList();
        Map<TopicPartition, Map<Integer, Long>> bytes = bytes(shown);
        return new Listing(
                moving.size(),
                shown.stream()
                        .map(partition -> move(
                                partition,
                                moving.get(partition),
                                metadata.partition(partition.topic(), partition.partition()),
                                bytes.getOrDefault(partition, Map.of())))
                        .toList());
    }

    /** The sizes of replicas by broker. */
    private Map<TopicPartition, Map<Integer, Long>> bytes(List<TopicPartition> partitions) {
        Map<TopicPartition, Map<Integer, Long>> bytes = new HashMap<>();
        Collection<ReplicaSize> found = sizes.request(partitions).join();
        found.forEach(size -> bytes.computeIfAbsent(size.partition(), partition -> new HashMap<>())
                .put(size.brokerId(), size.bytes()));
        return bytes;
    }

    private static Move move(
            TopicPartition partition,
            OngoingPartitionReassignment moving,
            PartitionImage state,
            Map<Integer, Long> bytes) {
        long copied = moving.addingReplicas().stream()
                .mapToLong(id -> bytes.getOrDefault(id, 0L))
                .min()
                .orElse(0);
        return new Move(
                partition,
                moving.addingReplicas(),
                moving.removingReplicas(),
                copied,
                state == null ? 0 : bytes.getOrDefault(state.leader(), 0L));
    }
}
