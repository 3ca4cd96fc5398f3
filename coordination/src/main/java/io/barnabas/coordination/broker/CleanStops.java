package io.barnabas.coordination.broker;

import io.barnabas.common.TopicPartition;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.store.Unreadable;
import io.barnabas.coordination.znode.CleanStopZNode;
import io.barnabas.metadata.CleanStop;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Writes a broker's {@link CleanStop}. */
final class CleanStops {
    private CleanStops() {}

    /**
     * Creates, updates or deletes the znode of a broker's clean stop. See {@link io.barnabas.coordination.ClusterCoordination#recordStop}.
     */
    static CompletableFuture<?> write(
            MetadataStore store, int brokerId, long epoch, Set<TopicPartition> ahead, Set<TopicPartition> withLeader) {
        String path = CleanStopZNode.path(brokerId);
        return StoreFutures.optional(store.get(path)).thenCompose(last -> {
            // A broker that stops again before it has got its roles still has the records of its last stop.
            Set<TopicPartition> partitions = new HashSet<>(
                    last.flatMap(node -> Unreadable.skip(() -> CleanStopZNode.decode(brokerId, epoch, node.data())))
                            .map(CleanStop::partitions)
                            .orElse(Set.of()));
            partitions.removeAll(withLeader);
            partitions.addAll(ahead);
            byte[] data = CleanStopZNode.encode(epoch, partitions);
            if (last.isEmpty()) {
                return partitions.isEmpty()
                        ? CompletableFuture.completedFuture(null)
                        : store.multi(List.of(Write.create(path, data)));
            }
            int version = last.get().stat().version();
            return store.multi(
                    List.of(partitions.isEmpty() ? Write.delete(path, version) : Write.setData(path, data, version)));
        });
    }
}
