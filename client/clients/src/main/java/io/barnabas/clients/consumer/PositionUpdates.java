package io.barnabas.clients.consumer;

import io.barnabas.clients.NetworkClient;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Determines the position of partitions that have none: the group's committed offset or the configured reset. */
final class PositionUpdates {
    private final NetworkClient client;
    private final Positions positions;
    private final OffsetLookup lookup;
    private final OffsetValidation validation;
    private final ConsumerCoordinator coordinator;
    private final OffsetResetStrategy resetStrategy;
    private final long retryBackoffMs;
    private ApiException failure;

    /**
     * @param coordinator null without a group
     */
    PositionUpdates(
            NetworkClient client,
            Positions positions,
            OffsetLookup lookup,
            OffsetValidation validation,
            ConsumerCoordinator coordinator,
            OffsetResetStrategy resetStrategy,
            long retryBackoffMs) {
        this.client = client;
        this.positions = positions;
        this.lookup = lookup;
        this.validation = validation;
        this.coordinator = coordinator;
        this.resetStrategy = resetStrategy;
        this.retryBackoffMs = retryBackoffMs;
    }

    /**
     * Sends the offset requests that are due.
     *
     * @throws NoOffsetForPartitionException when there is no committed offset, and {@code auto.offset.reset=none}
     */
    void poll() {
        if (failure != null) {
            ApiException thrown = failure;
            failure = null;
            throw thrown;
        }
        validation.poll();
        long nowMs = client.nowMs();
        Set<TopicPartition> wanting = positions.wantingCommitted(nowMs);
        if (!wanting.isEmpty()) {
            requestCommitted(wanting);
        }
        Map<TopicPartition, OffsetResetStrategy> due = positions.dueResets(nowMs);
        if (!due.isEmpty()) {
            requestReset(due);
        }
    }

    private void requestCommitted(Set<TopicPartition> wanting) {
        if (coordinator == null) {
            wanting.forEach(partition -> positions.reset(partition, resetStrategy));
            return;
        }
        coordinator.locator().throwFailure();
        boolean asked = coordinator.committedOffsets().sendRequest(wanting, answer -> onCommitted(wanting, answer));
        if (asked) {
            wanting.forEach(positions::requested);
        }
    }

    private void onCommitted(Set<TopicPartition> wanting, CommittedOffsets.Result result) {
        if (result.failure() == null) {
            wanting.forEach(
                    partition -> positions.committed(partition, result.offsets().get(partition), resetStrategy));
            return;
        }
        if (!result.failure().error().retriable()) {
            failure = result.failure();
        }
        long allowedMs = client.nowMs() + retryBackoffMs;
        wanting.forEach(partition -> positions.requestFailed(partition, allowedMs));
    }

    private void requestReset(Map<TopicPartition, OffsetResetStrategy> due) {
        Map<TopicPartition, Long> timestamps = new HashMap<>();
        Set<TopicPartition> unguided = new TreeSet<>();
        due.forEach((partition, strategy) -> {
            timestamps.put(partition, strategy.timestamp());
            if (strategy == OffsetResetStrategy.NONE) {
                unguided.add(partition);
            }
        });
        if (!unguided.isEmpty()) {
            throw new NoOffsetForPartitionException(unguided);
        }
        lookup.sendRequest(timestamps, new OffsetLookup.Sink() {
                    @Override
                    public void found(TopicPartition partition, OffsetAndTimestamp offset) {
                        positions.found(partition, due.get(partition), offset.offset());
                    }

                    @Override
                    public void failed(TopicPartition partition) {
                        positions.requestFailed(partition, client.nowMs() + retryBackoffMs);
                    }
                })
                .forEach(positions::requested);
    }
}
