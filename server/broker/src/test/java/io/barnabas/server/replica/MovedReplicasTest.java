package io.barnabas.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataPartitionState;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataTopicState;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.storage.log.DiskState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Replicas that moved to other brokers while this one was not registered: no StopReplica reaches it. */
class MovedReplicasTest {
    private static final int LEADER_DURING_DELETE = -2;

    private final ReplicaFixture broker = new ReplicaFixture();

    @Test
    void shouldStopLeadingWhatHasMovedAwayAndKeepItsLog() {
        // Given
        lead(3, 0, 1);

        // When
        update(ReplicaFixture.TOPIC_ID, state(0, 1, 4, 1, 2), state(1, 0, 3, 0, 1));

        // Then
        assertEquals(
                List.of(Errors.NOT_LEADER_OR_FOLLOWER, Errors.NONE),
                broker.produce(1, 0, 1).errors());
        assertEquals(List.of(), broker.logs.deleted);
    }

    @Test
    void shouldGoOnWithWhatTheRequestDoesNotName() {
        // Given
        lead(3, 0);

        // When
        update(ReplicaFixture.TOPIC_ID, state(1, 1, 4, 1, 2));

        // Then
        assertEquals(List.of(Errors.NONE), broker.produce(1, 0).errors());
    }

    /** An order that was sent twice can arrive the second time after the next one. */
    @Test
    void shouldGoOnWhenTheRequestIsOlderThanItsRole() {
        // Given
        lead(3, 0);

        // When
        update(ReplicaFixture.TOPIC_ID, state(0, 1, 2, 1, 2));

        // Then
        assertEquals(List.of(Errors.NONE), broker.produce(1, 0).errors());
    }

    @Test
    void shouldStopWhateverTheEpochWhenTheTopicIsAnotherOneOrIsBeingDeleted() {
        // Given
        lead(3, 0, 1);

        // When
        update(ReplicaFixture.TOPIC_ID, state(0, LEADER_DURING_DELETE, 0, 1, 2));
        update(new Uuid(5, 6), state(1, 1, 0, 1, 2));

        // Then
        assertThrows(ApiException.class, () -> broker.manager.partition("orders", 0));
        assertThrows(ApiException.class, () -> broker.manager.partition("orders", 1));
    }

    @Test
    void shouldForgetARoleThatWaitsForItsDisk() {
        // Given
        TopicPartition stalled = new TopicPartition("orders", 0);
        broker.setDiskState(stalled, DiskState.STALLED);
        lead(3, 0);

        // When
        update(ReplicaFixture.TOPIC_ID, state(0, 1, 4, 1, 2));
        broker.setDiskState(stalled, DiskState.RESPONSIVE);

        // Then
        assertThrows(ApiException.class, () -> broker.manager.partition("orders", 0));
    }

    private void lead(int leaderEpoch, int... partitions) {
        broker.manager.becomeLeaderOrFollower(
                ReplicaFixture.leaderAndIsr(1, 0, leaderEpoch, List.of(0), partitions), (short) 7);
    }

    private static UpdateMetadataPartitionState state(int partition, int leader, int leaderEpoch, Integer... replicas) {
        return new UpdateMetadataPartitionState()
                .setPartitionIndex(partition)
                .setLeader(leader)
                .setLeaderEpoch(leaderEpoch)
                .setReplicas(List.of(replicas));
    }

    private void update(Uuid topicId, UpdateMetadataPartitionState... states) {
        UpdateMetadataRequestData update =
                new UpdateMetadataRequestData().setControllerEpoch(1).setBrokerEpoch(broker.brokerEpoch);
        update.topicStates()
                .add(new UpdateMetadataTopicState()
                        .setTopicName("orders")
                        .setTopicId(topicId)
                        .setPartitionStates(List.of(states)));
        broker.manager.updateMetadata(update);
    }
}
