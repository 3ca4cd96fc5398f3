package io.barnabas.coordination.broker;

import io.barnabas.coordination.ConsumerOffsets;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.store.StoreFutures;
import io.barnabas.coordination.znode.ConsumerOffsetZNode;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** Keeps the offsets of old consumers in the store, with one node for each offset. */
final class StoreConsumerOffsets implements ConsumerOffsets {
    private final MetadataStore store;

    StoreConsumerOffsets(MetadataStore store) {
        this.store = store;
    }

    @Override
    public CompletableFuture<OptionalLong> read(String group, String topic, int partition) {
        String path = ConsumerOffsetZNode.path(group, topic, partition);
        return StoreFutures.orElse(
                store.get(path).thenApply(node -> ConsumerOffsetZNode.decode(node.data())),
                Code.NO_NODE,
                OptionalLong.empty());
    }

    @Override
    public CompletableFuture<Void> write(String group, String topic, int partition, long offset) {
        // Any version: the last commit wins, as it always did for these consumers.
        Write write = Write.setData(
                ConsumerOffsetZNode.path(group, topic, partition),
                ConsumerOffsetZNode.encode(offset),
                MetadataStore.ANY_VERSION);
        return StoreFutures.orElse(store.multi(List.of(write)), Code.NO_NODE, null)
                .thenCompose(results -> {
                    if (results != null) {
                        return CompletableFuture.<Void>completedFuture(null);
                    }
                    return StoreFutures.createMissing(store, ConsumerOffsetZNode.paths(group, topic, partition))
                            .thenCompose(nothing -> store.multi(List.of(write)))
                            .thenApply(done -> null);
                });
    }
}
