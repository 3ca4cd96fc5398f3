package io.barnabas.coordination.store;

import io.barnabas.controller.ReplicaPlacer.Candidate;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.DeleteTopicsZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.BrokerRegistration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The part of the cluster's state that topic administration needs. It is read in two round trips.
 *
 * @param liveBrokers brokers that are registered
 * @param topics names of existing topics
 * @param deleting names of topics marked for deletion
 */
public record ClusterView(List<BrokerRegistration> liveBrokers, Set<String> topics, Set<String> deleting) {
    public static CompletableFuture<ClusterView> read(MetadataStore store) {
        CompletableFuture<List<BrokerRegistration>> brokers = liveBrokers(store, null);
        CompletableFuture<List<String>> topics = store.children(TopicZNode.PARENT);
        CompletableFuture<List<String>> deleting = store.children(DeleteTopicsZNode.PARENT);
        return Futures.all(List.of(brokers, topics, deleting))
                .thenApply(nothing ->
                        new ClusterView(brokers.join(), new HashSet<>(topics.join()), new HashSet<>(deleting.join())));
    }

    /**
     * The registered brokers with their epochs, without those that stop during the read. The watch fires when a broker
     * is added, removed or changed.
     */
    public static CompletableFuture<List<BrokerRegistration>> liveBrokers(
            MetadataStore store, MetadataStore.@Nullable Watch watch) {
        MetadataStore.Watch once = watch == null ? null : once(watch);
        return store.children(BrokerIdZNode.PARENT, once).thenCompose(names -> {
            List<CompletableFuture<Optional<BrokerRegistration>>> reads = new ArrayList<>();
            brokerIds(names).forEach(id -> reads.add(broker(store, id, once)));
            return Futures.all(reads)
                    .thenApply(nothing ->
                            reads.stream().flatMap(r -> r.join().stream()).toList());
        });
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

    /**
     * One watch for all nodes that were read. A broker that leaves changes its own node and the parent. Reading again
     * for both would double the number of watches every time.
     */
    private static MetadataStore.Watch once(MetadataStore.Watch watch) {
        AtomicBoolean fired = new AtomicBoolean();
        return path -> {
            if (fired.compareAndSet(false, true)) {
                watch.onChange(path);
            }
        };
    }

    /** The registration of one broker; empty if there is none, or if it cannot be read. */
    public static CompletableFuture<Optional<BrokerRegistration>> broker(
            MetadataStore store, int id, MetadataStore.@Nullable Watch watch) {
        return Futures.orElse(
                store.get(BrokerIdZNode.path(id), watch)
                        .thenApply(node -> Unreadable.skip(() -> BrokerIdZNode.decode(
                                id, node.data(), node.stat().czxid()))),
                Code.NO_NODE,
                Optional.empty());
    }

    public Collection<Candidate> candidates() {
        return liveBrokers.stream().map(b -> new Candidate(b.id(), b.rack())).toList();
    }

    public List<Integer> liveBrokerIds() {
        return liveBrokers.stream().map(BrokerRegistration::id).toList();
    }
}
