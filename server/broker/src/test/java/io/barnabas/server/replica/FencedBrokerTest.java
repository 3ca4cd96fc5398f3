package io.barnabas.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.LeaderAndIsrRequestData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.partition.Partition;
import io.barnabas.storage.log.DiskState;
import io.barnabas.storage.log.FetchIsolation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** A broker whose registration of epoch 50 ends. Partition 0 has one record that its follower has not fetched. */
class FencedBrokerTest {
    private static final List<Errors> REFUSED = List.of(Errors.NOT_LEADER_OR_FOLLOWER);
    private static final List<Errors> SERVED = List.of(Errors.NONE);

    private final ReplicaFixture broker = new ReplicaFixture();

    FencedBrokerTest() {
        broker.lead(List.of(0, 1), 0, 1);
        broker.produce(1, 0);
    }

    private void fence() {
        broker.brokerEpoch = -1;
        broker.manager.fence(50, Runnable::run);
    }

    private Errors sendState(LeaderAndIsrRequestData request, long brokerEpoch) {
        return Errors.forCode(broker.manager
                .becomeLeaderOrFollower(request.setBrokerEpoch(brokerEpoch), (short) 7)
                .errorCode());
    }

    private static LeaderAndIsrRequestData sameRole(int partition) {
        return ReplicaFixture.leaderAndIsr(1, 0, 0, List.of(0, 1), partition);
    }

    @Test
    void shouldRefuseWritersAndReaders() {
        // When
        fence();

        // Then
        for (int acks : List.of(0, 1, -1)) {
            assertEquals(REFUSED, broker.produce(acks, 0).errors());
        }
        assertEquals(1, broker.log(0).logEndOffset());
        assertEquals(
                REFUSED, broker.fetch(ReplicaFixture.consumer(0, 1), 1_010, 0).errors(), "not out of range");
        assertEquals(REFUSED, broker.fetch(ReplicaFixture.follower(1), 0, 0).errors());
        Partition partition = broker.manager.partition("orders", 0);
        List<Executable> others = List.of(
                () -> partition.latestOffset(FetchIsolation.HIGH_WATERMARK, -1, true),
                () -> partition.endOffsetForLeaderEpoch(-1, 0, false));
        for (Executable other : others) {
            assertEquals(
                    REFUSED, List.of(assertThrows(ApiException.class, other).error()));
        }
        List<Errors> deletion = new ArrayList<>();
        broker.manager.forEachHosted((tp, hosted) -> hosted.executeAlways(() -> deletion.add(
                assertThrows(ApiException.class, () -> hosted.partition().deleteRecords(0))
                        .error())));
        assertEquals(Set.copyOf(REFUSED), Set.copyOf(deletion));
    }

    @Test
    void shouldAnswerWaitingRequests() {
        // Given
        var produce = broker.produce(-1, 0);
        var fetch = broker.fetch(500, 1, 1);
        broker.loop.run();

        // When
        fence();
        broker.loop.run();

        // Then
        assertEquals(List.of(1, 1), List.of(produce.completed, fetch.completed));
        assertEquals(REFUSED, produce.errors());
        assertEquals(REFUSED, fetch.errors());
    }

    @Test
    void shouldRefuseRecordsWhileTheFenceWaitsForARequestOfTheController() {
        // When
        broker.manager.fence(50, new ManualLoop());

        // Then
        assertEquals(REFUSED, broker.produce(1, 0).errors());
    }

    @Test
    void shouldServeOnlyPartitionsThatTheControllerConfirmsForTheNewRegistration() {
        // Given
        fence();

        // When
        assertEquals(Errors.STALE_BROKER_EPOCH, sendState(sameRole(1), 50));
        assertEquals(Errors.NONE, sendState(sameRole(0), 60));

        // Then
        assertEquals(SERVED, broker.produce(1, 0).errors());
        assertEquals(REFUSED, broker.produce(1, 1).errors());
    }

    @Test
    void shouldServeAgainIfItKnowsANewerInSyncSetThanTheRequest() {
        // Given
        LeaderAndIsrRequestData newer = sameRole(0);
        newer.topicStates().get(0).partitionStates().get(0).setPartitionEpoch(3);
        sendState(newer, 50);
        fence();

        // When
        sendState(sameRole(0), 60);

        // Then
        assertEquals(SERVED, broker.produce(1, 0).errors());
    }

    @Test
    void shouldNotTakeARoleOfTheOldRegistrationWhenItsDiskResponds() {
        // Given
        TopicPartition stalled = new TopicPartition("orders", 2);
        broker.setDiskState(stalled, DiskState.STALLED);
        sendState(sameRole(2), 50);
        fence();

        // When
        broker.setDiskState(stalled, DiskState.RESPONSIVE);

        // Then
        assertEquals(
                List.of(Errors.UNKNOWN_TOPIC_OR_PARTITION), broker.produce(1, 2).errors());
    }
}
