package io.barnabas.server.metadata;

import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicImage;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Requests that wait for a state of the cluster: CreateTopics until the topic has leaders, DeleteTopics until the topic
 * is deleted. Each waits at most for its own time-out. None blocks a thread.
 */
public final class MetadataWaits {
    private record Wait(Predicate<MetadataImage> condition, CompletableFuture<Boolean> outcome) {}

    private final MetadataCache cache;
    private final ScheduledExecutorService timer;
    private final Queue<Wait> waits = new ConcurrentLinkedQueue<>();

    public MetadataWaits(MetadataCache cache, ScheduledExecutorService timer) {
        this.cache = cache;
        this.timer = timer;
        cache.addListener((image, delta) -> waits.forEach(this::check));
    }

    /**
     * Waits for a condition.
     *
     * @param timeoutMs the longest wait in milliseconds; 0 or less checks once
     * @return true once the condition holds, false after the time-out; never fails
     */
    public CompletableFuture<Boolean> await(Predicate<MetadataImage> condition, long timeoutMs) {
        if (condition.test(cache.image())) {
            return CompletableFuture.completedFuture(true);
        }
        if (timeoutMs <= 0) {
            return CompletableFuture.completedFuture(false);
        }
        Wait wait = new Wait(condition, new CompletableFuture<>());
        waits.add(wait);
        // The image may have changed between the first check and the registration.
        check(wait);
        if (!wait.outcome().isDone()) {
            var expiry = timer.schedule(() -> end(wait, false), timeoutMs, TimeUnit.MILLISECONDS);
            wait.outcome().whenComplete((met, failure) -> expiry.cancel(false));
        }
        return wait.outcome();
    }

    /** The present number of partitions of a topic; 0 if it does not exist. */
    public int partitionCount(String topic) {
        TopicImage image = cache.image().topic(topic);
        return image == null ? 0 : image.partitionCount();
    }

    /** How many requests wait. */
    public int size() {
        return waits.size();
    }

    private void check(Wait wait) {
        if (wait.condition().test(cache.image())) {
            end(wait, true);
        }
    }

    private void end(Wait wait, boolean met) {
        waits.remove(wait);
        wait.outcome().complete(met);
    }
}
