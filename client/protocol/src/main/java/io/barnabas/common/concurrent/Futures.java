package io.barnabas.common.concurrent;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** Helper methods for futures. */
public final class Futures {
    private Futures() {}

    /** Returns the cause of a failure without the exceptions that futures wrap around it. */
    public static Throwable cause(Throwable failure) {
        Throwable cause = failure;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    /** Completes when all futures have completed. Fails if one of them has failed. */
    public static CompletableFuture<Void> all(Collection<? extends CompletableFuture<?>> futures) {
        return CompletableFuture.allOf(futures.toArray(new CompletableFuture<?>[0]));
    }

    /** Completes when all futures have completed, successfully or not. Never fails. */
    public static CompletableFuture<Void> allSettled(Collection<? extends CompletableFuture<?>> futures) {
        return all(futures).handle((nothing, failure) -> null);
    }

    /** Returns the values of all futures, in their order. The result fails if one of them has failed. */
    public static <T> CompletableFuture<List<T>> values(List<CompletableFuture<T>> futures) {
        return all(futures)
                .thenApply(
                        nothing -> futures.stream().map(CompletableFuture::join).toList());
    }
}
