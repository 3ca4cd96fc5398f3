package io.barnabas.coordination.broker;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.KeyHashes;
import io.barnabas.coordination.ErasureStore;
import io.barnabas.coordination.store.ClusterView;
import io.barnabas.coordination.store.Futures;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Watch;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.store.Unreadable;
import io.barnabas.coordination.znode.ErasureZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.Erasure;
import io.barnabas.metadata.Erasure.Report;
import io.barnabas.metadata.TopicAssignment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@link ErasureZNode} in the store. A cluster that has never erased anything has none of these nodes. */
public final class StoreErasureStore implements ErasureStore {
    private static final Logger LOG = LoggerFactory.getLogger(StoreErasureStore.class);
    private static final int MAX_OPEN = 100;
    private static final int MAX_ENDED = 1_000;
    // Any version: it only tells the watchers to look.
    private static final Write NOTIFICATION = Write.setData(ErasureZNode.OPEN, null, MetadataStore.ANY_VERSION);

    private final MetadataStore store;
    private volatile Runnable listener = () -> {};
    private final Watch watch = path -> listener.run();

    public StoreErasureStore(MetadataStore store) {
        this.store = store;
    }

    @Override
    public void onChange(Runnable newListener) {
        listener = newListener;
    }

    @Override
    public CompletableFuture<List<Uuid>> open() {
        return store.exists(ErasureZNode.OPEN, watch)
                .thenCompose(
                        stat -> stat.isEmpty() ? CompletableFuture.completedFuture(List.of()) : ids(ErasureZNode.OPEN));
    }

    private CompletableFuture<List<Uuid>> ids(String parent) {
        return children(parent).thenApply(names -> names.stream()
                .sorted()
                .flatMap(name -> Unreadable.skip(() -> Uuid.fromString(name)).stream())
                .toList());
    }

    private CompletableFuture<List<String>> children(String path) {
        return Futures.orElse(store.children(path), Code.NO_NODE, List.of());
    }

    /** One by one, because they can be large. */
    private CompletableFuture<Map<String, Node>> nodes(List<String> paths) {
        return Futures.values(paths.stream()
                        .map(path -> Futures.optional(store.get(path)))
                        .toList())
                .thenApply(found -> {
                    Map<String, Node> nodes = new HashMap<>();
                    for (int i = 0; i < paths.size(); i++) {
                        String path = paths.get(i);
                        found.get(i).ifPresent(node -> nodes.put(path, node));
                    }
                    return nodes;
                });
    }

    @Override
    public CompletableFuture<Optional<KeyHashes>> keys(Uuid id) {
        return Futures.optional(store.get(ErasureZNode.keysPath(id)))
                .thenApply(found -> found.map(node -> ErasureZNode.decodeKeys(id, node.data())));
    }

    @Override
    public CompletableFuture<Optional<Progress>> read(Uuid id) {
        CompletableFuture<Optional<Node>> request = Futures.optional(store.get(ErasureZNode.path(id)));
        CompletableFuture<Map<Integer, Boolean>> live = ClusterView.barnabasBrokers(store);
        return children(ErasureZNode.path(id))
                .thenCompose(names -> request.thenCompose(found -> {
                    if (found.isEmpty()) {
                        return CompletableFuture.completedFuture(Optional.empty());
                    }
                    Erasure erasure = ErasureZNode.decode(id, found.get().data());
                    Set<Integer> reporters = ClusterView.brokerIds(names);
                    List<String> paths = new ArrayList<>();
                    reporters.forEach(broker -> paths.add(ErasureZNode.reportPath(id, broker)));
                    erasure.topics().forEach(topic -> paths.add(TopicZNode.path(topic.name())));
                    return nodes(paths).thenCombine(live, (nodes, brokers) -> {
                        nodes.put(ErasureZNode.path(id), found.get());
                        return Optional.of(progress(erasure, reporters, nodes, brokers));
                    });
                }));
    }

