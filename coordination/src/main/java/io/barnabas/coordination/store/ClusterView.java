package io.barnabas.coordination.store;

import io.barnabas.balancer.BalancerState;
import io.barnabas.balancer.Demotions;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.controller.ReplicaPlacer;
import io.barnabas.controller.ReplicaPlacer.Candidate;
import io.barnabas.coordination.znode.BalancerZNode;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.BrokerProfileZNode;
import io.barnabas.coordination.znode.DeleteTopicsZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.BrokerRegistration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The part of the cluster's state that topic administration needs. It is read in two round trips.
 *
 * @param liveBrokers brokers that are registered
 * @param topics names of existing topics
 * @param deleting names of topics marked for deletion
 * @param drained the brokers that get no new replicas
 */
public record ClusterView(
        List<BrokerRegistration> liveBrokers, Set<String> topics, Set<String> deleting, Set<Integer> drained) {
    public static CompletableFuture<ClusterView> read(MetadataStore store) {
        CompletableFuture<List<BrokerRegistration>> brokers = liveBrokers(store);
        CompletableFuture<List<String>> topics = store.children(TopicZNode.PARENT);
        CompletableFuture<List<String>> deleting = store.children(DeleteTopicsZNode.PARENT);
        CompletableFuture<Set<Integer>> drained = StoreFutures.optional(store.get(BalancerZNode.STATE))
                .thenApply(found -> found.flatMap(node -> Unreadable.skip(() -> BalancerZNode.decode(node.data())))
                        .orElse(BalancerState.INITIAL)
                        .orders()
                        .drained());
        return Futures.all(List.of(brokers, topics, deleting, drained))
                .thenApply(nothing -> new ClusterView(
                        brokers.join(), new HashSet<>(topics.join()), new HashSet<>(deleting.join()), drained.join()));
    }

    /** The registered brokers with their epochs, without those that stop during the read or cannot be read. */
    public static CompletableFuture<List<BrokerRegistration>> liveBrokers(MetadataStore store) {
        return store.children(BrokerIdZNode.PARENT).thenCompose(names -> brokers(store, brokerIds(names)));
    }

    /** For each registered broker, whether it is a Barnabas broker: that writes its profile together with its registration. */
    public static CompletableFuture<Map<Integer, Boolean>> barnabasBrokers(MetadataStore store) {
        return liveBrokers(store).thenCompose(brokers -> store.getAll(brokers.stream()
                        .map(broker -> BrokerProfileZNode.path(broker.id()))
                        .toList())
                .thenApply(profiles -> {
                    Map<Integer, Boolean> ours = new TreeMap<>();
                    for (int i = 0; i < brokers.size(); i++) {
                        long epoch = brokers.get(i).epoch();
                        ours.put(
                                brokers.get(i).id(),
                                profiles.get(i)
                                        .filter(node -> node.stat().mzxid() >= epoch)
                                        .isPresent());
                    }
                    return ours;
                }));
    }

    /** The registrations of these brokers, as far as they exist and can be read. */
    public static CompletableFuture<List<BrokerRegistration>> brokers(MetadataStore store, Set<Integer> brokerIds) {
        List<Integer> ids = List.copyOf(brokerIds);
        return store.getAll(ids.stream().map(BrokerIdZNode::path).toList())
                .thenApply(nodes -> IntStream.range(0, ids.size())
                        .mapToObj(i -> nodes.get(i).flatMap(node -> decode(ids.get(i), node)))
                        .flatMap(Optional::stream)
                        .toList());
    }

    private static Optional<BrokerRegistration> decode(int id, MetadataStore.Node node) {
        return Unreadable.skip(
                () -> BrokerIdZNode.decode(id, node.data(), node.stat().czxid()));
    }

    /** Decodes the node with the demotions. A missing or invalid one demotes no broker. */
    public static Demotions demotions(Optional<MetadataStore.Node> stored) {
        return stored.flatMap(node -> Unreadable.skip(() -> BalancerZNode.decodeDemotions(node.data())))
                .orElse(Demotions.NONE);
    }

    /** Returns the broker ids in ascending order. Ignores names that are not numbers. */
    public static Set<Integer> brokerIds(List<String> names) {
        Set<Integer> ids = new TreeSet<>();
        names.stream()
                .filter(name -> name.matches("\\d{1,9}"))
                .map(Integer::valueOf)
                .forEach(ids::add);
        return ids;
    }

    /** The registration of one broker; empty if there is none, or if it cannot be read. */
    public static CompletableFuture<Optional<BrokerRegistration>> broker(
            MetadataStore store, int id, MetadataStore.@Nullable Watch watch) {
        return StoreFutures.optional(store.get(BrokerIdZNode.path(id), watch))
                .thenApply(found -> found.flatMap(node -> decode(id, node)));
    }

    /** The brokers that can get new replicas. */
    public Collection<Candidate> candidates() {
        return liveBrokers.stream()
                .filter(b -> !drained.contains(b.id()))
                .map(b -> new Candidate(b.id(), b.rack()))
                .toList();
    }

    /**
     * Places replicas on the candidates.
     *
     * @throws ApiException INVALID_REPLICATION_FACTOR if there are enough brokers only with the drained ones
     */
    public ReplicaPlacer placer(int replicationFactor) {
        Collection<Candidate> candidates = candidates();
        if (replicationFactor > candidates.size() && replicationFactor <= liveBrokers.size()) {
            throw new ApiException(
                    Errors.INVALID_REPLICATION_FACTOR,
                    "Replication factor: " + replicationFactor + " larger than available brokers: " + candidates.size()
                            + ". The drained brokers " + drained + " do not count: see kafka-balance.sh --undrain.");
        }
        return new ReplicaPlacer(candidates);
    }

    public List<Integer> liveBrokerIds() {
        return liveBrokers.stream().map(BrokerRegistration::id).toList();
    }
}
