package io.barnabas.coordination.controller;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.store.Unreadable;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.MetadataDelta;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.metadata.TopicAssignment;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The topics and partitions below {@code /brokers/topics} as an image. Each refresh reads only the znodes that were marked
 * as changed, and those that it does not know yet. So the first one reads everything.
 *
 * <p>Only {@link #markChanged} may be called from outside the controller's thread.
 */
final class TopicsMirror {
    /** The znodes that are read at the same time. Other requests of the session wait behind them. */
    private static final int TOPICS_PER_STEP = 200;

    private static final int STATES_PER_STEP = 5_000;

    private final MetadataStore store;
    private final Executor thread;
    private final Set<String> unreadable = new TreeSet<>();

    @GuardedBy("this")
    private Set<String> changedPaths = new HashSet<>();

    private MetadataImage image = MetadataImage.EMPTY;
    /** The end of the latest refresh. Refreshes run one after the other. After a failure all fail, because its marks are lost. */
    private CompletableFuture<Void> lastRefresh = CompletableFuture.completedFuture(null);

    /**
     * Creates an empty mirror.
     *
     * @param thread the controller's. It decodes, so that the store's thread stays free
     */
    TopicsMirror(MetadataStore store, Executor thread) {
        this.store = store;
        this.thread = thread;
    }

    /** Marks a znode for the next refresh. Returns whether it is the first since the last refresh has begun. */
    synchronized boolean markChanged(String path) {
        return changedPaths.add(path) && changedPaths.size() == 1;
    }

    private synchronized Set<String> takeChangedPaths() {
        Set<String> taken = changedPaths;
        changedPaths = new HashSet<>();
        return taken;
    }

    /** The image of the last refresh. It has no brokers. */
    MetadataImage image() {
        return image;
    }

    /** Whether the image lacks no topic because its znode has invalid data. */
    boolean isComplete() {
        return unreadable.isEmpty();
    }

    /** Whether every marked znode has been read. */
    synchronized boolean isUpToDate() {
        return changedPaths.isEmpty() && lastRefresh.isDone() && !lastRefresh.isCompletedExceptionally();
    }

    /** Reads the znodes that have been marked. Completes on the controller's thread. */
    CompletableFuture<Void> refresh() {
        lastRefresh = lastRefresh.thenComposeAsync(nothing -> readChanges(), thread);
        return lastRefresh;
    }

    /** Like {@link #refresh}, but it begins after another request, and also compares the names of all topics. */
    CompletableFuture<Void> refreshAfter(CompletableFuture<?> request) {
        lastRefresh = CompletableFuture.allOf(lastRefresh, request)
                .thenCompose(nothing -> store.children(TopicZNode.PARENT))
                .thenAcceptAsync(this::markNewAndMissing, thread);
        return refresh();
    }

    private void markNewAndMissing(List<String> names) {
        Set<String> missing = new HashSet<>(image.topicNames());
        for (String name : names) {
            if (!missing.remove(name)) {
                markChanged(TopicZNode.path(name));
            }
        }
        missing.forEach(name -> markChanged(TopicZNode.path(name)));
    }

    private CompletableFuture<Void> readChanges() {
        List<String> topics = new ArrayList<>();
        List<TopicPartition> partitions = new ArrayList<>();
        for (String path : new TreeSet<>(takeChangedPaths())) {
            TopicZNode.ofPath(path).ifPresent(topics::add);
            TopicPartitionZNode.ofStatePath(path)
                    // A partition that is not known yet is read after its topic.
                    .filter(partition -> image.partition(partition) != null)
                    .ifPresent(partitions::add);
        }
        MetadataDelta delta = new MetadataDelta(image);
        return read(topics, TOPICS_PER_STEP, this::readTopics, (name, node) -> onTopic(name, node, delta, partitions))
                .thenCompose(nothing -> read(
                        partitions,
                        STATES_PER_STEP,
                        step -> store.getAll(step.stream()
                                .map(TopicPartitionZNode::statePath)
                                .toList()),
                        (partition, node) -> onState(partition, node, delta)))
                .thenRunAsync(() -> image = delta.apply(), thread);
    }

    private <K> CompletableFuture<Void> read(
            List<K> keys,
            int perStep,
            Function<List<K>, CompletableFuture<List<Optional<Node>>>> read,
            BiConsumer<K, @Nullable Node> then) {
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        for (List<K> step : StoreFutures.chunks(keys, perStep)) {
            done = done.thenCompose(nothing -> read.apply(step))
                    .thenAcceptAsync(
                            nodes -> {
                                for (int i = 0; i < step.size(); i++) {
                                    then.accept(step.get(i), nodes.get(i).orElse(null));
                                }
                            },
                            thread);
        }
        return done;
    }

    /** Reads the znodes of topics. Each has its own request, because a single topic can fill a response. */
    private CompletableFuture<List<Optional<Node>>> readTopics(List<String> names) {
        return Futures.values(names.stream()
                .map(name -> StoreFutures.optional(store.get(TopicZNode.path(name))))
                .toList());
    }

    /**
     * Puts a topic's assignment into the delta, or removes the topic if its znode is missing or invalid.
     *
     * @param toRead gets the topic's new partitions
     */
    private void onTopic(String name, @Nullable Node node, MetadataDelta delta, List<TopicPartition> toRead) {
        delta.removeTopic(name);
        unreadable.remove(name);
        if (node == null) {
            return;
        }
        TopicAssignment topic =
                Unreadable.skip(() -> TopicZNode.decode(name, node.data())).orElse(null);
        if (topic == null) {
            unreadable.add(name);
            return;
        }
        delta.setTopic(topic);
        for (int index : topic.partitions().keySet()) {
            TopicPartition partition = new TopicPartition(name, index);
            PartitionImage known = image.partition(partition);
            if (known == null) {
                toRead.add(partition);
            } else {
                // If the topic was deleted and created again, its states have been marked too.
                delta.setRegistration(partition, known.registration(), known.zxid());
            }
        }
    }

    private static void onState(TopicPartition partition, @Nullable Node node, MetadataDelta delta) {
        if (node == null) {
            delta.setRegistration(partition, null, PartitionImage.NO_ZXID);
        } else {
            delta.setRegistration(
                    partition, decodeState(partition, node), node.stat().mzxid());
        }
    }

    /** Decodes the state of a partition. With invalid data, the partition exists, but no leader can be elected. */
    static PartitionRegistration decodeState(TopicPartition partition, Node node) {
        int version = node.stat().version();
        return Unreadable.skip(() -> TopicPartitionZNode.decode(partition, node.data(), version))
                .orElseGet(() -> new PartitionRegistration(
                        new LeaderAndIsr(LeaderAndIsr.NO_LEADER, 0, List.of(), LeaderAndIsr.RECOVERED, version), 0));
    }
}