    private static Progress progress(
            Erasure erasure, Set<Integer> reporters, Map<String, Node> nodes, Map<Integer, Boolean> live) {
        SortedMap<Integer, Report> reports = new TreeMap<>();
        for (int broker : reporters) {
            Node node = nodes.get(ErasureZNode.reportPath(erasure.id(), broker));
            if (node != null) {
                reports.put(broker, ErasureZNode.decodeReport(erasure.id(), broker, node.data()));
            }
        }
        SortedMap<TopicPartition, List<Integer>> replicas = new TreeMap<>();
        for (Erasure.Topic topic : erasure.topics()) {
            Node node = nodes.get(TopicZNode.path(topic.name()));
            TopicAssignment now = node == null ? null : TopicZNode.decode(topic.name(), node.data());
            // An old topic gets its id when the cluster's protocol version rises.
            if (now != null
                    && (topic.id().equals(Uuid.ZERO_UUID)
                            || now.topicId().orElse(topic.id()).equals(topic.id()))) {
                now.partitions().forEach((index, assignment) -> {
                    if (index < topic.endOffsets().size()) {
                        replicas.put(new TopicPartition(topic.name(), index), assignment.replicas());
                    }
                });
            }
        }
        Map<String, Integer> versions = new TreeMap<>();
        nodes.forEach((path, node) -> versions.put(path, node.stat().version()));
        return new Progress(erasure, reports, replicas, live, versions);
    }

    @Override
    public CompletableFuture<List<Erasure>> all() {
        return ids(ErasureZNode.REQUESTS)
                .thenCompose(ids -> nodes(ids.stream().map(ErasureZNode::path).toList())
                        .thenApply(nodes -> ids.stream()
                                .flatMap(id -> Optional.ofNullable(nodes.get(ErasureZNode.path(id)))
                                        .flatMap(node -> Unreadable.skip(() -> ErasureZNode.decode(id, node.data())))
                                        .stream())
                                .sorted(Comparator.comparingLong(Erasure::createdMs))
                                .toList()));
    }

    @Override
    public CompletableFuture<List<Erasure.Topic>> topics(Set<String> names) {
        names.forEach(TopicRules::throwIfInvalidName);
        return nodes(names.stream().map(TopicZNode::path).toList()).thenApply(nodes -> names.stream()
                .map(name -> {
                    Node node = nodes.get(TopicZNode.path(name));
                    if (node == null) {
                        throw new ApiException(Errors.UNKNOWN_TOPIC_OR_PARTITION, "There is no topic " + name + ".");
                    }
                    TopicAssignment topic = TopicZNode.decode(name, node.data());
                    return new Erasure.Topic(
                            name,
                            topic.topicId().orElse(Uuid.ZERO_UUID),
                            Collections.nCopies(topic.partitions().size(), Erasure.UNFIXED));
                })
                .toList());
    }

    @Override
    public CompletableFuture<Void> create(Erasure erasure, KeyHashes keys) {
        Uuid id = erasure.id();
        return Futures.createMissing(store, ErasureZNode.FOLDERS)
                .thenCompose(nothing -> ids(ErasureZNode.OPEN))
                .thenCompose(open -> {
                    if (open.size() >= MAX_OPEN && !open.contains(id)) {
                        throw new ApiException(
                                Errors.INVALID_REQUEST,
                                MAX_OPEN
                                        + " erasures are open. Bring their absent replicas back, or abandon some: see kafka-erase.sh --status.");
                    }
                    return Futures.orElse(
                            store.multi(List.of(
                                    Write.create(ErasureZNode.path(id), ErasureZNode.encode(erasure)),
                                    Write.create(ErasureZNode.keysPath(id), ErasureZNode.encode(keys)),
                                    NOTIFICATION)),
                            Code.NODE_EXISTS,
                            List.of());
                })
                .thenCompose(
                        results -> results.isEmpty() ? throwIfOther(erasure) : CompletableFuture.completedFuture(null));
    }

    /** A client repeats a request whose answer it has lost. */
    private CompletableFuture<Void> throwIfOther(Erasure erasure) {
        return store.get(ErasureZNode.path(erasure.id())).thenAccept(node -> {
            Erasure stored = ErasureZNode.decode(erasure.id(), node.data());
            if (!stored.principal().equals(erasure.principal())
                    || stored.keys() != erasure.keys()
                    || !stored.topicNames().equals(erasure.topicNames())) {
                throw new ApiException(Errors.INVALID_REQUEST, "Another erasure has the id " + erasure.id() + ".");
            }
        });
    }

