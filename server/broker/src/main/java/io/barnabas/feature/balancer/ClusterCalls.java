package io.barnabas.feature.balancer;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.message.AlterPartitionReassignmentsRequestData;
import io.barnabas.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import io.barnabas.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import io.barnabas.common.message.AlterPartitionReassignmentsResponseData;
import io.barnabas.common.message.AlterReplicaLogDirsRequestData;
import io.barnabas.common.message.AlterReplicaLogDirsRequestData.AlterReplicaLogDir;
import io.barnabas.common.message.AlterReplicaLogDirsRequestData.AlterReplicaLogDirTopic;
import io.barnabas.common.message.AlterReplicaLogDirsResponseData;
import io.barnabas.common.message.DescribeConfigsRequestData;
import io.barnabas.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.DescribeLogDirsRequestData;
import io.barnabas.common.message.DescribeLogDirsRequestData.DescribableLogDirTopic;
import io.barnabas.common.message.DescribeLogDirsResponseData;
import io.barnabas.common.message.ElectLeadersRequestData;
import io.barnabas.common.message.ElectLeadersResponseData;
import io.barnabas.common.message.ListPartitionReassignmentsRequestData;
import io.barnabas.common.message.ListPartitionReassignmentsResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.PartitionOffsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The balancer's requests to brokers, which Apache's serve too. The futures complete on the loop, within seconds. */
final class ClusterCalls implements AutoCloseable {
    /** The time-out in requests to the controller. It is shorter than that of {@link BrokerClient}, which closes the connection. */
    private static final int TIMEOUT_MS = 3_000;

    private static final byte BROKER_RESOURCE = 4;

    private final BrokerClient brokers;
    private final Supplier<MetadataImage> metadata;
    private final PartitionOffsets offsets;
    private final Loop loop;

    ClusterCalls(BrokerClient brokers, Supplier<MetadataImage> metadata, Loop loop) {
        this.brokers = brokers;
        this.metadata = metadata;
        this.offsets = new PartitionOffsets(brokers, metadata);
        this.loop = loop;
    }

    MetadataImage metadata() {
        return metadata.get();
    }

    /** Looks up the partitions' offsets for a timestamp with {@link PartitionOffsets}. */
    CompletableFuture<Map<TopicPartition, Long>> offsets(Collection<TopicPartition> partitions, long time) {
        return offsets.send(partitions, time).thenApplyAsync(found -> found, loop);
    }

    /**
     * Describes the log directories of brokers. It leaves out the brokers that do not respond.
     *
     * @param partitions null for all
     */
    CompletableFuture<Map<Integer, LogDirs>> logDirs(Set<Integer> ids, @Nullable Set<TopicPartition> partitions) {
        DescribeLogDirsRequestData request = new DescribeLogDirsRequestData()
                .setTopics(
                        partitions == null
                                ? null
                                : byTopic(partitions, (topic, indexes) -> new DescribableLogDirTopic()
                                        .setTopic(topic)
                                        .setPartitions(indexes)));
        Map<Integer, LogDirs> found = new TreeMap<>();
        List<CompletableFuture<?>> answers = new ArrayList<>();
        for (int id : ids) {
            answers.add(this.<DescribeLogDirsResponseData>send(id, request, 4).handle((response, unanswered) -> {
                if (response != null) {
                    throwIfError(response.errorCode(), "Broker " + id + " does not describe its log directories");
                    found.put(id, LogDirs.of(response));
                }
                return null;
            }));
        }
        return Futures.all(answers).thenApply(nothing -> found);
    }

    /** Describes the log directories of all live brokers, with all partitions. */
    CompletableFuture<Map<Integer, LogDirs>> allLogDirs() {
        return logDirs(metadata().brokers().keySet(), null);
    }

    /** The value of a setting on each live broker. Those that do not describe it are left out. */
    CompletableFuture<Map<Integer, String>> brokerSetting(String setting) {
        Map<Integer, String> found = new TreeMap<>();
        List<CompletableFuture<?>> responses = new ArrayList<>();
        for (int id : metadata().brokers().keySet()) {
            ApiMessage request = new DescribeConfigsRequestData()
                    .setResources(List.of(new DescribeConfigsResource()
                            .setResourceType(BROKER_RESOURCE)
                            .setResourceName(Integer.toString(id))
                            .setConfigurationKeys(List.of(setting))));
            responses.add(this.<DescribeConfigsResponseData>send(id, request, 4)
                    .thenAccept(response -> response.results().stream()
                            .flatMap(result -> result.configs().stream())
                            .forEach(config -> found.put(id, config.value()))));
        }
        return Futures.allSettled(responses).thenApply(nothing -> found);
    }

    /** Lists the running reassignments, including an operator's. */
    CompletableFuture<Map<TopicPartition, ReplicaAssignment>> reassignments() {
        ApiMessage request = new ListPartitionReassignmentsRequestData()
                .setTimeoutMs(TIMEOUT_MS)
                .setTopics(null);
        return this.<ListPartitionReassignmentsResponseData>toController(request, 0)
                .thenApply(response -> {
                    throwIfError(response.errorCode(), "The controller does not list the reassignments");
                    Map<TopicPartition, ReplicaAssignment> running = new HashMap<>();
                    response.topics().forEach(topic -> topic.partitions()
                            .forEach(each -> running.put(
                                    new TopicPartition(topic.name(), each.partitionIndex()),
                                    new ReplicaAssignment(
                                            each.replicas(), each.addingReplicas(), each.removingReplicas()))));
                    return running;
                });
    }

