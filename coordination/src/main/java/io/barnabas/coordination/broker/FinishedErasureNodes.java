package io.barnabas.coordination.broker;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.coordination.ErasureStore.Progress;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Stat;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.store.Unreadable;
import io.barnabas.coordination.znode.ErasureZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.Erasure;
import io.barnabas.metadata.FinishedErasures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Reads and writes the nodes under {@link ErasureZNode#TOPICS}. An invalid one counts as empty, so it takes no log
 * offline. One of a newer release fails the call, because its erasures would be forgotten.
 */
final class FinishedErasureNodes {
    private final MetadataStore store;
    private volatile Snapshot known = new Snapshot(-1, Map.of());

    /**
     * The finished erasures as they were last read.
     *
     * @param mzxid the folder's mzxid before its children were read
     */
    private record Snapshot(long mzxid, Map<String, FinishedErasures> byTopic) {}

    FinishedErasureNodes(MetadataStore store) {
        this.store = store;
    }

    /** Reads the finished erasures by topic. That takes only one request if none has finished since the last call. */
    CompletableFuture<Map<String, FinishedErasures>> read() {
        return store.exists(ErasureZNode.TOPICS, null).thenCompose(stat -> {
            long mzxid = stat.map(Stat::mzxid).orElse(-1L);
            Snapshot before = known;
            if (stat.isEmpty() || mzxid == before.mzxid()) {
                return CompletableFuture.completedFuture(before.byTopic());
            }
            return store.children(ErasureZNode.TOPICS)
                    .thenCompose(topics -> nodes(topics).thenApply(nodes -> {
                        Map<String, FinishedErasures> byTopic = new HashMap<>();
                        for (int i = 0; i < topics.size(); i++) {
                            byTopic.put(topics.get(i), decode(topics.get(i), nodes.get(i)));
                        }
                        known = new Snapshot(mzxid, byTopic);
                        return byTopic;
                    }));
        });
    }

    /** The writes that add an erasure to those of its topics which still exist. None if a broker has confirmed without marks. */
    CompletableFuture<List<Write>> writesToAdd(Progress done) {
        Uuid id = done.erasure().id();
        return Futures.values(done.reports().keySet().stream()
                        .map(broker -> store.get(ErasureZNode.reportPath(id, broker))
                                .thenApply(node -> ErasureZNode.hasMarks(id, broker, node.data())))
                        .toList())
                .thenCompose(marks ->
                        marks.contains(false) ? CompletableFuture.completedFuture(List.of()) : additions(done));
    }

    private CompletableFuture<List<Write>> additions(Progress done) {
        List<Erasure.Topic> topics = done.erasure().topics().stream()
                .filter(topic -> done.replicas().containsKey(new TopicPartition(topic.name(), 0)))
                .toList();
        return StoreFutures.createMissing(store, List.of(ErasureZNode.TOPICS))
                .thenCompose(nothing ->
                        nodes(topics.stream().map(Erasure.Topic::name).toList()))
                .thenApply(nodes -> {
                    List<Write> writes = new ArrayList<>();
                    for (int i = 0; i < topics.size(); i++) {
                        Erasure.Topic topic = topics.get(i);
                        String path = ErasureZNode.topicPath(topic.name());
                        byte[] data = ErasureZNode.encode(decode(topic.name(), nodes.get(i))
                                .with(done.erasure().id(), topic));
                        writes.add(nodes.get(i)
                                .map(node ->
                                        Write.setData(path, data, node.stat().version()))
                                .orElseGet(() -> Write.create(path, data)));
                    }
                    // Any version: it only tells the readers to look.
                    writes.add(Write.setData(ErasureZNode.TOPICS, null, MetadataStore.ANY_VERSION));
                    return writes;
                });
    }

    /** Deletes the nodes of deleted topics. */
    CompletableFuture<Void> prune() {
        return store.children(ErasureZNode.TOPICS).thenCompose(erased -> store.children(TopicZNode.PARENT)
                .thenApply(Set::copyOf)
                .thenCompose(existing -> Futures.all(erased.stream()
                        .filter(topic -> !existing.contains(topic))
                        // Any version: no erasure finishes in a topic that does not exist.
                        .map(topic -> store.multi(
                                List.of(Write.delete(ErasureZNode.topicPath(topic), MetadataStore.ANY_VERSION))))
                        .toList())));
    }

    private CompletableFuture<List<Optional<Node>>> nodes(List<String> topics) {
        return store.getAll(topics.stream().map(ErasureZNode::topicPath).toList());
    }

    private static FinishedErasures decode(String topic, Optional<Node> node) {
        return node.flatMap(found -> Unreadable.skipUnlessNewer(() -> ErasureZNode.decodeFinished(topic, found.data())))
                .orElse(FinishedErasures.NONE);
    }
}
