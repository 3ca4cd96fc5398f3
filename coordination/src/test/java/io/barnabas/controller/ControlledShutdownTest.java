package io.barnabas.controller;

import static io.barnabas.controller.Transcript.brokers;
import static io.barnabas.controller.Transcript.topic;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.TopicPartition;
import io.barnabas.controller.ControllerEvent.BrokerChange;
import io.barnabas.controller.ControllerEvent.ControlledShutdown;
import io.barnabas.controller.ControllerEvent.IsrChangeNotification;
import io.barnabas.controller.ControllerEvent.LeaderAndIsrResponseReceived;
import io.barnabas.controller.ControllerEvent.Startup;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionRegistration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the controlled shutdown of broker 1, whose broker epoch is 101. Brokers 1, 2 and 3 are alive. */
class ControlledShutdownTest {
    private static final TopicPartition T0 = new TopicPartition("t", 0);
    private static final List<Integer> ALL = List.of(1, 2, 3);

    private final Transcript transcript = new Transcript();

    private void begin(int leader, List<Integer> replicas) {
        transcript.on(new Startup(Transcript.state(
                brokers(1, 2, 3), List.of(topic("t", replicas)), Map.of(T0, new LeaderAndIsr(leader, replicas)))));
    }

    private String shutDown(long brokerEpoch) {
        return transcript.on(new ControlledShutdown(1, brokerEpoch));
    }

    @Test
    void shouldIgnoreAnOldBrokerEpochButAcceptARequestWithoutOne() {
        begin(1, ALL);

        assertEquals("", shutDown(100));
        assertEquals("", shutDown(0));
        shutDown(-1);

        assertEquals(2, transcript.leaderAndIsr(T0).leader());
    }

    @Test
    void shouldStopAFollowerBeforeItsLeaderGetsTheNextEpoch() {
        begin(2, List.of(2, 1));

        assertEquals(
                """
                change t-0 leader=2 epoch=1 isr=[2] by=7 from v0
                to 1: StopReplica v4 t-0 epoch=1
                to 1: UpdateMetadata v8 brokers=[1, 2, 3] t-0 leader=2 offline=[1]
                to 2: LeaderAndIsr v7 t-0 leader=2 epoch=1 isr=[2]
                to 2: UpdateMetadata v8 brokers=[1, 2, 3] t-0 leader=2 offline=[1]
                to 3: UpdateMetadata v8 brokers=[1, 2, 3] t-0 leader=2 offline=[1]
                """,
                shutDown(101));
    }

    @Test
    void shouldNotWaitForAPartitionWithOneReplica() {
        begin(1, List.of(1));

        shutDown(101);

        assertEquals(
                List.of(),
                transcript.controller().controlledShutdownResponse(1, 101).remainingPartitions());
    }

    @Test
    void shouldLeaveAnOfflinePartitionWithOneReplicaAlone() {
        begin(1, List.of(1));
        transcript.on(new LeaderAndIsrResponseReceived(1, Set.of(), Set.of(T0)));

        assertEquals("", shutDown(101));
    }

    @Test
    void shouldNotHandOverToAFailedBrokerThatAnOldLeaderHasWrittenIntoTheIsr() {
        // Given
        begin(1, ALL);
        transcript.on(new BrokerChange(brokers(1, 3)));
        var written = new PartitionRegistration(new LeaderAndIsr(1, 1, ALL, LeaderAndIsr.RECOVERED, 2), 7);
        transcript.on(new IsrChangeNotification(Set.of("change"), Map.of(T0, written)));

        // When
        shutDown(101);

        // Then
        assertEquals(3, transcript.leaderAndIsr(T0).leader());
    }
}
