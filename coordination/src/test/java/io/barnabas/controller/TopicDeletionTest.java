package io.barnabas.controller;

import static io.barnabas.controller.Transcript.brokers;
import static io.barnabas.controller.Transcript.image;
import static io.barnabas.controller.Transcript.topic;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.Errors;
import io.barnabas.controller.ControllerEvent.BrokerChange;
import io.barnabas.controller.ControllerEvent.Startup;
import io.barnabas.controller.ControllerEvent.StopReplicaResponseReceived;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.ReplicaAssignment;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests deletions of topics that a failure of a broker or of the controller interrupts. */
class TopicDeletionTest {
    private static final TopicPartition T0 = new TopicPartition("t", 0);
    private static final Map<TopicPartition, LeaderAndIsr> STATES = Map.of(T0, new LeaderAndIsr(1, List.of(1, 2, 3)));

    private final Transcript transcript = new Transcript();

    @Test
    void shouldMarkOnlyTheUnfinishedDeletionsOfFailedBrokersAsIneligible() {
        // Given
        transcript.on(new Startup(Transcript.state(brokers(1, 2, 3), List.of(topic("t", List.of(1, 2, 3))), STATES)));
        transcript.on(new ControllerEvent.TopicDeletion(Set.of("t")));
        transcript.on(new StopReplicaResponseReceived(2, Map.of(T0, Errors.NONE)));

        // When
        transcript.on(new BrokerChange(brokers(1)));

        // Then
        assertEquals(
                Map.of(
                        new PartitionAndReplica(T0, 1), ReplicaState.DELETION_STARTED,
                        new PartitionAndReplica(T0, 2), ReplicaState.DELETION_SUCCESSFUL,
                        new PartitionAndReplica(T0, 3), ReplicaState.DELETION_INELIGIBLE),
                transcript.controller().context().deletions());
    }

    @Test
    void shouldContinueADeletionAfterAFailoverAndNeitherElectNorReassign() {
        // Given: the leader has failed, and a reassignment adds broker 4
        var moving = ReplicaAssignment.of(List.of(1, 2, 3)).reassignTo(List.of(2, 4));
        var image = image(brokers(2, 4), List.of(topic("t").withPartitions(Map.of(0, moving))), STATES);

        // When
        String text = transcript.on(new Startup(new ClusterState(
                7, image, Set.of("t"), Set.of(2, 4), Transcript.APACHE_BROKERS, Map.of(), 6, true, Set.of())));

        // Then
        assertEquals(
                List.of(
                        "connect 2",
                        "connect 4",
                        "to 2: StopReplica v4 t-0 epoch=-2 delete",
                        "to 4: StopReplica v4 t-0 epoch=-2 delete"),
                text.lines().filter(line -> !line.contains("UpdateMetadata")).toList());
    }
}
