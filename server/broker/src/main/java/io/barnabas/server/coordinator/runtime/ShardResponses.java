package io.barnabas.server.coordinator.runtime;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;

/** Collects responses from any threads, and passes them on when all have arrived, on the thread of the last one. */
public final class ShardResponses<T> {
    private final AtomicReferenceArray<T> responses;
    private final AtomicInteger missing;
    private final Consumer<List<T>> done;

    /** @param expected how many; with 0, {@code done} is called at once */
    public ShardResponses(int expected, Consumer<List<T>> done) {
        this.responses = new AtomicReferenceArray<>(expected);
        this.missing = new AtomicInteger(expected);
        this.done = done;
        if (expected == 0) {
            done.accept(List.of());
        }
    }

    /** Sets one response. Call once for each index. */
    public void set(int index, T answer) {
        responses.set(index, answer);
        if (missing.decrementAndGet() == 0) {
            done.accept(all());
        }
    }

    @SuppressWarnings("unchecked")
    private List<T> all() {
        Object[] all = new Object[responses.length()];
        for (int i = 0; i < all.length; i++) {
            all[i] = responses.get(i);
        }
        return (List<T>) Arrays.asList(all);
    }
}
