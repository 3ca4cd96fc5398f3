package io.barnabas.coordination.store;

import io.barnabas.common.concurrent.Futures;
import io.barnabas.coordination.store.MetadataStore.Stat;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.store.MetadataStoreException.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Helper methods for the store's futures. */
public final class StoreFutures {
    private static final int MAX_REPEATS = 10;

    private StoreFutures() {}

    /** Returns the value of a read, or empty if there is no such node. */
    public static <T> CompletableFuture<Optional<T>> optional(CompletableFuture<T> read) {
        return orElse(read.thenApply(Optional::of), Code.NO_NODE, Optional.empty());
    }

    /** Splits a list into views of at most this size, one for each request. */
    public static <T> List<List<T>> chunks(List<T> list, int size) {
        List<List<T>> chunks = new ArrayList<>();
        for (int from = 0; from < list.size(); from += size) {
            chunks.add(list.subList(from, Math.min(list.size(), from + size)));
        }
        return chunks;
    }

    /** Returns the future's value, or {@code other} if the store answers with this code. */
    public static <T> CompletableFuture<T> orElse(CompletableFuture<T> future, Code code, @Nullable T other) {
        return future.handle((value, thrown) -> {
            if (thrown == null) {
                return value;
            }
            if (MetadataStoreException.codeOf(thrown) == code) {
                return other;
            }
            throw thrown instanceof CompletionException e ? e : new CompletionException(thrown);
        });
    }

    /**
     * Runs a step again while one of its writes gets no answer, up to ten times. There is no backoff, because requests wait for a
     * connection.
     *
     * @param step must do no harm if it has been done already
     */
    public static <T> CompletableFuture<T> repeatIfUnanswered(Supplier<CompletableFuture<T>> step) {
        CompletableFuture<T> result = step.get();
        for (int i = 0; i < MAX_REPEATS; i++) {
            result = result.exceptionallyCompose(
                    thrown -> MetadataStoreException.codeOf(thrown).isAmbiguous()
                            ? step.get()
                            : CompletableFuture.failedFuture(thrown));
        }
        return result;
    }

    /** Creates missing nodes without data. Parents come first in the list. */
    public static CompletableFuture<Void> createMissing(MetadataStore store, List<String> paths) {
        return createMissing(store, paths, null);
    }

    public static CompletableFuture<Void> createMissing(
            MetadataStore store, List<String> paths, byte @Nullable [] data) {
        // Check first, because ZooKeeper writes a line to its log for every refused write. The writes are sent without
        // waiting for each other: the store keeps their order, so a parent exists before its child.
        List<CompletableFuture<Optional<Stat>>> looks =
                paths.stream().map(path -> store.exists(path, null)).toList();
        return Futures.all(looks).thenCompose(nothing -> {
            List<CompletableFuture<?>> creations = new ArrayList<>();
            for (int i = 0; i < paths.size(); i++) {
                if (looks.get(i).join().isEmpty()) {
                    Write create = Write.create(paths.get(i), data);
                    creations.add(orElse(store.multi(List.of(create)), Code.NODE_EXISTS, List.of()));
                }
            }
            return Futures.all(creations);
        });
    }
}
