package io.barnabas.coordination.store;

import io.barnabas.common.concurrent.Futures;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.znode.ControllerEpochZNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fences the writes of one controller. Every transaction checks the version of {@code /controller_epoch} from its election, and
 * fails as a whole after another controller has been elected.
 */
public final class FencedStore {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.controller.KafkaController");
    private static final int MAX_ATTEMPTS = 10;

    private final MetadataStore store;
    private final Write fence;

    public FencedStore(MetadataStore store, int epochVersion) {
        this.store = store;
        this.fence = Write.check(ControllerEpochZNode.PATH, epochVersion);
    }

    /** Whether that failure means that another controller has been elected. */
    public static boolean isFenced(Throwable thrown) {
        return Futures.cause(thrown) instanceof MetadataStoreException e
                && e.path().equals(ControllerEpochZNode.PATH)
                && (e.code() == Code.BAD_VERSION || e.code() == Code.NO_NODE);
    }

    public Write fence() {
        return fence;
    }

    public CompletableFuture<Void> multi(List<Write> writes) {
        List<Write> fenced = new ArrayList<>(writes.size() + 1);
        fenced.add(fence);
        fenced.addAll(writes);
        return store.multi(fenced).thenApply(results -> null);
    }

    public CompletableFuture<?> createFolder(String path) {
        return StoreFutures.orElse(multi(List.of(Write.create(path, null))), Code.NODE_EXISTS, null);
    }

    /** Creates a znode unless it exists. It checks first, because ZooKeeper writes a line to its log for every refused write. */
    public CompletableFuture<?> createMissing(String path, byte[] data) {
        return store.exists(path, null)
                .thenCompose(stat -> stat.isPresent()
                        ? CompletableFuture.completedFuture(null)
                        : StoreFutures.orElse(multi(List.of(Write.create(path, data))), Code.NODE_EXISTS, null));
    }

    /** Deletes the znodes in one transaction. */
    public CompletableFuture<Void> delete(List<String> paths) {
        // Any version: whatever their last state is, the controller epoch protects the write.
        return multi(paths.stream()
                .map(path -> Write.delete(path, MetadataStore.ANY_VERSION))
                .toList());
    }

    /** Deletes znodes that may be missing, and that may stay: a foreign child or ACL only gives a warning. */
    public CompletableFuture<Void> deleteLeniently(List<String> paths) {
        return delete(paths).exceptionallyCompose(thrown -> {
            if (!isObstacle(thrown)) {
                return CompletableFuture.failedFuture(thrown);
            }
            if (paths.size() > 1) {
                return Futures.all(paths.stream()
                        .map(path -> deleteLeniently(List.of(path)))
                        .toList());
            }
            if (MetadataStoreException.codeOf(thrown) != Code.NO_NODE) {
                warnOfLeftover(thrown);
            }
            return CompletableFuture.completedFuture(null);
        });
    }

    /** Whether a deletion has failed because of the znode itself. */
    public static boolean isObstacle(Throwable thrown) {
        Code code = MetadataStoreException.codeOf(thrown);
        return (code == Code.NO_NODE || code == Code.NOT_EMPTY || code == Code.NO_AUTH) && !isFenced(thrown);
    }

    public static void warnOfLeftover(Throwable thrown) {
        LOG.warn(
                "Leaving a znode that is no longer needed: {}. Remove it with deleteall in zookeeper-shell.sh",
                Futures.cause(thrown).getMessage());
    }

    /** Deletes a znode that must not stay, with all that is below it, as Apache's controller does. It may be missing. */
    public CompletableFuture<Void> deleteTree(String path) {
        return deleteChildren(path).thenCompose(nothing -> delete(List.of(path))
                .exceptionallyCompose(
                        thrown -> MetadataStoreException.codeOf(thrown) == Code.NO_NODE && !isFenced(thrown)
                                ? CompletableFuture.completedFuture(null)
                                : CompletableFuture.failedFuture(thrown)));
    }

    CompletableFuture<Void> deleteChildren(String path) {
        return StoreFutures.orElse(store.children(path), Code.NO_NODE, List.<String>of())
                .thenCompose(names -> Futures.all(names.stream()
                        .map(name -> deleteTree(path + "/" + name))
                        .toList()));
    }

    /**
     * Changes a node that others write, too. It reads the node, applies the change, and writes it with the version that
     * it has read.
     *
     * @param change the write that follows from the node as it is; empty when there is nothing to do
     */
    public CompletableFuture<Void> update(String path, Function<Node, Optional<Write>> change) {
        return update(path, change, MAX_ATTEMPTS);
    }

    private CompletableFuture<Void> update(String path, Function<Node, Optional<Write>> change, int attempts) {
        return store.get(path).thenCompose(node -> {
            Optional<Write> write = change.apply(node);
            if (write.isEmpty()) {
                return CompletableFuture.completedFuture(null);
            }
            return multi(List.of(write.get()))
                    .exceptionallyCompose(thrown -> attempts > 1
                                    && MetadataStoreException.codeOf(thrown) == Code.BAD_VERSION
                                    && !isFenced(thrown)
                            ? update(path, change, attempts - 1)
                            : CompletableFuture.failedFuture(thrown));
        });
    }
}
