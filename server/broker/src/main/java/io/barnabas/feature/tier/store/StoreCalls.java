package io.barnabas.feature.tier.store;

import io.barnabas.common.Uuid;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteStore;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The threads on which a broker calls its {@link RemoteStore}. Thread-safe. */
public interface StoreCalls {
    /** The kinds of calls. Each has threads of its own, so that none delays another. */
    enum Kind {
        COPY,
        DELETE,
        READ
    }

    /**
     * Work that uses the store. It is interrupted at its time limit, and an interrupt closes a {@code FileChannel}. So it must use only
     * files that it has opened itself.
     */
    @FunctionalInterface
    interface Call<T> {
        T run(RemoteStore store) throws IOException;
    }

    /** Tells whether a store still has what was copied to it. No method blocks. */
    interface Watch {
        /** The {@link #period} while the store is away, lacks its marker, or is a backup. */
        long IN_DOUBT = -1;

        /** A number that changes whenever the store may have been replaced. */
        long period();

        /** Whether the store has the objects of a segment. The result completes on any thread. */
        CompletableFuture<Boolean> has(RemoteSegment segment);
    }

    /**
     * Queues a call. Never blocks or throws.
     *
     * @param bytes how much it transfers, which raises its time limit
     * @return completes on any thread. It fails if the call throws, if the queue is full, or at the time limit. The call may still run
     *     then, and take effect
     */
    <T> CompletableFuture<T> submit(Kind kind, long bytes, Call<T> call);

    /** Whether calls fail because the broker is stopping. */
    default boolean isClosed() {
        return false;
    }

    /** Writes, reads and deletes a test object, if the store is the built-in one. {@link #problem} then has the result. Never blocks. */
    default CompletableFuture<?> test() {
        return CompletableFuture.completedFuture(null);
    }

    /** Empty for a plugin, whose interface cannot tell a backup from the original. */
    default Optional<Watch> watch() {
        return Optional.empty();
    }

    /** Finds the segment of a partition that was stored first. The result is empty for a plugin, which cannot list its store. */
    default CompletableFuture<Optional<RemoteSegment>> oldestSegment(Uuid topicId, int partition) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    /** Says in whole sentences why copies or deletions fail without reaching the store, if they do. */
    default Optional<String> problem() {
        return Optional.empty();
    }
}
