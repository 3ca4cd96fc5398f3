package io.barnabas.coordination.export;

import static java.util.Objects.requireNonNull;

import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import io.barnabas.coordination.store.StoreFutures;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;

/** Blocking requests to a {@link MetadataStore}. Each throws a {@link CoordinationException} if it fails, or takes too long. */
final class BlockingStore {

    /** The most znodes that are read at a time. */
    static final int BATCH = 2_000;

    private static final int TIMEOUT_SECONDS = 60;

    private final MetadataStore store;

    BlockingStore(MetadataStore store) {
        this.store = store;
    }

    void sync() {
        await(store.sync());
    }

    Optional<Node> get(String path) {
        return await(StoreFutures.optional(store.get(path)));
    }

    /** Reads small znodes, {@link #BATCH} at most. */
    List<Optional<Node>> getAll(List<String> paths) {
        return await(store.getAll(paths));
    }

    /** Lists a znode's children in order; none if it does not exist. */
    List<String> children(String path) {
        return await(list(path));
    }

    /** Lists the children of many znodes, and passes on the names of those that have any. */
    void forEachParent(String folder, List<String> names, BiConsumer<String, List<String>> action) {
        for (List<String> chunk : StoreFutures.chunks(names, BATCH)) {
            var lists = chunk.stream().map(name -> list(folder + "/" + name)).toList();
            for (int i = 0; i < chunk.size(); i++) {
                List<String> children = await(lists.get(i));
                if (!children.isEmpty()) {
                    action.accept(chunk.get(i), children);
                }
            }
        }
    }

    /** Reads a znode's children in order. They may be large, so each has its own request. */
    void forEachChild(String folder, BiConsumer<String, Node> action) {
        for (List<String> chunk : StoreFutures.chunks(children(folder), BATCH)) {
            var reads =
                    chunk.stream().map(name -> store.get(folder + "/" + name)).toList();
            for (int i = 0; i < chunk.size(); i++) {
                action.accept(chunk.get(i), await(reads.get(i)));
            }
        }
    }

    /** Creates those of these empty znodes that do not exist. */
    void createMissing(List<String> paths) {
        await(StoreFutures.createMissing(store, paths));
    }

    /** Applies a transaction. Returns false, without a change, if another client has changed one of its znodes. */
    boolean tryWrite(List<Write> writes) {
        CompletableFuture<Boolean> done = store.multi(writes).thenApply(results -> true);
        for (Code conflict : List.of(Code.BAD_VERSION, Code.NOT_EMPTY, Code.NODE_EXISTS)) {
            done = StoreFutures.orElse(done, conflict, false);
        }
        return await(done);
    }

    private CompletableFuture<List<String>> list(String path) {
        return StoreFutures.orElse(store.children(path), Code.NO_NODE, List.of())
                .thenApply(names -> names.stream().sorted().toList());
    }

    private static <T> T await(CompletableFuture<T> response) {
        try {
            return response.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            Throwable cause = requireNonNull(e.getCause());
            throw new CoordinationException("A request to ZooKeeper has failed: " + cause.getMessage(), cause);
        } catch (TimeoutException e) {
            throw new CoordinationException("ZooKeeper has not responded within " + TIMEOUT_SECONDS + " s.", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CoordinationException("Interrupted while waiting for ZooKeeper.", e);
        }
    }
}
