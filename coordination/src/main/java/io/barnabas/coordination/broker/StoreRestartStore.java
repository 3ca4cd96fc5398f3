package io.barnabas.coordination.broker;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.RestartStore;
import io.barnabas.coordination.store.ClusterView;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.MetadataStoreException;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.store.Unreadable;
import io.barnabas.coordination.znode.ControllerZNode;
import io.barnabas.coordination.znode.RollingRestartLeaseZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.ReplicaAssignment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads from the store, because a broker's metadata can be old, and has neither broker epochs nor reassignments. */
public final class StoreRestartStore implements RestartStore {
    /** Other requests of this broker wait for the reads that were sent before them. */
    private static final int TOPICS_AT_A_TIME = 100;

    private final MetadataStore store;
    private final ConfigStore configs;

    public StoreRestartStore(MetadataStore store, ConfigStore configs) {
        this.store = store;
        this.configs = configs;
    }

    @Override
    public CompletableFuture<Snapshot> read(@Nullable Predicate<List<Integer>> replicas) {
        return store.sync()
                .thenCompose(nothing -> replicas == null
                        ? CompletableFuture.completedFuture(List.<Partition>of())
                        : partitions(replicas))
                .thenCompose(this::snapshot);
    }

    private CompletableFuture<Snapshot> snapshot(List<Partition> partitions) {
        CompletableFuture<Optional<Node>> lease = StoreFutures.optional(store.get(RollingRestartLeaseZNode.PATH));
        CompletableFuture<Optional<Node>> controller = StoreFutures.optional(store.get(ControllerZNode.PATH));
        CompletableFuture<List<BrokerRegistration>> live = ClusterView.liveBrokers(store);
        return Futures.all(List.of(lease, controller, live)).thenApply(nothing -> {
            Map<Integer, BrokerRegistration> brokers = new TreeMap<>();
            live.join().forEach(broker -> brokers.put(broker.id(), broker));
            return new Snapshot(
                    partitions,
                    brokers,
                    controller
                            .join()
                            .flatMap(node -> Unreadable.skip(() -> ControllerZNode.decode(node.data())))
                            .filter(brokers::containsKey)
                            .orElse(-1),
                    lease.join()
                            .flatMap(node ->
                                    Unreadable.skipUnlessNewer(() -> RollingRestartLeaseZNode.decode(node.data())))
                            .orElse(StoredLease.NONE),
                    lease.join().map(node -> node.stat().version()).orElse(NO_VERSION));
        });
    }

    private CompletableFuture<List<Partition>> partitions(Predicate<List<Integer>> replicas) {
        return ClusterView.read(store).thenCompose(cluster -> {
            List<String> topics = cluster.topics().stream()
                    .filter(topic -> !cluster.deleting().contains(topic))
                    .sorted()
                    .toList();
            List<Partition> all = new ArrayList<>();
            CompletableFuture<Void> reads = CompletableFuture.completedFuture(null);
            for (List<String> chunk : StoreFutures.chunks(topics, TOPICS_AT_A_TIME)) {
                reads = reads.thenCompose(nothing -> Futures.values(chunk.stream()
                                .map(topic -> partitions(topic, replicas))
                                .toList()))
                        .thenAccept(lists -> lists.forEach(all::addAll));
            }
            return reads.thenApply(nothing -> all);
        });
    }

    private CompletableFuture<List<Partition>> partitions(String topic, Predicate<List<Integer>> replicas) {
        return StoreFutures.optional(store.get(TopicZNode.path(topic))).thenCompose(found -> {
            Map<Integer, ReplicaAssignment> selected = new TreeMap<>();
            // The controller ignores an invalid topic too.
            found.flatMap(node -> Unreadable.skip(() -> TopicZNode.decode(topic, node.data())))
                    .ifPresent(assignment -> selected.putAll(assignment.partitions()));
            selected.values().removeIf(assignment -> !replicas.test(assignment.replicas()));
            return selected.isEmpty() ? CompletableFuture.completedFuture(List.of()) : states(topic, selected);
        });
    }

    private CompletableFuture<List<Partition>> states(String topic, Map<Integer, ReplicaAssignment> assignments) {
        List<TopicPartition> names = assignments.keySet().stream()
                .map(index -> new TopicPartition(topic, index))
                .toList();
        return store.getAll(names.stream().map(TopicPartitionZNode::statePath).toList())
                .thenCombine(configs.read(ConfigEntity.topic(topic)), (states, config) -> {
                    Integer minIsr = minIsr(topic, config.get("min.insync.replicas"));
                    List<Partition> partitions = new ArrayList<>();
                    assignments.forEach((index, assignment) -> {
                        PartitionImage image = new PartitionImage(index, assignment);
                        Node state = states.get(partitions.size()).orElse(null);
                        if (state != null) {
                            image = image.withRegistration(
                                    TopicPartitionZNode.decode(
                                            new TopicPartition(topic, index),
                                            state.data(),
                                            state.stat().version()),
                                    state.stat().mzxid());
                        }
                        partitions.add(new Partition(topic, image, minIsr));
                    });
                    return partitions;
                });
    }

    private static @Nullable Integer minIsr(String topic, @Nullable String value) {
        try {
            return value == null ? null : Integer.valueOf(value.trim());
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("The min.insync.replicas of topic " + topic + " is not a number.", e);
        }
    }

    @Override
    public CompletableFuture<Integer> write(StoredLease lease, int version) {
        byte[] data = RollingRestartLeaseZNode.encode(lease);
        Write write = version < 0
                ? Write.create(RollingRestartLeaseZNode.PATH, data)
                : Write.setData(RollingRestartLeaseZNode.PATH, data, version);
        return store.multi(List.of(write))
                .thenApply(results -> version < 0 ? 0 : version + 1)
                .exceptionallyCompose(thrown -> {
                    Code code = MetadataStoreException.codeOf(thrown);
                    return CompletableFuture.failedFuture(
                            code == Code.BAD_VERSION || code == Code.NODE_EXISTS || code == Code.NO_NODE
                                    ? Errors.INVALID_UPDATE_VERSION.exception("The rolling restart has changed.")
                                    : thrown);
                });
    }
}
