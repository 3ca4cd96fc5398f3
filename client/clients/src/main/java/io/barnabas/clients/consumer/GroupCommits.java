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
        RetriedCommit commit = new RetriedCommit(offsets);
        try {
            waiter.await("successfully committing offsets " + offsets, timeoutMs, commit::advance);
        } catch (TimeoutException e) {
            // Otherwise it would still be sent when the coordinator is found.
            coordinator.commits().abandon(commit.attempt);
            throw e;
        }
        coordinator.runCallbacks();
        if (commit.attempt.failure() != null) {
            throw commit.attempt.failure();
        }
    }

    /** Returns the committed offsets; null for a partition without one. */
    Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> partitions, long timeoutMs) {
        Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();
        if (partitions.isEmpty()) {
            return committed;
        }
        RetriedFetch fetch = new RetriedFetch(partitions);
        waiter.await(
                "the last committed offset for partitions " + partitions + " could be determined",
                timeoutMs,
                fetch::advance);
        partitions.forEach(
                partition -> committed.put(partition, fetch.result.offsets().get(partition)));
        return committed;
    }

    /** A commit that is repeated after retriable errors. */
    private final class RetriedCommit {
        private static final long NO_RETRY = Long.MIN_VALUE;

        private final Map<TopicPartition, OffsetAndMetadata> offsets;
        private OffsetCommits.Commit attempt;
        private long retryAtMs = NO_RETRY;

        RetriedCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
            this.offsets = offsets;
            this.attempt = coordinator.commits().begin(offsets, null);
        }

        /** Begins the next attempt when it is due. Returns whether the commit has succeeded or failed for good. */
        boolean advance() {
            coordinator.locator().throwFailure();
            if (!attempt.isDone() || !attempt.isRetriable()) {
                return attempt.isDone();
            }
            if (retryAtMs == NO_RETRY) {
                // A round of the waiter lasts retry.backoff.ms, but any response ends it early.
                retryAtMs = waiter.deadlineMs(waiter.roundMs());
            } else if (retryAtMs <= waiter.deadlineMs(0)) {
                retryAtMs = NO_RETRY;
                attempt = coordinator.commits().begin(offsets, null);
            }
            return false;
        }
    }

    /** A request for committed offsets that is repeated after retriable errors. */
    private final class RetriedFetch {
        private final Set<TopicPartition> partitions;
        private boolean isSent;
        private CommittedOffsets.Result result;

        RetriedFetch(Set<TopicPartition> partitions) {
            this.partitions = partitions;
        }

        /** Sends the request once the coordinator is known. Returns whether the offsets have arrived, and throws a final error. */
        boolean advance() {
            coordinator.locator().throwFailure();
            if (result != null && result.failure() != null) {
                if (!result.failure().error().retriable()) {
                    throw result.failure();
                }
                result = null;
                isSent = false;
                // The waiter's next round is the pause before the retry.
                return false;
            }
            if (!isSent) {
                isSent = coordinator.committedOffsets().sendRequest(partitions, response -> result = response);
            }
            return result != null && result.failure() == null;
        }
    }
}
