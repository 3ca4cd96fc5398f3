package io.barnabas.coordination.store;

import io.barnabas.common.TopicPartition;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.znode.ReassignPartitionsZNode;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.metadata.TopicAssignment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Writes the replicas of partitions. Brokers add partitions to the same znodes, and operators write the old znode.
 * Therefore each write has the condition that the node's version is unchanged, besides the controller epoch.
 */
public final class AssignmentWriter {
    private final FencedStore fenced;

    public AssignmentWriter(FencedStore fenced) {
        this.fenced = fenced;
    }

    public CompletableFuture<Void> change(String topic, Map<Integer, ReplicaAssignment> changed) {
        String path = TopicZNode.path(topic);
        return fenced.update(path, node -> {
            TopicAssignment current = TopicZNode.decode(topic, node.data());
            Map<Integer, ReplicaAssignment> partitions = new TreeMap<>(current.partitions());
            partitions.putAll(changed);
            byte[] data = TopicZNode.encode(current.withPartitions(partitions));
            return Optional.of(Write.setData(path, data, node.stat().version()));
        });
    }

    /** Removes partitions from an operator's request, and deletes the znode with the last of them. */
    public CompletableFuture<Void> dropLegacy(Set<TopicPartition> done) {
        String path = ReassignPartitionsZNode.PATH;
        Function<Node, Optional<Write>> change = node -> legacyWithout(done, node);
        // The znode must not stay, or the next controller would move the partitions again.
        CompletableFuture<Void> dropped = fenced.update(path, change)
                .exceptionallyCompose(thrown -> MetadataStoreException.codeOf(thrown) == Code.NOT_EMPTY
                        ? fenced.deleteChildren(path).thenCompose(nothing -> fenced.update(path, change))
                        : CompletableFuture.failedFuture(thrown));
        return StoreFutures.orElse(dropped, Code.NO_NODE, null);
    }

    private static Optional<Write> legacyWithout(Set<TopicPartition> done, Node node) {
        Map<TopicPartition, List<Integer>> targets;
        try {
            targets = ReassignPartitionsZNode.decode(node.data());
        } catch (IllegalArgumentException e) {
            // An operator has written invalid data meanwhile. The operator must remove it.
            return Optional.empty();
        }
        boolean any = targets.keySet().removeAll(done);
        int version = node.stat().version();
        if (targets.isEmpty()) {
            return Optional.of(Write.delete(ReassignPartitionsZNode.PATH, version));
        }
        byte[] data = ReassignPartitionsZNode.encode(targets);
        return any ? Optional.of(Write.setData(ReassignPartitionsZNode.PATH, data, version)) : Optional.empty();
    }
}
