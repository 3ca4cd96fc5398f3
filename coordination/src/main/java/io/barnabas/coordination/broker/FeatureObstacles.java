package io.barnabas.coordination.broker;

import io.barnabas.common.NewerFormatException;
import io.barnabas.coordination.store.ClusterView;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.store.Unreadable;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.BrokerProfileZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.TopicAssignment;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** One search for brokers that cannot serve features, or of which nobody can tell, because they are down. */
final class FeatureObstacles {
    private static final int TOPICS_PER_READ = 1_000;

    private final MetadataStore store;
    private final List<String> features;
    private final Set<Integer> registered = new HashSet<>();
    private final Map<String, String> obstacles = new TreeMap<>();

    FeatureObstacles(MetadataStore store, List<String> features) {
        this.store = store;
        this.features = features;
    }

    /** Runs the search. See {@link io.barnabas.coordination.ClusterCoordination#featureObstacles}. */
    CompletableFuture<Map<String, String>> find(boolean assigned) {
        return store.children(BrokerIdZNode.PARENT)
                .thenCompose(names -> checkRegistered(List.copyOf(ClusterView.brokerIds(names))))
                .thenCompose(nothing -> assigned && !allHaveOne() ? checkAssigned() : done())
                .thenApply(nothing -> obstacles);
    }

    private CompletableFuture<Void> checkRegistered(List<Integer> ids) {
        // In this order, a profile is never older than the registration that was written with it.
        return store.getAll(ids.stream().map(BrokerIdZNode::path).toList()).thenCompose(brokers -> store.getAll(
                        ids.stream().map(BrokerProfileZNode::path).toList())
                .thenAccept(profiles -> {
                    for (int i = 0; i < ids.size(); i++) {
                        if (brokers.get(i).isPresent()) {
                            check(ids.get(i), brokers.get(i).get(), profiles.get(i));
                        }
                    }
                }));
    }

    private void check(int id, Node registration, Optional<Node> profile) {
        registered.add(id);
        if (!isOurs(registration, profile)) {
            addForAll("broker " + id + " runs Apache Kafka");
            return;
        }
        newerProfile(id, profile).ifPresent(reason -> addForAll("broker " + id + " " + reason));
        List<String> served = features(id, profile);
        for (String feature : features) {
            if (!served.contains(feature)) {
                obstacles.putIfAbsent(
                        feature,
                        "broker " + id
                                + " does not offer it. That needs a release that has it, inter.broker.protocol.version 3.5 or later,"
                                + " and neither group.coordinator.rebalance.protocols nor group.share.enable may exclude it");
            }
        }
    }

    static boolean isOurs(Node registration, Optional<Node> profile) {
        return profile.isPresent()
                && profile.get().stat().mzxid() >= registration.stat().czxid();
    }

    /** Says that the features of a broker are unknown, if a newer release has written its profile. */
    static Optional<String> newerProfile(int id, Optional<Node> profile) {
        try {
            profile.ifPresent(node -> Unreadable.skipUnlessNewer(() -> BrokerProfileZNode.features(id, node.data())));
            return Optional.empty();
        } catch (NewerFormatException e) {
            return Optional.of("has a profile of a newer release");
        }
    }

    static List<String> features(int id, Optional<Node> profile) {
        return profile.flatMap(node -> Unreadable.skip(() -> BrokerProfileZNode.features(id, node.data())))
                .orElse(List.of());
    }

    private CompletableFuture<Void> checkAssigned() {
        return store.children(TopicZNode.PARENT).thenCompose(topics -> {
            CompletableFuture<Void> chain = done();
            for (List<String> chunk :
                    StoreFutures.chunks(topics.stream().sorted().toList(), TOPICS_PER_READ)) {
                chain = chain.thenCompose(
                        nothing -> allHaveOne() ? done() : readAssignments(store, chunk, this::checkAssigned));
            }
            return chain;
        });
    }

    private void checkAssigned(TopicAssignment topic) {
        topic.partitions().values().stream()
                .flatMap(assignment -> assignment.replicas().stream())
                .filter(id -> !registered.contains(id))
                .findFirst()
                .ifPresent(id -> addForAll("broker " + id + " is down and has a replica of " + topic.topic()));
    }

    /** Passes the assignment of each topic to the action. Skips the topics that do not exist or cannot be read. */
    static CompletableFuture<Void> readAssignments(
            MetadataStore store, List<String> topics, Consumer<TopicAssignment> action) {
        CompletableFuture<Void> chain = done();
        for (List<String> chunk : StoreFutures.chunks(topics, TOPICS_PER_READ)) {
            chain = chain.thenCompose(nothing ->
                            store.getAll(chunk.stream().map(TopicZNode::path).toList()))
                    .thenAccept(nodes -> {
                        for (int i = 0; i < chunk.size(); i++) {
                            String topic = chunk.get(i);
                            nodes.get(i)
                                    .flatMap(node -> Unreadable.skip(() -> TopicZNode.decode(topic, node.data())))
                                    .ifPresent(action);
                        }
                    });
        }
        return chain;
    }

    private void addForAll(String obstacle) {
        features.forEach(feature -> obstacles.putIfAbsent(feature, obstacle));
    }

    private boolean allHaveOne() {
        return obstacles.size() == features.size();
    }

    private static CompletableFuture<Void> done() {
        return CompletableFuture.completedFuture(null);
    }
}