    /**
     * Starts and cancels reassignments.
     *
     * @param targets the new replicas; an empty list cancels
     * @return the refusals
     */
    CompletableFuture<Map<TopicPartition, Errors>> reassign(Map<TopicPartition, List<Integer>> targets) {
        Map<TopicPartition, Errors> refused = new TreeMap<>();
        if (targets.isEmpty()) {
            return CompletableFuture.completedFuture(refused);
        }
        ApiMessage request = new AlterPartitionReassignmentsRequestData()
                .setTimeoutMs(TIMEOUT_MS)
                .setTopics(byTopic(targets.keySet(), (topic, indexes) -> new ReassignableTopic()
                        .setName(topic)
                        .setPartitions(indexes.stream()
                                .map(index ->
                                        target(index, requireNonNull(targets.get(new TopicPartition(topic, index)))))
                                .toList())));
        return this.<AlterPartitionReassignmentsResponseData>toController(request, 0)
                .thenApply(response -> {
                    throwIfError(response.errorCode(), "The controller does not reassign partitions");
                    response.responses().forEach(topic -> topic.partitions()
                            .forEach(each -> addError(refused, topic.name(), each.partitionIndex(), each.errorCode())));
                    return refused;
                });
    }

    private static ReassignablePartition target(int index, List<Integer> replicas) {
        return new ReassignablePartition().setPartitionIndex(index).setReplicas(replicas.isEmpty() ? null : replicas);
    }

    /** Assigns replicas to a log directory of a broker, including replicas that it gets only later. Returns the refusals. */
    CompletableFuture<Map<TopicPartition, Errors>> moveToDir(int broker, String dir, Set<TopicPartition> partitions) {
        ApiMessage request = new AlterReplicaLogDirsRequestData()
                .setDirs(List.of(new AlterReplicaLogDir()
                        .setPath(dir)
                        .setTopics(byTopic(partitions, (topic, indexes) -> new AlterReplicaLogDirTopic()
                                .setName(topic)
                                .setPartitions(indexes)))));
        return this.<AlterReplicaLogDirsResponseData>send(broker, request, 2).thenApply(response -> {
            Map<TopicPartition, Errors> refused = new TreeMap<>();
            response.results().forEach(topic -> topic.partitions()
                    .forEach(each -> addError(refused, topic.topicName(), each.partitionIndex(), each.errorCode())));
            // The answer for a replica that the broker does not have yet. It remembers the directory.
            refused.values().removeIf(error -> error == Errors.REPLICA_NOT_AVAILABLE);
            return refused;
        });
    }

    /**
     * Requests the election of the preferred leaders, and returns the partitions where that replica is damaged. The caller sees the other
     * outcomes in the state of the partitions.
     */
    CompletableFuture<List<TopicPartition>> electPreferred(Set<TopicPartition> partitions) {
        if (partitions.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        ApiMessage request = new ElectLeadersRequestData()
                .setTimeoutMs(TIMEOUT_MS)
                .setTopicPartitions(
                        byTopic(partitions, (topic, indexes) -> new ElectLeadersRequestData.TopicPartitions()
                                .setTopic(topic)
                                .setPartitions(indexes)));
        return this.<ElectLeadersResponseData>toController(request, 2)
                .thenApply(response -> response.replicaElectionResults().stream()
                        .flatMap(topic -> topic.partitionResult().stream()
                                .filter(result -> result.errorCode() == Errors.KAFKA_STORAGE_ERROR.code())
                                .map(result -> new TopicPartition(topic.topic(), result.partitionId())))
                        .toList())
                .exceptionally(unanswered -> List.of());
    }

    private <T extends ApiMessage> CompletableFuture<T> toController(ApiMessage request, int maxVersion) {
        int controller = metadata.get().controllerId();
        return controller < 0
                ? CompletableFuture.failedFuture(
                        new ApiException(Errors.NOT_CONTROLLER, "The cluster has no controller"))
                : send(controller, request, maxVersion);
    }

    private <T extends ApiMessage> CompletableFuture<T> send(int broker, ApiMessage request, int maxVersion) {
        return brokers.send(broker, request, maxVersion, (T response) -> response)
                .handleAsync(
                        (response, thrown) -> {
                            if (thrown != null) {
                                throw new ApiException(
                                        Errors.BROKER_NOT_AVAILABLE,
                                        "Broker " + broker + " does not answer: "
                                                + Futures.cause(thrown).getMessage());
                            }
                            return response;
                        },
                        loop);
    }

    private static void throwIfError(short code, String what) {
        Errors error = Errors.forCode(code);
        if (error == Errors.CLUSTER_AUTHORIZATION_FAILED) {
            throw new ApiException(
                    error,
                    what
                            + ". Add the brokers' principal to super.users, or allow it Describe and Alter on the cluster");
        }
        if (error != Errors.NONE) {
            throw new ApiException(error, what + ": " + error.name());
        }
    }

    private static void addError(Map<TopicPartition, Errors> errors, String topic, int partition, short code) {
        if (code != Errors.NONE.code()) {
            errors.put(new TopicPartition(topic, partition), Errors.forCode(code));
        }
    }

    private static <T> List<T> byTopic(Set<TopicPartition> partitions, BiFunction<String, List<Integer>, T> element) {
        Map<String, List<Integer>> indexes = new TreeMap<>();
        partitions.forEach(each -> indexes.computeIfAbsent(each.topic(), topic -> new ArrayList<>())
                .add(each.partition()));
        List<T> elements = new ArrayList<>();
        indexes.forEach((topic, ofTopic) -> elements.add(element.apply(topic, ofTopic)));
        return elements;
    }

    @Override
    public void close() {
        brokers.close();
    }
}
