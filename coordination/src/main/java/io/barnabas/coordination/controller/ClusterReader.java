package io.barnabas.coordination.controller;

import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.controller.BrokerStarts;
import io.barnabas.controller.ClusterState;
import io.barnabas.coordination.store.ClusterView;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Watch;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.store.Unreadable;
import io.barnabas.coordination.znode.BalancerZNode;
import io.barnabas.coordination.znode.DeleteTopicsZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.MetadataDelta;
import io.barnabas.metadata.TopicAssignment;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the state with which a controller begins, and the topics that change later. */
final class ClusterReader {
    private final int brokerId;
    private final MetadataStore store;
    private final Time time;
    private final Executor thread;
    private final @Nullable TopicIdentifier identifier;

    /** Gives a topic without an id one, before the controller sees it. */
    @FunctionalInterface
    interface TopicIdentifier {
        CompletableFuture<TopicAssignment> identify(TopicAssignment topic, int version);
    }

    /**
     * Creates a reader for one load of the cluster's state.
     *
     * @param thread the controller's
     * @param identifier null if the inter-broker protocol has no topic ids
     */
    ClusterReader(int brokerId, MetadataStore store, Time time, Executor thread, @Nullable TopicIdentifier identifier) {
        this.brokerId = brokerId;
        this.store = store;
        this.time = time;
        this.thread = thread;
        this.identifier = identifier;
    }

    /**
     * Reads the brokers, the deletions, and what the mirror lacks. It sets no watches.
     *
     * @param reachable picks the registered brokers that count as live
     */
    CompletableFuture<ClusterState> readState(
            int controllerEpoch,
            TopicsMirror mirror,
            DurabilityReader durability,
            BiFunction<List<BrokerRegistration>, BrokerStarts, CompletableFuture<List<BrokerRegistration>>> reachable) {
        // The previous controller may have been dead for a session time-out. Nobody informs brokers during the load,
        // however long it takes.
        long informedUntilMs = time.milliseconds() - store.sessionTimeoutMs();
        // Before the topics, so that every marked topic is known.
        CompletableFuture<List<String>> deletions = store.children(DeleteTopicsZNode.PARENT);
        CompletableFuture<List<BrokerRegistration>> registered = ClusterView.liveBrokers(store);
        CompletableFuture<BrokerStarts> starts = registered.thenCompose(durability::readAllStarts);
        CompletableFuture<List<BrokerRegistration>> brokers =
                starts.thenCompose(found -> reachable.apply(registered.join(), found));
        var demotions = StoreFutures.optional(store.get(BalancerZNode.DEMOTIONS));
        CompletableFuture<Integer> lastOwnEpoch = durability.swapOwnEpoch(controllerEpoch);
        CompletableFuture<Map<String, Node>> eligibleNodes = durability.readEligibleNodes();
        CompletableFuture<List<TopicAssignment>> identified =
                mirror.refreshAfter(deletions).thenCompose(nothing -> readTopics(withoutIds(mirror), name -> null));
        var eligible = Futures.all(List.of(identified, eligibleNodes))
                .thenComposeAsync(nothing -> durability.keepValid(eligibleNodes.join(), mirror.image()), thread);
        return Futures.all(List.of(brokers, lastOwnEpoch, eligible, demotions))
                .thenApplyAsync(
                        nothing -> {
                            MetadataDelta delta = new MetadataDelta(mirror.image());
                            delta.setController(brokerId);
                            delta.setBrokers(brokers.join());
                            identified
                                    .join()
                                    .forEach(topic -> delta.setTopicId(
                                            topic.topic(), topic.topicId().orElseThrow()));
                            return new ClusterState(
                                    controllerEpoch,
                                    delta.apply(),
                                    Set.copyOf(deletions.join()),
                                    registeredBefore(informedUntilMs, brokers.join()),
                                    starts.join(),
                                    eligible.join(),
                                    lastOwnEpoch.join(),
                                    mirror.isComplete(),
                                    ClusterView.demotions(demotions.join()).demoted());
                        },
                        thread);
    }

    private List<String> withoutIds(TopicsMirror mirror) {
        return identifier == null
                ? List.of()
                : mirror.image().topicNames().stream()
                        .filter(name -> mirror.image().topicId(name).equals(Uuid.ZERO_UUID))
                        .toList();
    }

    private static Set<Integer> registeredBefore(long timeMs, List<BrokerRegistration> brokers) {
        return brokers.stream()
                .filter(broker -> broker.timestampMs() < timeMs)
                .map(BrokerRegistration::id)
                .collect(Collectors.toSet());
    }

    /**
     * Reads the topics that exist and can be read.
     *
     * @param watches gives the watch for a topic's znode, or null
     */
    CompletableFuture<List<TopicAssignment>> readTopics(
            Collection<String> names, Function<String, @Nullable Watch> watches) {
        List<CompletableFuture<Optional<TopicAssignment>>> reads = names.stream()
                .map(name -> StoreFutures.orElse(
                                store.get(TopicZNode.path(name), watches.apply(name)), Code.NO_NODE, null)
                        .thenComposeAsync(node -> topic(name, node), thread))
                .toList();
        return Futures.values(reads)
                .thenApply(topics -> topics.stream().flatMap(Optional::stream).toList());
    }

    private CompletableFuture<Optional<TopicAssignment>> topic(String name, @Nullable Node node) {
        if (node == null) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        Optional<TopicAssignment> topic = Unreadable.skip(() -> TopicZNode.decode(name, node.data()));
        return identifier == null || topic.isEmpty() || topic.get().topicId().isPresent()
                ? CompletableFuture.completedFuture(topic)
                : identifier.identify(topic.get(), node.stat().version()).thenApply(Optional::of);
    }
}
