package io.barnabas.console.cluster;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.message.DescribeLogDirsRequestData;
import io.barnabas.common.message.DescribeLogDirsRequestData.DescribableLogDirTopic;
import io.barnabas.common.message.DescribeLogDirsResponseData;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.server.link.BrokerClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

/** Asks brokers for the sizes of their replicas. Thread-safe. */
public final class ReplicaSizes {
    private static final int MAX_VERSION = 1;

    private final BrokerClient brokers;
    private final Supplier<MetadataImage> metadata;

    public ReplicaSizes(BrokerClient brokers, Supplier<MetadataImage> metadata) {
        this.brokers = brokers;
        this.metadata = metadata;
    }

    /** The disk space that one replica of a partition takes. */
    public record ReplicaSize(TopicPartition partition, int brokerId, long bytes) {}

    /** Asks for all replicas of partitions. The result lacks those of brokers that do not answer. It does not fail. */
    public CompletableFuture<Collection<ReplicaSize>> request(Collection<TopicPartition> partitions) {
        MetadataImage image = metadata.get();
        Map<Integer, Map<String, DescribableLogDirTopic>> byBroker = new HashMap<>();
        for (TopicPartition partition : partitions) {
            PartitionImage state = image.partition(partition);
            for (int replica : state == null ? List.<Integer>of() : state.replicas()) {
                byBroker.computeIfAbsent(replica, id -> new LinkedHashMap<>())
                        .computeIfAbsent(partition.topic(), name -> new DescribableLogDirTopic().setTopic(name))
                        .partitions()
                        .add(partition.partition());
            }
        }
        Map<Integer, DescribeLogDirsRequestData> requests = new HashMap<>();
        byBroker.forEach((broker, wanted) ->
                requests.put(broker, new DescribeLogDirsRequestData().setTopics(new ArrayList<>(wanted.values()))));
        return send(requests);
    }

    /** The same for all topics. */
    public CompletableFuture<Collection<ReplicaSize>> requestAll() {
        Map<Integer, DescribeLogDirsRequestData> requests = new HashMap<>();
        metadata.get()
                .brokers()
                .keySet()
                .forEach(broker -> requests.put(broker, new DescribeLogDirsRequestData().setTopics(null)));
        return send(requests);
    }

    private CompletableFuture<Collection<ReplicaSize>> send(Map<Integer, DescribeLogDirsRequestData> requests) {
        Queue<ReplicaSize> sizes = new ConcurrentLinkedQueue<>();
        List<CompletableFuture<Void>> answers = new ArrayList<>();
        requests.forEach((broker, request) ->
                answers.add(brokers.send(broker, request, MAX_VERSION, (DescribeLogDirsResponseData response) -> {
                    add(broker, response, sizes);
                    return null;
                })));
        return Futures.all(answers).handle((nothing, failure) -> sizes);
    }

    private static void add(int broker, DescribeLogDirsResponseData response, Queue<ReplicaSize> sizes) {
        response.results().forEach(directory -> directory.topics().forEach(topic -> topic.partitions()
                .forEach(partition -> {
                    // A replica that moves to another disk is there twice. The new copy does not count until it is
                    // complete.
                    if (!partition.isFutureKey()) {
                        sizes.add(new ReplicaSize(
                                new TopicPartition(topic.name(), partition.partitionIndex()),
                                broker,
                                partition.partitionSize()));
                    }
                })));
    }
}
