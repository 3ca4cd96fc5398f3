package io.barnabas.feature.tier.store;

import io.barnabas.common.concurrent.Loop;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A fair semaphore for the asynchronous work of a loop. Each partition waits at most once, which bounds its queue. */
public final class AsyncSemaphore {
    private final Loop loop;
    private final Queue<CompletableFuture<Void>> waiting = new ArrayDeque<>();
    private int free;

    public AsyncSemaphore(Loop loop, int count) {
        this.loop = loop;
        this.free = count;
    }

    /** Starts the work when it is its turn. The result completes on the loop. */
    public <T> CompletableFuture<T> run(Supplier<CompletableFuture<T>> work) {
        assert loop.inLoop();
        CompletableFuture<Void> turn = new CompletableFuture<>();
        if (free > 0) {
            free--;
            turn.complete(null);
        } else {
            waiting.add(turn);
        }
        return turn.thenCompose(nothing -> work.get()).whenCompleteAsync((value, thrown) -> release(), loop);
    }

    private void release() {
        CompletableFuture<Void> next = waiting.poll();
        if (next == null) {
            free++;
        } else {
            next.complete(null);
        }
    }
}
