package io.barnabas.server.coordinator.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorResult;
import io.barnabas.feature.group.coordinator.OffsetsPartition;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CoordinatorShardsTest {
    private final OffsetsPartition partition = new OffsetsPartition();
    private final List<String> heard = new ArrayList<>();

    private void send() {
        partition.run(shard -> CoordinatorResult.respond(() -> heard.add("served")), error -> heard.add(error.name()));
    }

    @Test
    void shouldLoadAgainUntilThePartitionCanBeRead() {
        // Given
        partition.becomeLeader();
        partition.loader.run();
        partition.appendMarker(1, true);
        partition.advanceWatermark(1);
        partition.resign(false);
        partition.log.failReads(new ApiException(Errors.KAFKA_STORAGE_ERROR));

        // When
        partition.becomeLeader();
        partition.loader.run();
        send();
        partition.ringTimers();
        partition.loader.run();
        send();
        partition.log.failReads(null);
        partition.ringTimers();
        partition.loader.run();
        send();

        // Then
        assertEquals(List.of("NOT_COORDINATOR", "NOT_COORDINATOR", "served"), heard);
    }

    @Test
    void shouldTellTheLogWhyItsLastLoadHasFailed() {
        // Given
        partition.becomeLeader();
        partition.appendMarker(1, true);
        ApiException failure = new ApiException(Errors.KAFKA_STORAGE_ERROR);
        partition.log.failReads(failure);

        // When / Then
        partition.loader.run();
        assertEquals(failure, partition.log.loadFailure());

        // When / Then
        partition.log.failReads(null);
        partition.ringTimers();
        partition.loader.run();
        assertNull(partition.log.loadFailure());
    }

    @Test
    void shouldLeaveTheEventLoopToReadAMarkerThatFollowsTheLoad() {
        // Given
        partition.becomeLeader();
        partition.hold();
        partition.loader.run();
        partition.appendMarker(1, true);

        // When
        ThreadRules.runAsEventLoop(partition::release);
        partition.advanceWatermark(1);
        send();

        // Then
        assertEquals(List.of("served"), heard);
    }
}
