package io.barnabas.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.StopReplicaRequestData;
import io.barnabas.common.message.StopReplicaRequestData.StopReplicaPartitionState;
import io.barnabas.common.message.StopReplicaRequestData.StopReplicaTopicState;
import io.barnabas.common.protocol.Errors;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TieredReplicaTest {
    private final ReplicaFixture broker = new ReplicaFixture();

    @Test
    void shouldSendAFollowerToTheTierWithTheLogStartOffset() {
        // Given
        broker.lead(List.of(0, 1), 0);
        for (int i = 0; i < 4; i++) {
            broker.produce(1, 0);
        }
        broker.log(0).updateHighWatermark(4);
        broker.log(0).maybeIncrementLogStartOffset(1);
        broker.log(0).setLocalStartOffset(3);

        // When
        PartitionRead read = broker.fetch(ReplicaFixture.follower(1), 2, 0).reads[0];

        // Then
        assertEquals(Errors.OFFSET_MOVED_TO_TIERED_STORAGE, read.error());
        assertEquals(1, read.info().logStartOffset());
        assertEquals(
                Errors.OFFSET_OUT_OF_RANGE,
                broker.fetch(ReplicaFixture.follower(1), 0, 0).reads[0].error());
    }

    @ParameterizedTest
    @CsvSource({"true, -2, true", "false, -2, false", "true, 5, false", "true, -1, false"})
    void shouldDeleteRemoteSegmentsOnlyWithTheTopic(boolean delete, int leaderEpoch, boolean deletesTier) {
        // Given
        broker.lead(List.of(0), 0);
        StopReplicaRequestData request =
                new StopReplicaRequestData().setControllerEpoch(1).setBrokerEpoch(-1);
        request.topicStates()
                .add(new StopReplicaTopicState()
                        .setTopicName("orders")
                        .setPartitionStates(List.of(new StopReplicaPartitionState()
                                .setDeletePartition(delete)
                                .setLeaderEpoch(leaderEpoch))));

        // When
        broker.manager.stopReplica(request);

        // Then
        assertEquals(deletesTier ? List.of(new TopicPartition("orders", 0)) : List.of(), broker.logs.deletedTopics);
    }
}
