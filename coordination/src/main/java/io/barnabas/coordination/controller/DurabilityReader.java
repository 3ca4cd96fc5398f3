package io.barnabas.coordination.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.controller.BrokerStarts;
import io.barnabas.controller.MinIsrSettings;
import io.barnabas.coordination.store.ClusterView;
import io.barnabas.coordination.store.FencedStore;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.store.Unreadable;
import io.barnabas.coordination.znode.BarnabasZNode;
import io.barnabas.coordination.znode.BrokerProfileZNode;
import io.barnabas.coordination.znode.CleanStopZNode;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.coordination.znode.ControllerEpochZNode;
import io.barnabas.coordination.znode.EligibleReplicasZNode;
import io.barnabas.coordination.znode.UncleanStartZNode;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.CleanStop;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.EligibleReplicas;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.UncleanStart;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Reads what the controller needs for eligible leader replicas: their znodes, the brokers' starts, and min.insync.replicas. */
final class DurabilityReader {

    private static final String MIN_ISR = "min.insync.replicas";

    private static final int READS_PER_STEP = 5_000;
    private static final int DELETES_PER_MULTI = 300;

    private final MetadataStore store;
    private final FencedStore fenced;
    private final Executor thread;

    /**
     * Creates a reader for one term.
     *
     * @param thread the controller's, which decodes
     */
    DurabilityReader(MetadataStore store, FencedStore fenced, Executor thread) {
        this.store = store;
        this.fenced = fenced;
        this.thread = thread;
    }

    /** Records that this term is one of ours. Returns the epoch of the last such term, or 0. */
    CompletableFuture<Integer> swapOwnEpoch(int controllerEpoch) {
        byte[] data = ControllerEpochZNode.encode(controllerEpoch);
        return StoreFutures.optional(store.get(BarnabasZNode.CONTROLLER_EPOCH)).thenCompose(found -> {
            if (found.isEmpty()) {
                return StoreFutures.createMissing(store, List.of(BarnabasZNode.PATH))
                        .thenCompose(
                                nothing -> fenced.multi(List.of(Write.create(BarnabasZNode.CONTROLLER_EPOCH, data))))
                        .thenApply(nothing -> 0);
            }
            Node last = found.get();
            // An invalid value must not make a mark look outdated.
            int lastEpoch = Unreadable.skip(() -> ControllerEpochZNode.decode(last.data()))
                    .orElse(controllerEpoch);
            return fenced.multi(List.of(Write.setData(
                            BarnabasZNode.CONTROLLER_EPOCH, data, last.stat().version())))
                    .thenApply(nothing -> lastEpoch);
        });
    }

    /** Reads the starts of all brokers, live or not. Call after the registrations were read. */
    CompletableFuture<BrokerStarts> readAllStarts(List<BrokerRegistration> live) {
        return children(BrokerProfileZNode.PARENT).thenCompose(names -> readStarts(ClusterView.brokerIds(names), live));
    }

    /** Reads the profiles of these brokers, and the unclean starts of all. Call after the registrations were read. */
    CompletableFuture<BrokerStarts> readStarts(Collection<Integer> brokerIds, List<BrokerRegistration> live) {
        var marks = children(UncleanStartZNode.PARENT)
                .thenApply(names -> names.stream()
                        .filter(name -> name.equals(UncleanStart.RESTORE)
                                || UncleanStartZNode.brokerId(name).isPresent())
                        .toList())
                .thenCompose(names -> read(names, UncleanStartZNode::path));
        return read(brokerIds, BrokerProfileZNode::path)
                .thenCombineAsync(
                        marks,
                        (profiles, found) -> {
                            Set<Integer> foreign = new HashSet<>(brokerIds);
                            live.forEach(broker -> dropIfForeign(broker, profiles));
                            Map<Integer, Integer> defaults = new HashMap<>();
                            // A newer release reports its unclean starts too. The minimum 1 makes no replica eligible.
                            profiles.forEach((id, node) -> Unreadable.skip(
                                            () -> BrokerProfileZNode.minIsr(id, node.data()), () -> 1)
                                    .ifPresent(minIsr -> defaults.put(id, minIsr)));
                            foreign.removeAll(defaults.keySet());
                            return new BrokerStarts(defaults, foreign, uncleanStarts(found));
                        },
                        thread);
    }

    /** Deletes the profile of a broker that has gone back to Apache Kafka. With it, the broker would count as ours whenever it is down. */
    private void dropIfForeign(BrokerRegistration broker, Map<Integer, Node> profiles) {
        Node profile = profiles.get(broker.id());
        if (profile != null && profile.stat().mzxid() < broker.epoch()) {
            profiles.remove(broker.id());
            // If it fails, the broker has registered again, or the next controller will try.
            fenced.multi(List.of(Write.delete(
                    BrokerProfileZNode.path(broker.id()), profile.stat().version())));
        }
    }

    private static List<UncleanStart> uncleanStarts(Map<String, Node> marks) {
        List<UncleanStart> starts = new ArrayList<>();
        Node restore = marks.get(UncleanStart.RESTORE);
        if (restore != null) {
            starts.add(new UncleanStart(UncleanStart.RESTORE, -1, restore.stat().czxid(), 1, Set.of(), null));
        }
        marks.forEach((name, node) -> UncleanStartZNode.brokerId(name).ifPresent(broker -> {
            long epoch = node.stat().czxid();
            starts.add(Unreadable.skip(() -> UncleanStartZNode.decode(name, broker, epoch, node.data()))
                    .orElse(new UncleanStart(name, broker, epoch, 1, Set.of(), Set.of())));
        }));
        return starts;
    }