    @Override
    public CompletableFuture<Void> fixEndOffsets(Progress seen, Map<TopicPartition, EndOffset> found) {
        List<TopicPartition> partitions = List.copyOf(found.keySet());
        return store.getAll(
                        partitions.stream().map(TopicPartitionZNode::statePath).toList())
                .thenCompose(states -> {
                    Map<TopicPartition, Long> current = new HashMap<>();
                    for (int i = 0; i < partitions.size(); i++) {
                        TopicPartition name = partitions.get(i);
                        EndOffset end = requireNonNull(found.get(name));
                        states.get(i)
                                .filter(node -> TopicPartitionZNode.decode(name, node.data(), 0)
                                                .leaderAndIsr()
                                                .leaderEpoch()
                                        == end.leaderEpoch())
                                .ifPresent(node -> current.put(name, end.offset()));
                    }
                    return current.isEmpty()
                            ? CompletableFuture.completedFuture(null)
                            : write(seen, List.of(set(seen, seen.erasure().withEndOffsets(current))));
                });
    }

    @Override
    public int version(Progress seen) {
        return requireNonNull(
                seen.versions().get(ErasureZNode.path(seen.erasure().id())));
    }

    @Override
    public CompletableFuture<Void> raiseVersion(Progress seen) {
        // Either failure means that another broker has written first.
        CompletableFuture<Boolean> raised =
                write(seen, List.of(set(seen, seen.erasure()))).thenApply(nothing -> true);
        return Futures.orElse(Futures.orElse(raised, Code.BAD_VERSION, true), Code.NO_NODE, true)
                .thenApply(done -> null);
    }

    @Override
    public CompletableFuture<Void> report(Progress seen, int broker, Report report) {
        String path = ErasureZNode.reportPath(seen.erasure().id(), broker);
        Integer version = seen.versions().get(path);
        byte[] data = ErasureZNode.encode(report);
        return write(seen, List.of(version == null ? Write.create(path, data) : Write.setData(path, data, version)));
    }

    @Override
    public CompletableFuture<Void> end(Progress seen, Erasure.State how, long nowMs) {
        List<Write> writes = new ArrayList<>();
        if (how == Erasure.State.DONE) {
            // No receipt was withdrawn, and no replica was added.
            seen.versions().forEach((path, version) -> writes.add(Write.check(path, version)));
        }
        writes.add(set(seen, seen.erasure().ended(how, nowMs)));
        writes.add(Write.delete(ErasureZNode.keysPath(seen.erasure().id()), MetadataStore.ANY_VERSION));
        return write(seen, writes).thenRun(() -> prune().exceptionally(thrown -> {
            LOG.debug("An old erasure stays until the next one ends", thrown);
            return null;
        }));
    }

    private Write set(Progress seen, Erasure changed) {
        return Write.setData(ErasureZNode.path(changed.id()), ErasureZNode.encode(changed), version(seen));
    }

    private CompletableFuture<Void> write(Progress seen, List<Write> writes) {
        List<Write> all = new ArrayList<>();
        // Any version: it only has to exist.
        all.add(Write.check(ErasureZNode.keysPath(seen.erasure().id()), MetadataStore.ANY_VERSION));
        all.addAll(writes);
        all.add(NOTIFICATION);
        return store.multi(all).thenApply(results -> null);
    }

    private CompletableFuture<Void> prune() {
        return children(ErasureZNode.REQUESTS)
                .thenCompose(names -> names.size() > MAX_ENDED ? all() : CompletableFuture.completedFuture(List.of()))
                .thenCompose(all -> {
                    List<Erasure> ended = all.stream()
                            .filter(each -> each.state() != Erasure.State.OPEN)
                            .toList();
                    return Futures.all(ended.stream()
                            .limit(Math.max(0, ended.size() - MAX_ENDED))
                            .map(this::delete)
                            .toList());
                });
    }

    private CompletableFuture<?> delete(Erasure ended) {
        String path = ErasureZNode.path(ended.id());
        return children(path)
                .thenCompose(names ->
                        store.multi(Stream.concat(names.stream().map(name -> path + "/" + name), Stream.of(path))
                                .map(each -> Write.delete(each, MetadataStore.ANY_VERSION))
                                .toList()));
    }
}
