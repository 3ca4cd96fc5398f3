package io.barnabas.controller;

import static io.barnabas.controller.Transcript.brokers;
import static io.barnabas.controller.Transcript.state;
import static io.barnabas.controller.Transcript.topic;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.Errors;
import io.barnabas.controller.ClusterCounts.Deletions;
import io.barnabas.controller.ControllerEvent.BrokerChange;
import io.barnabas.controller.ControllerEvent.ReplicaLeaderElection;
import io.barnabas.controller.ControllerEvent.Startup;
import io.barnabas.controller.ControllerEvent.StopReplicaResponseReceived;
import io.barnabas.controller.ControllerEvent.TopicDeletion;
import io.barnabas.metadata.LeaderAndIsr;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterCountsTest {
    private static final TopicPartition T0 = new TopicPartition("t", 0);
    private static final TopicPartition T1 = new TopicPartition("t", 1);
    private static final Deletions NONE = new Deletions(0, 0);

    /** Topic t has one partition on brokers 1 and 2, and one on broker 1. */
    private final Transcript transcript = new Transcript();

    private ClusterCounts start() {
        transcript.on(new Startup(state(
                brokers(1, 2),
                List.of(topic("t", List.of(1, 2), List.of(1))),
                Map.of(T0, new LeaderAndIsr(1, List.of(1, 2)), T1, new LeaderAndIsr(1, List.of(1))))));
        return counts();
    }

    private ClusterCounts counts() {
        return ClusterCounts.of(transcript.controller().context());
    }

    @Test
    void shouldFollowElections() {
        assertEquals(new ClusterCounts(2, 1, 2, 0, 0, NONE, NONE), start());

        transcript.on(new BrokerChange(brokers(2)));
        assertEquals(new ClusterCounts(1, 1, 2, 1, 2, NONE, NONE), counts());

        transcript.on(new BrokerChange(brokers(1, 2)));
        assertEquals(new ClusterCounts(2, 1, 2, 0, 1, NONE, NONE), counts(), "broker 2 leads t-0 still");

        transcript.alter(T0, 2, 1, 1, List.of(2, 1));
        transcript.on(new ReplicaLeaderElection(Set.of(T0), false, Map.of()));
        assertEquals(new ClusterCounts(2, 1, 2, 0, 0, NONE, NONE), counts());
    }

    @Test
    void shouldCountADeletionAsBlockedIfABrokerWasDownBeforeItBegan() {
        start();
        transcript.on(new BrokerChange(brokers(1)));

        transcript.on(new TopicDeletion(Set.of("t")));
        assertEquals(new Deletions(1, 1), counts().blockedDeletions());

        transcript.on(new BrokerChange(brokers(1, 2)));
        assertEquals(NONE, counts().blockedDeletions());
    }

    @Test
    void shouldFollowDeletions() {
        // Given
        start();

        // When / Then
        transcript.on(new TopicDeletion(Set.of("t")));
        assertEquals(new ClusterCounts(2, 1, 2, 0, 0, new Deletions(1, 3), NONE), counts());

        transcript.on(new StopReplicaResponseReceived(1, Map.of(T0, Errors.NONE, T1, Errors.NONE)));
        transcript.on(new StopReplicaResponseReceived(2, Map.of(T0, Errors.KAFKA_STORAGE_ERROR)));
        assertEquals(new ClusterCounts(2, 1, 2, 0, 0, new Deletions(1, 1), new Deletions(1, 1)), counts());

        transcript.on(new BrokerChange(List.of(Transcript.broker(1, 101), Transcript.broker(2, 500))));
        transcript.on(new StopReplicaResponseReceived(2, Map.of(T0, Errors.NONE)));
        assertEquals(new ClusterCounts(2, 0, 0, 0, 0, NONE, NONE), counts());
    }
}