    /** Reads all znodes with eligible replicas, by path. Creates their folders if this cluster has none yet. */
    CompletableFuture<Map<String, Node>> readEligibleNodes() {
        List<String> buckets = EligibleReplicasZNode.BUCKETS;
        return Futures.values(buckets.stream()
                        .map(bucket -> StoreFutures.optional(store.children(bucket)))
                        .toList())
                .thenCompose(names -> {
                    List<String> paths = new ArrayList<>();
                    List<String> missing = new ArrayList<>();
                    for (int i = 0; i < buckets.size(); i++) {
                        String bucket = buckets.get(i);
                        names.get(i)
                                .ifPresentOrElse(
                                        found -> found.forEach(name -> paths.add(bucket + "/" + name)),
                                        () -> missing.add(bucket));
                    }
                    // A foreign znode may not be readable.
                    paths.removeIf(path -> EligibleReplicasZNode.ofPath(path).isEmpty());
                    return createFolders(missing).thenCompose(nothing -> read(paths, path -> path));
                });
    }

    private CompletableFuture<Void> createFolders(List<String> buckets) {
        return buckets.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : StoreFutures.createMissing(store, List.of(BarnabasZNode.PATH, EligibleReplicasZNode.PARENT))
                        .thenCompose(nothing -> fenced.multi(buckets.stream()
                                .map(bucket -> Write.create(bucket, null))
                                .toList()));
    }

    /** Decodes the znodes that were written with the states of this image, and deletes the others. */
    CompletableFuture<Map<TopicPartition, EligibleReplicas>> keepValid(Map<String, Node> nodes, MetadataImage image) {
        Map<TopicPartition, EligibleReplicas> valid = new HashMap<>();
        List<String> outdated = new ArrayList<>();
        nodes.forEach((path, node) -> EligibleReplicasZNode.ofPath(path)
                .ifPresent(partition -> Optional.ofNullable(image.partition(partition))
                        .filter(state -> state.zxid() == node.stat().mzxid())
                        .flatMap(state -> Unreadable.skip(
                                () -> EligibleReplicasZNode.decode(partition, node.data()),
                                () -> EligibleReplicas.unknown(state)))
                        .ifPresentOrElse(replicas -> valid.put(partition, replicas), () -> outdated.add(path))));
        return Futures.all(StoreFutures.chunks(outdated, DELETES_PER_MULTI).stream()
                        .map(fenced::deleteLeniently)
                        .toList())
                .thenApply(nothing -> valid);
    }

    /** Reads the clean stops of those of these brokers that have one. */
    CompletableFuture<Map<Integer, CleanStop>> readStops(Set<Integer> brokerIds) {
        return read(brokerIds, CleanStopZNode::path)
                .thenCombineAsync(
                        read(brokerIds, BrokerProfileZNode::path),
                        (nodes, profiles) -> {
                            Map<Integer, CleanStop> stops = new HashMap<>();
                            profiles.forEach((id, profile) -> Optional.ofNullable(nodes.get(id))
                                    .flatMap(node -> Unreadable.skip(() -> CleanStopZNode.decode(
                                            id, profile.stat().mzxid(), node.data())))
                                    .ifPresent(stop -> stops.put(id, stop)));
                            return stops;
                        },
                        thread);
    }

    CompletableFuture<MinIsrSettings> readMinIsr(Set<ConfigEntity> sources) {
        return read(sources, ConfigZNode::path)
                .thenApplyAsync(
                        nodes -> {
                            Map<ConfigEntity, MinIsrSettings.Setting> settings = new HashMap<>();
                            nodes.forEach((source, node) -> settings.put(source, minIsr(source, node)));
                            return new MinIsrSettings(settings);
                        },
                        thread);
    }

    /** Decodes min.insync.replicas from a configuration znode. Invalid data counts as 1, with which no replica is eligible. */
    private static MinIsrSettings.Setting minIsr(ConfigEntity source, Node node) {
        int version = node.stat().version();
        return Unreadable.skip(() -> {
                    String value = ConfigZNode.decode(source, node.data()).get(MIN_ISR);
                    return new MinIsrSettings.Setting(
                            value == null ? null : Math.max(1, Integer.parseInt(value.strip())), version);
                })
                .orElse(new MinIsrSettings.Setting(1, version));
    }

    private CompletableFuture<List<String>> children(String path) {
        return StoreFutures.optional(store.children(path))
                .thenApply(names -> names.orElse(List.of()).stream().sorted().toList());
    }

    /** The nodes that exist, in the order of their keys. */
    private <K> CompletableFuture<Map<K, Node>> read(Collection<K> keys, Function<K, String> path) {
        CompletableFuture<Map<K, Node>> read = CompletableFuture.completedFuture(new LinkedHashMap<>());
        for (List<K> step : StoreFutures.chunks(List.copyOf(keys), READS_PER_STEP)) {
            read = read.thenCompose(
                    found -> store.getAll(step.stream().map(path).toList()).thenApply(nodes -> {
                        for (int i = 0; i < step.size(); i++) {
                            K key = step.get(i);
                            nodes.get(i).ifPresent(node -> found.put(key, node));
                        }
                        return found;
                    }));
        }
        return read;
    }
}
