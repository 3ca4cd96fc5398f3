package io.barnabas.storage.manager;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.ThreadRules;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** One lock for each partition, under which its logs are created, replaced and deleted. So a disk that hangs holds up no other partition. */
final class PartitionLocks {
    private final Map<TopicPartition, CompletableFuture<Void>> held = new ConcurrentHashMap<>();

    /** Runs the action under the partition's lock, which is not reentrant. */
    <T> T call(TopicPartition tp, Supplier<T> action) {
        assert ThreadRules.mayBlock();
        CompletableFuture<Void> released = new CompletableFuture<>();
        for (var other = held.putIfAbsent(tp, released); other != null; other = held.putIfAbsent(tp, released)) {
            other.join();
        }
        try {
            return action.get();
        } finally {
            held.remove(tp);
            released.complete(null);
        }
    }

    /** As {@link #call}, without a result. */
    void run(TopicPartition tp, Runnable action) {
        call(tp, () -> {
            action.run();
            return null;
        });
    }

    /** Waits for the end of the actions that are running now. */
    void awaitRunning() {
        List.copyOf(held.values()).forEach(CompletableFuture::join);
    }
}
