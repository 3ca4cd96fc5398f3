package io.barnabas.coordination.broker;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.KeyHashes;
import io.barnabas.coordination.ErasureStore;
import io.barnabas.coordination.store.ClusterView;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Watch;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.store.Unreadable;
import io.barnabas.coordination.znode.ErasureZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.Erasure;
import io.barnabas.metadata.Erasure.Report;
import io.barnabas.metadata.FinishedErasures;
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
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the erasures in the nodes of {@link ErasureZNode}. A cluster that has never erased anything has none of these nodes. */
public final class StoreErasureStore implements ErasureStore {
    private static final Logger LOG = LoggerFactory.getLogger(StoreErasureStore.class);
    /** The most erasures that may be open. A user gets at most half of the room that the others leave. */
    private static final int MAX_OPEN = 200;

    private static final int MAX_ENDED_PER_USER = 1_000;
    private static final int MAX_ENDED = 5_000;
    /**
     * The most bytes for the receipts of ended erasures, counted for one replica of each partition. ZooKeeper keeps all nodes in its heap.
     */
    private static final long MAX_ENDED_BYTES = 16_000_000;

    private static final int RECEIPT_BYTES = 60;
    // Any version: it only tells the watchers to look.
    private static final Write NOTIFICATION = Write.setData(ErasureZNode.OPEN, null, MetadataStore.ANY_VERSION);

    private final MetadataStore store;

    /** The erasures that have ended, by id. They never change, so each is read once. */
    private final Map<Uuid, Erasure> ended = new ConcurrentHashMap<>();

    /** The users whose request is being stored. Concurrent requests of one user would all pass the limit. */
    private final Set<String> creating = ConcurrentHashMap.newKeySet();

    private final FinishedErasureNodes finished;

    /** Whether the cluster had ever erased anything at the last {@link #open}. */
    private volatile boolean used = true;

    private volatile Runnable listener = () -> {};
    private final Watch watch = path -> listener.run();

    public StoreErasureStore(MetadataStore store) {
        this.store = store;
        this.finished = new FinishedErasureNodes(store);
    }

    @Override
    public void onChange(Runnable newListener) {
        listener = newListener;
    }

    @Override
    public CompletableFuture<List<Uuid>> open() {
        return store.exists(ErasureZNode.OPEN, watch).thenCompose(stat -> {
            used = stat.isPresent();
            return stat.isEmpty() ? CompletableFuture.completedFuture(List.of()) : openIds();
        });
    }

    private CompletableFuture<List<Uuid>> openIds() {
        return ids(ErasureZNode.OPEN).thenApply(ids -> {
            // A client can use the id of a pruned erasure again.
            ids.forEach(ended::remove);
            return ids;
        });
    }

    private CompletableFuture<List<Uuid>> ids(String parent) {
        return children(parent).thenApply(names -> names.stream()
                .sorted()
                .flatMap(name -> Unreadable.skip(() -> Uuid.fromString(name)).stream())
                .toList());
    }

    private CompletableFuture<List<String>> children(String path) {
        return StoreFutures.orElse(store.children(path), Code.NO_NODE, List.of());
    }

