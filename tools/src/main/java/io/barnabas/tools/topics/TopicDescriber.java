package io.barnabas.tools.topics;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.Config;
import io.barnabas.clients.admin.ConfigEntry;
import io.barnabas.clients.admin.ConfigResource;
import io.barnabas.clients.admin.PartitionReassignment;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.clients.admin.TopicPartitionInfo;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.Result;
import io.barnabas.tools.topics.DescribedTopic.Lines;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/** Finds topics and their partitions: all, or those in a state that operators look for. */
final class TopicDescriber {
    private static final String MIN_ISR = "min.insync.replicas";

    private final Admin admin;
    private final TopicCommandOptions options;
    private final Consumer<Result> found;
    private final boolean reporting;

    TopicDescriber(Admin admin, TopicCommandOptions options, Consumer<Result> found) {
        this.admin = admin;
        this.options = options;
        this.found = found;
        this.reporting = options.unavailable || options.underReplicated || options.underMinIsr || options.atMinIsr;
    }

    /** Describes topics in the given order. */
    void describe(Collection<TopicDescription> topics) throws ExecutionException, InterruptedException {
        List<ConfigResource> resources = new ArrayList<>();
        List<TopicPartition> partitions = new ArrayList<>();
        for (TopicDescription topic : topics) {
            resources.add(new ConfigResource(ConfigResource.Type.TOPIC, topic.name()));
            topic.partitions()
                    .forEach(partition -> partitions.add(new TopicPartition(topic.name(), partition.partition())));
        }
        if (resources.isEmpty()) {
            return;
        }
        // All three requests are sent before the first wait for a response.
        Map<ConfigResource, CompletableFuture<Config>> configs = admin.describeConfigs(resources);
        CompletableFuture<Map<TopicPartition, PartitionReassignment>> reassignments =
                admin.listPartitionReassignments(partitions);
        Set<Integer> liveBrokers = options.unavailable ? liveBrokers() : Set.of();
        Map<TopicPartition, PartitionReassignment> moving = reassignmentsOrNone(reassignments);
        int i = 0;
        for (TopicDescription topic : topics) {
            describe(topic, configs.get(resources.get(i++)).get(), moving, liveBrokers);
        }
    }

    private Set<Integer> liveBrokers() throws ExecutionException, InterruptedException {
        Set<Integer> ids = new HashSet<>();
        admin.describeCluster().get().nodes().forEach(node -> ids.add(node.id()));
        return ids;
    }

    /** If brokers do not support listing reassignments or this user may not list them, none are shown. */
    private static Map<TopicPartition, PartitionReassignment> reassignmentsOrNone(
            CompletableFuture<Map<TopicPartition, PartitionReassignment>> future)
            throws ExecutionException, InterruptedException {
        try {
            return future.get();
        } catch (ExecutionException e) {
            Errors error = Errors.forException(e);
            if (error == Errors.UNSUPPORTED_VERSION || error == Errors.CLUSTER_AUTHORIZATION_FAILED) {
                return Map.of();
            }
            throw e;
        }
    }

    private void describe(
            TopicDescription topic,
            Config config,
            Map<TopicPartition, PartitionReassignment> moving,
            Set<Integer> liveBrokers) {
        List<ConfigEntry> overrides = new ArrayList<>();
        for (ConfigEntry entry : config.entries()) {
            if (entry.source() != ConfigEntry.Source.DEFAULT_CONFIG) {
                overrides.add(entry);
            }
        }
        List<TopicPartitionInfo> partitions = new ArrayList<>();
        for (TopicPartitionInfo partition : topic.partitions()) {
            PartitionReassignment reassignment = moving.get(new TopicPartition(topic.name(), partition.partition()));
            if (!reporting || isReported(partition, reassignment, config, liveBrokers)) {
                partitions.add(partition);
            }
        }
        if (reporting && partitions.isEmpty() || options.withOverrides && overrides.isEmpty()) {
            return;
        }
        Lines lines = reporting ? Lines.PARTITIONS : options.withOverrides ? Lines.TOPIC : Lines.ALL;
        found.accept(new DescribedTopic(topic, overrides, partitions, moving, lines));
    }

    private boolean isReported(
            TopicPartitionInfo partition, PartitionReassignment reassignment, Config config, Set<Integer> liveBrokers) {
        int isr = partition.isr().size();
        boolean hasLiveLeader = partition.leader() != null
                && liveBrokers.contains(partition.leader().id());
        return options.underReplicated && DescribedTopic.replicationFactor(partition, reassignment) > isr
                || options.unavailable && !hasLiveLeader
                || options.underMinIsr && isr < minIsr(config)
                || options.atMinIsr && isr == minIsr(config);
    }

    private static int minIsr(Config config) {
        return Integer.parseInt(config.get(MIN_ISR).value());
    }

    /** Waits for every description, and sorts them by name. */
    static <K> List<TopicDescription> all(Map<K, CompletableFuture<TopicDescription>> futures)
            throws ExecutionException, InterruptedException {
        List<TopicDescription> found = new ArrayList<>();
        for (CompletableFuture<TopicDescription> each : futures.values()) {
            found.add(each.get());
        }
        found.sort(Comparator.comparing(TopicDescription::name));
        return found;
    }
}
