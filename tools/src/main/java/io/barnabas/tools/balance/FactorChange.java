package io.barnabas.tools.balance;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.CallOptions;
import io.barnabas.clients.admin.Config;
import io.barnabas.clients.admin.ConfigResource;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeBalancerRequestData;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.Report;
import io.barnabas.tools.TerseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** The topics and the factor of {@code --replication-factor}. A pattern is matched once, so topics that are created later stay as they are. */
record FactorChange(Set<String> topics, int factor) {
    /** @throws TerseException if the pattern matches no topic */
    static FactorChange select(Admin admin, BalanceOptions options) throws ExecutionException, InterruptedException {
        Set<String> topics = new TreeSet<>();
        if (options.include != null) {
            admin.listTopics(true).get().keySet().stream()
                    .filter(options.include.asMatchPredicate())
                    .forEach(topics::add);
            if (topics.isEmpty()) {
                throw new TerseException(
                        "No topic matches " + options.include + ".",
                        "the pattern must match the whole name, as orders.* does.");
            }
        }
        topics.addAll(options.topics);
        return new FactorChange(topics, options.replicationFactor);
    }

    /** Names the topics that will need all their replicas. Those whose settings this user may not read are left out. */
    Optional<String> warning(Admin admin) {
        if (factor == 1) {
            return Optional.of(
                    "Warning: with one replica, a stopped broker takes partitions offline, and a lost disk loses their records.");
        }
        Set<String> fragile = new TreeSet<>();
        admin.describeConfigs(topics.stream()
                        .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic))
                        .toList())
                .forEach((topic, config) -> {
                    if (config.handle((found, failure) -> found != null && needsAll(found))
                            .join()) {
                        fragile.add(topic.name());
                    }
                });
        return fragile.isEmpty()
                ? Optional.empty()
                : Optional.of("Warning: min.insync.replicas of " + Report.some(List.copyOf(fragile)) + " is " + factor
                        + " too, so writes with acks=all will fail whenever one of their brokers is stopped.");
    }

    private boolean needsAll(Config config) {
        return config.entries().stream()
                .anyMatch(each -> each.name().equals("min.insync.replicas")
                        && String.valueOf(factor).equals(each.value()));
    }

    DescribeBalancerResponseData plan(Admin admin, int maxMoves) throws ExecutionException, InterruptedException {
        DescribeBalancerRequestData request = new DescribeBalancerRequestData()
                .setPlan(true)
                .setMaxMoves(maxMoves)
                .setDryRun(true)
                .setTopics(List.copyOf(topics))
                .setReplicationFactor(factor);
        DescribeBalancerResponseData plan = admin.privateCalls()
                .describeBalancer(request, CallOptions.DEFAULT)
                .get();
        requireSupport(plan.supportsReplicationFactor(), plan.balancerId());
        return plan;
    }

    static void requireSupport(boolean supported, int balancerId) {
        if (!supported) {
            throw new TerseException(
                    "The balancer runs on broker " + balancerId + ", whose release cannot change a replication factor.",
                    "upgrade that broker first.");
        }
    }

    /** Whether the balancer has stopped working on these topics. It may still have other work. */
    boolean hasEnded(DescribeBalancerResponseData state) {
        return state.factors().stream().noneMatch(each -> topics.contains(each.topic()))
                && state.running().stream()
                        .noneMatch(move -> topics.contains(move.topic())
                                && move.from().size() != move.to().size());
    }

    /** Describes the topics, without those that were deleted in the meantime. */
    List<TopicDescription> describe(Admin admin) throws ExecutionException, InterruptedException {
        List<TopicDescription> found = new ArrayList<>();
        for (CompletableFuture<TopicDescription> topic :
                admin.describeTopics(topics).values()) {
            try {
                found.add(topic.get());
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof ApiException api && api.error() == Errors.UNKNOWN_TOPIC_OR_PARTITION)) {
                    throw e;
                }
            }
        }
        return found;
    }

    /** The partitions that do not have the factor. Replicas that are still being copied do not count. */
    List<TopicPartition> unchanged(Admin admin, List<TopicDescription> described)
            throws ExecutionException, InterruptedException {
        var moves = admin.listPartitionReassignments(null).get();
        Set<TopicPartition> unchanged = new TreeSet<>();
        described.forEach(topic -> topic.partitions().forEach(each -> {
            TopicPartition name = new TopicPartition(topic.name(), each.partition());
            var move = moves.get(name);
            if ((move == null
                            ? each.replicas().size()
                            : move.replicas().size() - move.addingReplicas().size())
                    != factor) {
                unchanged.add(name);
            }
        }));
        return List.copyOf(unchanged);
    }
}