    /** Reads the nodes that exist, by path. Each has its own request, because they can be large. */
    private CompletableFuture<Map<String, Node>> nodes(List<String> paths) {
        return Futures.values(paths.stream()
                        .map(path -> StoreFutures.optional(store.get(path)))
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
        return StoreFutures.optional(store.get(ErasureZNode.keysPath(id)))
                .thenApply(found -> found.map(node -> ErasureZNode.decodeKeys(id, node.data())));
    }

    @Override
    public CompletableFuture<Optional<Progress>> read(Uuid id) {
        CompletableFuture<Optional<Node>> request = StoreFutures.optional(store.get(ErasureZNode.path(id)));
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
    public CompletableFuture<Optional<Erasure>> summary(Uuid id) {
        return StoreFutures.optional(store.get(ErasureZNode.path(id)))
                .thenApply(found -> found.flatMap(node -> Unreadable.skipUnlessNewer(
                        () -> ErasureZNode.decode(id, node.data()).withoutEndOffsets())));
    }

    private CompletableFuture<List<Erasure>> summaries(List<Uuid> ids) {
        return Futures.values(ids.stream()
                        .map(id -> Optional.ofNullable(ended.get(id))
                                .map(known -> CompletableFuture.completedFuture(Optional.of(known)))
                                .orElseGet(() -> summary(id)))
                        .toList())
                .thenApply(found -> found.stream().flatMap(Optional::stream).toList());
    }

    @Override
    public CompletableFuture<List<Erasure>> all() {
        return openIds()
                .thenCompose(open -> ids(ErasureZNode.REQUESTS))
                .thenCompose(this::summaries)
                .thenApply(all -> {
                    ended.keySet().retainAll(all.stream().map(Erasure::id).collect(Collectors.toSet()));
                    all.stream()
                            .filter(each -> each.state() != Erasure.State.OPEN)
                            .forEach(each -> ended.put(each.id(), each));
                    return all.stream()
                            .sorted(Comparator.comparingLong(Erasure::createdMs))
                            .toList();
                });
    }

    @Override
    public CompletableFuture<Map<String, FinishedErasures>> finished() {
        return used ? finished.read() : CompletableFuture.completedFuture(Map.of());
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
        if (!creating.add(erasure.principal())) {
            return CompletableFuture.failedFuture(
                    new ApiException(Errors.REQUEST_TIMED_OUT, "Another erasure of this user is being stored."));
        }
        return StoreFutures.createMissing(store, ErasureZNode.FOLDERS)
                .thenCompose(nothing -> openIds())
                .thenCompose(this::summaries)
                .thenCompose(open -> {
                    throwIfTooMany(erasure, open);
                    return StoreFutures.orElse(
                            store.multi(List.of(
                                    Write.create(ErasureZNode.path(id), ErasureZNode.encode(erasure)),
                                    Write.create(ErasureZNode.keysPath(id), ErasureZNode.encode(keys)),
                                    NOTIFICATION)),
                            Code.NODE_EXISTS,
                            List.of());
                })
                .whenComplete((results, thrown) -> creating.remove(erasure.principal()))
                .thenCompose(
                        results -> results.isEmpty() ? throwIfOther(erasure) : CompletableFuture.completedFuture(null));
    }

    private static void throwIfTooMany(Erasure next, List<Erasure> open) {
        long own = open.stream()
                .filter(each -> each.principal().equals(next.principal()))
                .count();
        if (own >= MAX_OPEN - open.size()
                && open.stream().noneMatch(each -> each.id().equals(next.id()))) {
            throw new ApiException(
                    Errors.INVALID_REQUEST,
                    "Too many erasures are open: " + own + " of yours, and " + open.size()
                            + " in all. Bring their absent replicas back, or abandon some: see kafka-erase.sh --status.");
        }
    }

    /**
     * Fails with INVALID_REQUEST unless the stored erasure with this id is the same one. A client retries a request whose response it has
     * lost.
     */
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
    public CompletableFuture<Void> pinEndOffsets(Progress seen, Map<TopicPartition, EndOffset> found) {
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
        return StoreFutures.orElse(StoreFutures.orElse(raised, Code.BAD_VERSION, true), Code.NO_NODE, true)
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
        if (how != Erasure.State.DONE) {
            return end(seen, how, nowMs, List.of());
        }
        return finished.writesToAdd(seen).thenCompose(additions -> {
            List<Write> writes = new ArrayList<>(additions);
            // No receipt was withdrawn, and no replica was added.
            seen.versions().forEach((path, version) -> writes.add(Write.check(path, version)));
            return end(seen, how, nowMs, writes);
        });
    }

    private CompletableFuture<Void> end(Progress seen, Erasure.State how, long nowMs, List<Write> others) {
        List<Write> writes = new ArrayList<>(others);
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
        return all().thenCompose(all ->
                        Futures.all(surplus(all).stream().map(this::delete).toList()))
                .thenCompose(nothing -> finished.prune());
    }

    /** The oldest ended erasures of the users who have the most, as far as they exceed a limit. */
    private static List<Erasure> surplus(List<Erasure> all) {
        Map<String, List<Erasure>> byUser = all.stream()
                .filter(each -> each.state() != Erasure.State.OPEN)
                .sorted(Comparator.comparingLong(Erasure::endedMs))
                .collect(Collectors.groupingBy(
                        Erasure::principal, TreeMap::new, Collectors.toCollection(ArrayList::new)));
        List<Erasure> surplus = new ArrayList<>();
        for (int total = byUser.values().stream().mapToInt(List::size).sum(); total > MAX_ENDED_PER_USER; total--) {
            List<Erasure> most = Collections.max(byUser.values(), Comparator.comparingInt(List::size));
            if (most.size() <= MAX_ENDED_PER_USER && total <= MAX_ENDED) {
                break;
            }
            surplus.add(most.remove(0));
        }
        Map<String, Long> bytes = new TreeMap<>();
        byUser.forEach((user, kept) -> bytes.put(
                user, kept.stream().mapToLong(StoreErasureStore::receiptBytes).sum()));
        while (bytes.values().stream().mapToLong(Long::longValue).sum() > MAX_ENDED_BYTES) {
            String most = Collections.max(bytes.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            Erasure oldest = requireNonNull(byUser.get(most)).remove(0);
            bytes.merge(most, -receiptBytes(oldest), Long::sum);
            surplus.add(oldest);
        }
        return surplus;
    }

    private static long receiptBytes(Erasure erasure) {
        return erasure.topics().stream()
                .mapToLong(topic -> topic.name().length()
                        + (long) RECEIPT_BYTES * topic.endOffsets().size())
                .sum();
    }

    private CompletableFuture<?> delete(Erasure old) {
        String path = ErasureZNode.path(old.id());
        return children(path)
                .thenCompose(names ->
                        store.multi(Stream.concat(names.stream().map(name -> path + "/" + name), Stream.of(path))
                                .map(each -> Write.delete(each, MetadataStore.ANY_VERSION))
                                .toList()));
    }
}
