package io.barnabas.coordination;

import io.barnabas.common.Uuid;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Creates, extends and deletes topics in the store. A future completes when the store has the change. Brokers learn of
 * it later through UpdateMetadata. Errors for clients are {@link io.barnabas.common.protocol.ApiException}s (the
 * future's cause) with Apache Kafka's messages. REQUEST_TIMED_OUT means that the store did not answer, or that
 * the topic was changed at the same time.
 */
public interface TopicAdmin {
    /**
     * A topic to create.
     *
     * @param name topic name
     * @param numPartitions number of partitions, -1 for num.partitions (or when assignments are given)
     * @param replicationFactor replicas per partition, -1 for default.replication.factor (or with assignments)
     * @param assignments broker ids by partition; empty for automatic assignment
     * @param configs overrides of topic configuration
     */
    record NewTopic(
            String name,
            int numPartitions,
            short replicationFactor,
            Map<Integer, List<Integer>> assignments,
            Map<String, String> configs) {}

    /**
     * A topic that was created, or would be with validateOnly.
     *
     * @param topicId zero when nothing was created, and in clusters without topic ids
     */
    record CreatedTopic(
            String name, Uuid topicId, int numPartitions, short replicationFactor, Map<String, String> configs) {}

    /**
     * A topic to grow.
     *
     * @param totalCount partitions it shall have
     * @param assignments broker ids for each new partition in order; empty Optional for automatic assignment
     */
    record NewPartitions(String topic, int totalCount, Optional<List<List<Integer>>> assignments) {}

    /**
     * Checks the configuration of a topic. It throws the {@code ApiException} that the client receives, usually
     * INVALID_CONFIG.
     */
    @FunctionalInterface
    interface TopicConfigValidator {
        void validate(String topic, Map<String, String> configs);
    }

    /** Creates topics, whose names must be distinct. Returns a future for each name. */
    Map<String, CompletableFuture<CreatedTopic>> createTopics(Collection<NewTopic> topics, boolean validateOnly);

    /** Marks topics for deletion; the controller then deletes them. The future's value is the topic's id, if any. */
    Map<String, CompletableFuture<Optional<Uuid>>> deleteTopics(Collection<String> topics);

    /** Completes when a marked topic's name is free again, or when the time is up, or when that cannot be read. */
    CompletableFuture<Void> awaitDeletion(String topic, long timeoutMs);

    /** Adds partitions, topic by topic, each with its own outcome. */
    Map<String, CompletableFuture<Void>> createPartitions(Collection<NewPartitions> topics, boolean validateOnly);
}
