package io.barnabas.clients.consumer;

import io.barnabas.clients.errors.TimeoutException;
import io.barnabas.common.TopicPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The consumer's blocking calls that commit offsets or fetch committed ones. */
final class GroupCommits {
    private final ConsumerCoordinator coordinator;
    private final Waiter waiter;

    GroupCommits(ConsumerCoordinator coordinator, Waiter waiter) {
        this.coordinator = coordinator;
        this.waiter = waiter;
    }

    /** Commits and retries after retriable errors. The callbacks of earlier commits run before it returns. */
    void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, long timeoutMs) {
        OffsetCommits commits = coordinator.commits();
        OffsetCommits.Commit[] current = {commits.begin(offsets, null)};
        long[] retryAtMs = {Long.MIN_VALUE};
        try {
            waiter.await("successfully committing offsets " + offsets, timeoutMs, () -> {
                coordinator.locator().throwFailure();
                if (!current[0].isDone() || !current[0].isRetriable()) {
                    return current[0].isDone();
                }
                if (retryAtMs[0] == Long.MIN_VALUE) {
                    retryAtMs[0] = waiter.deadlineMs(waiter.roundMs());
                } else if (retryAtMs[0] <= waiter.deadlineMs(0)) {
                    retryAtMs[0] = Long.MIN_VALUE;
                    current[0] = commits.begin(offsets, null);
                }
                return false;
            });
        } catch (TimeoutException e) {
            commits.abandon(current[0]);
            throw e;
        }
        coordinator.runCallbacks();
        if (current[0].failure() != null) {
            throw current[0].failure();
        }
    }

    /** Returns the committed offsets; null for a partition without one. */
    Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> partitions, long timeoutMs) {
        Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();
        if (partitions.isEmpty()) {
            return committed;
        }
        CommittedOffsets.Result[] result = new CommittedOffsets.Result[1];
        boolean[] asked = {false};
        waiter.await(
                "the last committed offset for partitions " + partitions + " could be determined", timeoutMs, () -> {
                    coordinator.locator().throwFailure();
                    if (result[0] != null && result[0].failure() != null) {
                        if (!result[0].failure().error().retriable()) {
                            throw result[0].failure();
                        }
                        result[0] = null;
                        asked[0] = false;
                        return false;
                    }
                    if (!asked[0]) {
                        asked[0] = coordinator.committedOffsets().sendRequest(partitions, got -> result[0] = got);
                    }
                    return result[0] != null && result[0].failure() == null;
                });
        partitions.forEach(
                partition -> committed.put(partition, result[0].offsets().get(partition)));
        return committed;
    }
}
