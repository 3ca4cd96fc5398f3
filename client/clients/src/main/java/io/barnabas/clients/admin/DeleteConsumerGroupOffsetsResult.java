package io.barnabas.clients.admin;

import io.barnabas.common.TopicPartition;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The result of deleting committed offsets.
 *
 * @param group completes when the coordinator has answered; fails if the error concerns the whole group
 * @param partitions a future per requested partition; all fail if the error concerns the whole group
 */
public record DeleteConsumerGroupOffsetsResult(
        CompletableFuture<Void> group, Map<TopicPartition, CompletableFuture<Void>> partitions) {
    /** Completes when all offsets are deleted. Fails if the group or any partition has failed. */
    public CompletableFuture<Void> all() {
        return group.thenCompose(
                done -> CompletableFuture.allOf(partitions.values().toArray(CompletableFuture<?>[]::new)));
    }
}
