package io.barnabas.tools.groups;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.ConsumerGroupDescription;
import io.barnabas.clients.admin.ConsumerGroupState;
import io.barnabas.clients.admin.ListConsumerGroupOffsetsSpec;
import io.barnabas.clients.admin.OffsetInfo;
import io.barnabas.clients.admin.OffsetSpec;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.clients.consumer.OffsetAndMetadata;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.Hints;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;

/** Sends the requests of the group commands and waits for the answers. Failures have Apache's texts. */
final class Cluster {
    static final String DESCRIBE_CALL = "describeConsumerGroups(api=FIND_COORDINATOR)";
    private static final String FETCH_CALL = "offsetFetch(api=FIND_COORDINATOR)";
    private static final String COMMIT_CALL = "offsetCommit(api=FIND_COORDINATOR)";
    private static final String OFFSETS_CALL = "listOffsets(api=METADATA)";
    private static final String TOPICS_CALL = "describeTopics";

    private final Admin admin;

    Cluster(Admin admin) {
        this.admin = admin;
    }

    Admin admin() {
        return admin;
    }

    /** Waits for the result of a call, and throws its failure as a {@link GroupCommandException}. */
    static <T> T get(CompletableFuture<T> future, String call) throws InterruptedException {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw GroupCommandException.ofCall(e.getCause(), call);
        }
    }

    /** Requests all committed offsets of the groups without waiting. Returns a future per group. */
    Map<String, CompletableFuture<Map<TopicPartition, OffsetAndMetadata>>> requestCommitted(Collection<String> groups) {
        Map<String, ListConsumerGroupOffsetsSpec> specs = new HashMap<>();
        for (String group : groups) {
            specs.put(group, ListConsumerGroupOffsetsSpec.ALL);
        }
        return admin.listConsumerGroupOffsets(specs, false);
    }

    Map<TopicPartition, OffsetAndMetadata> committed(CompletableFuture<Map<TopicPartition, OffsetAndMetadata>> asked)
            throws InterruptedException {
        return get(asked, FETCH_CALL);
    }

    Map<TopicPartition, OffsetAndMetadata> committed(String group) throws InterruptedException {
        return committed(requestCommitted(List.of(group)).get(group));
    }

    void commit(String group, Map<TopicPartition, Long> plan) throws InterruptedException {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        plan.forEach((partition, offset) -> offsets.put(partition, new OffsetAndMetadata(offset)));
        for (CompletableFuture<Void> committed :
                admin.alterConsumerGroupOffsets(group, offsets).values()) {
            get(committed, COMMIT_CALL);
        }
    }

    /** Descriptions by group, sorted by name. */
    Map<String, CompletableFuture<ConsumerGroupDescription>> requestDescriptions(Collection<String> groups) {
        return new TreeMap<>(admin.describeConsumerGroups(groups));
    }

    /** Brokers describe a share group as a dead consumer group. Those without share groups refuse the second request. */
    void throwIfShareGroup(ConsumerGroupDescription group) {
        if (group.state() == ConsumerGroupState.DEAD) {
            throwIfShareGroup(List.of(group.groupId()));
        }
    }

    void throwIfShareGroup(Collection<String> groups) {
        admin.describeShareGroups(groups).forEach((id, asked) -> {
            if (asked.handle((found, failure) -> failure == null).join()) {
                throw GroupCommandException.ofCall(
                        Errors.GROUP_ID_NOT_FOUND.exception("Group " + id + " is not a consumer group."),
                        DESCRIBE_CALL,
                        "'" + id + "' is a share group: see kafka-share-groups.sh.");
            }
        });
    }

    /** The offset of each partition, sorted by partition; -1 where there is none for the time asked. */
    Map<TopicPartition, Long> offsets(Collection<TopicPartition> partitions, OffsetSpec spec)
            throws InterruptedException {
        Map<TopicPartition, OffsetSpec> specs = new LinkedHashMap<>();
        for (TopicPartition partition : partitions) {
            specs.put(partition, spec);
        }
        Map<TopicPartition, Long> offsets = new TreeMap<>();
        for (Map.Entry<TopicPartition, CompletableFuture<OffsetInfo>> each :
                admin.listOffsets(specs).entrySet()) {
            offsets.put(each.getKey(), get(each.getValue(), OFFSETS_CALL).offset());
        }
        return offsets;
    }

    /**
     * The end offsets of those partitions whose leader answers in time. Partitions without a leader or a topic are not even requested, because the
     * admin client would wait for them until its time-out.
     */
    Map<TopicPartition, Long> availableEnds(Collection<TopicPartition> partitions) throws InterruptedException {
        var topics =
                requestTopics(partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet()));
        Map<TopicPartition, OffsetSpec> specs = new LinkedHashMap<>();
        for (TopicPartition partition : partitions) {
            if (!failsWith(topics.get(partition.topic()), Errors.UNKNOWN_TOPIC_OR_PARTITION)) {
                specs.put(partition, OffsetSpec.LATEST);
            }
        }
        // ListOffsets reports the other failures of a topic, with the texts of Apache's command.
        topics.values().stream()
                .map(asked -> asked.exceptionally(failure -> null).join())
                .filter(Objects::nonNull)
                .forEach(topic -> topic.partitions().stream()
                        .filter(each -> each.leader() == null)
                        .forEach(each -> specs.remove(new TopicPartition(topic.name(), each.partition()))));
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (var asked : admin.listOffsets(specs).entrySet()) {
            if (!failsWith(asked.getValue(), Errors.REQUEST_TIMED_OUT)) {
                ends.put(asked.getKey(), get(asked.getValue(), OFFSETS_CALL).offset());
            }
        }
        return ends;
    }

    /** Waits for the future, and returns whether it has failed with this error. */
    private static boolean failsWith(CompletableFuture<?> future, Errors error) {
        return future.handle((result, failure) -> failure != null && Errors.forException(failure) == error)
                .join();
    }

    /** Describes the topics. Returns a future per topic. */
    Map<String, CompletableFuture<TopicDescription>> requestTopics(Collection<String> topics) {
        return admin.describeTopics(topics);
    }

    /** Waits for a description. The hint names a missing topic, because the broker's message does not. */
    TopicDescription topic(String name, CompletableFuture<TopicDescription> asked) throws InterruptedException {
        try {
            return asked.get();
        } catch (ExecutionException e) {
            boolean isMissing = Errors.forException(e) == Errors.UNKNOWN_TOPIC_OR_PARTITION;
            throw GroupCommandException.ofCall(
                    e.getCause(),
                    TOPICS_CALL,
                    isMissing
                            ? "there is no topic '" + name + "'. " + Hints.of(Errors.UNKNOWN_TOPIC_OR_PARTITION)
                            : null);
        }
    }

    /**
     * Reports partitions that do not exist. Apache's command requests their offsets until its timeout.
     *
     * @throws GroupCommandException when there is no such topic or partition
     */
    void throwIfMissing(Collection<TopicPartition> partitions) throws InterruptedException {
        Set<String> names = new LinkedHashSet<>();
        for (TopicPartition partition : partitions) {
            names.add(partition.topic());
        }
        Map<String, CompletableFuture<TopicDescription>> topics = requestTopics(names);
        for (TopicPartition partition : partitions) {
            int count;
            try {
                count = topics.get(partition.topic()).get().partitions().size();
            } catch (ExecutionException e) {
                throw GroupCommandException.ofCall(
                        worded(Errors.forException(e), partition, e.getCause()), TOPICS_CALL);
            }
            if (partition.partition() < 0 || partition.partition() >= count) {
                throw GroupCommandException.of(
                        Errors.UNKNOWN_TOPIC_OR_PARTITION.exceptionName() + ": "
                                + Errors.UNKNOWN_TOPIC_OR_PARTITION.message(),
                        null,
                        "there is no partition " + partition.partition() + ": the topic '" + partition.topic()
                                + "' has the partitions 0 to " + (count - 1) + ".");
            }
        }
    }

    private static Throwable worded(Errors error, TopicPartition partition, Throwable otherwise) {
        return switch (error) {
            case UNKNOWN_TOPIC_OR_PARTITION ->
                error.exception("Failed to fetch metadata for partition " + partition + " because metadata for topic `"
                        + partition.topic() + "` could not be found");
            case INVALID_TOPIC_EXCEPTION ->
                error.exception("Failed to fetch metadata for partition " + partition + " due to invalid topic `"
                        + partition.topic() + "`");
            default -> otherwise;
        };
    }

    /** The descriptions, sorted by name. It prints nothing unless all of them have arrived. */
    static Map<String, ConsumerGroupDescription> descriptions(
            Map<String, CompletableFuture<ConsumerGroupDescription>> asked) throws InterruptedException {
        Map<String, ConsumerGroupDescription> descriptions = new TreeMap<>();
        try {
            for (Map.Entry<String, CompletableFuture<ConsumerGroupDescription>> each : asked.entrySet()) {
                descriptions.put(each.getKey(), each.getValue().get());
            }
        } catch (ExecutionException e) {
            throw GroupCommandException.ofCall(e.getCause(), DESCRIBE_CALL);
        }
        return descriptions;
    }
}
