package io.barnabas.server.replica.roles;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.LeaderAndIsrRequestData;
import io.barnabas.common.message.StopReplicaRequestData;
import io.barnabas.common.message.StopReplicaRequestData.StopReplicaPartitionState;
import io.barnabas.common.message.StopReplicaRequestData.StopReplicaTopicState;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.partition.Follower;
import io.barnabas.partition.Leader;
import io.barnabas.server.replica.ReplicaFixture;
import io.barnabas.storage.log.DiskState;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Roles of partitions that have no role yet, and whose disk is stalled: that of partition 0 is, that of partition 1 is not. */
class WaitingRolesTest {
    private static final TopicPartition STALLED = new TopicPartition("orders", 0);

    private final ReplicaFixture broker = new ReplicaFixture();

    @BeforeEach
    void setUp() {
        broker.setDiskState(STALLED, DiskState.STALLED);
    }

    private Errors sendState(int leader, int leaderEpoch, int partition) {
        LeaderAndIsrRequestData request = ReplicaFixture.leaderAndIsr(1, leader, leaderEpoch, List.of(0, 1), partition);
        var response = broker.manager.becomeLeaderOrFollower(request, (short) 7);
        return Errors.forCode(response.topics().get(0).partitionErrors().get(0).errorCode());
    }

    private void resume() {
        broker.setDiskState(STALLED, DiskState.RESPONSIVE);
    }

    private void expectNotHosted() {
        assertThrows(ApiException.class, () -> broker.manager.partition("orders", 0));
    }

    @Test
    void shouldServeTheOthersAndTakeTheRoleWhenTheDiskResponds() {
        // When
        Errors answer = sendState(0, 3, 0);
        Errors other = sendState(0, 3, 1);

        // Then
        assertEquals(List.of(Errors.NONE, Errors.NONE), List.of(answer, other));
        assertEquals(
                List.of(Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.NONE),
                broker.produce(1, 0, 1).errors());
        resume();
        Leader leader = assertInstanceOf(
                Leader.class, broker.manager.partition("orders", 0).state());
        assertEquals(3, leader.leaderEpoch());
        assertEquals(List.of(Errors.NONE), broker.produce(1, 0).errors());
    }

    @Test
    void shouldTakeTheLastRoleItWasToldAndRefuseOlderOnes() {
        // Given
        sendState(0, 3, 0);
        sendState(1, 5, 0);

        // When / Then
        assertEquals(Errors.STALE_CONTROLLER_EPOCH, sendState(0, 4, 0));
        resume();
        assertEquals(5, broker.manager.partition("orders", 0).state().leaderEpoch());
        assertInstanceOf(Follower.class, broker.manager.partition("orders", 0).state());
    }

    @Test
    void shouldForgetTheRoleOfAReplicaThatIsStopped() {
        // Given
        sendState(0, 3, 0);

        // When / Then
        assertEquals(Errors.FENCED_LEADER_EPOCH, stop(2));
        assertEquals(Errors.KAFKA_STORAGE_ERROR, stop(3));
        resume();
        assertEquals(List.of(STALLED), broker.logs.deleted);
        expectNotHosted();
    }

    @Test
    void shouldMakeADeletionDurableBeforeItAnswers() {
        // Given
        sendState(0, 3, 0);
        resume();

        // When
        stop(3);

        // Then
        assertEquals(List.of(1), broker.logs.flushedDeletions);
    }

    private Errors stop(int leaderEpoch) {
        StopReplicaTopicState topic = new StopReplicaTopicState().setTopicName("orders");
        topic.partitionStates()
                .add(new StopReplicaPartitionState()
                        .setPartitionIndex(0)
                        .setLeaderEpoch(leaderEpoch)
                        .setDeletePartition(true));
        StopReplicaRequestData request =
                new StopReplicaRequestData().setControllerEpoch(1).setBrokerEpoch(-1);
        request.topicStates().add(topic);
        return Errors.forCode(
                broker.manager.stopReplica(request).partitionErrors().get(0).errorCode());
    }

    @Test
    void shouldSayWhenTheLogTurnsOutToBeBroken() {
        // Given
        sendState(0, 3, 0);
        broker.logs.broken.add(STALLED);

        // When / Then
        resume();
        assertTrue(broker.logs.rolesRequested);
        assertEquals(List.of(Errors.KAFKA_STORAGE_ERROR), broker.produce(1, 0).errors());
    }
}
