package io.barnabas.controller;

import static io.barnabas.controller.Transcript.brokers;
import static io.barnabas.controller.Transcript.image;
import static io.barnabas.controller.Transcript.topic;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.Errors;
import io.barnabas.controller.ControllerEvent.AutoPreferredReplicaLeaderElection;
import io.barnabas.controller.ControllerEvent.BrokerChange;
import io.barnabas.controller.ControllerEvent.ControlledShutdown;
import io.barnabas.controller.ControllerEvent.DamageReported;
import io.barnabas.controller.ControllerEvent.DemotionsChanged;
import io.barnabas.controller.ControllerEvent.HandoversDue;
import io.barnabas.controller.ControllerEvent.LegacyPreferredElection;
import io.barnabas.controller.ControllerEvent.ReassignmentsRequested;
import io.barnabas.controller.ControllerEvent.ReplicaLeaderElection;
import io.barnabas.controller.ControllerEvent.Startup;
import io.barnabas.controller.ControllerEvent.TopicChange;
import io.barnabas.metadata.LeaderAndIsr;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests elections with demoted brokers and damaged replicas. The only partition has the replicas 1, 2 and 3. */
class DemotionTest {
    private static final TopicPartition T0 = new TopicPartition("t", 0);
    private static final List<Integer> ALL = List.of(1, 2, 3);

    private final Transcript transcript = new Transcript();

    private void start(int leader, List<Integer> isr, Integer... demoted) {
        var image = image(brokers(1, 2, 3), List.of(topic("t", ALL)), Map.of(T0, new LeaderAndIsr(leader, isr)));
        transcript.on(new Startup(new ClusterState(
                7, image, Set.of(), Set.of(), Transcript.APACHE_BROKERS, Map.of(), 6, true, Set.of(demoted))));
    }

    private LeaderAndIsr state(TopicPartition partition) {
        return transcript
                .controller()
                .context()
                .registration(partition)
                .orElseThrow()
                .leaderAndIsr();
    }

    private int leaderAfter(ControllerEvent event) {
        transcript.on(event);
        return state(T0).leader();
    }

    @Test
    void shouldHandOverToTheFirstInSyncReplicaAndKeepTheIsr() {
        start(1, List.of(1, 3));

        assertEquals(3, leaderAfter(new DemotionsChanged(Set.of(1))));
        assertEquals(List.of(1, 3), state(T0).isr());
    }

    @Test
    void shouldKeepALeaderWhoseInSyncFollowersAreDemotedToo() {
        start(1, List.of(1, 2), 2);

        assertEquals(1, leaderAfter(new DemotionsChanged(Set.of(1, 2))));
        assertEquals(0, state(T0).leaderEpoch());
    }

    @Test
    void shouldHandOverToANewFollowerOnlyAfterItHasStayedInSync() {
        // Given
        start(1, List.of(1), 1);
        HandoversDue earlier = new HandoversDue(transcript.controller().ledByDemotedBrokers());

        // When
        transcript.alter(T0, 1, 0, 0, List.of(1, 2));

        // Then
        assertEquals(1, leaderAfter(earlier));
        assertEquals(1, leaderAfter(new DemotionsChanged(Set.of(1, 3))));
        assertEquals(2, leaderAfter(new HandoversDue(transcript.controller().ledByDemotedBrokers())));
    }

    @Test
    void shouldElectADemotedBrokerOnlyAsTheLastInSyncReplica() {
        start(2, ALL, 1);

        assertEquals(3, leaderAfter(new BrokerChange(brokers(1, 3))));
        assertEquals(1, leaderAfter(new BrokerChange(brokers(1))));
    }

    @Test
    void shouldDoTheSameInAControlledShutdown() {
        start(2, ALL, 1);

        assertEquals(3, leaderAfter(new ControlledShutdown(2, 102)));
        assertEquals(1, leaderAfter(new ControlledShutdown(3, 103)));
    }

    @Test
    void shouldPassOverADemotedBrokerInAReassignment() {
        start(2, ALL, 1);

        assertEquals(3, leaderAfter(new ReassignmentsRequested(Map.of(T0, Optional.of(List.of(1, 3))))));
    }

    @Test
    void shouldLetADemotedBrokerLeadANewPartitionOnlyIfItIsAlone() {
        start(2, ALL, 1);

        transcript.on(new TopicChange(Set.of("t", "new"), List.of(topic("new", ALL, List.of(1)))));

        assertEquals(new LeaderAndIsr(2, ALL), state(new TopicPartition("new", 0)));
        assertEquals(1, state(new TopicPartition("new", 1)).leader());
    }

    @Test
    void shouldElectADamagedPreferredLeaderOnlyWhenItIsRepaired() {
        // Given
        start(2, ALL);
        ReplicaLeaderElection election = new ReplicaLeaderElection(Set.of(T0), false, Map.of());

        // When
        transcript.on(new DamageReported(1, Set.of(T0)));

        // Then
        assertEquals(2, leaderAfter(new AutoPreferredReplicaLeaderElection(0)));
        assertEquals(
                Errors.KAFKA_STORAGE_ERROR,
                transcript.controller().electionVerdicts(election).get(T0).error());

        // When / Then
        transcript.on(new DamageReported(1, Set.of()));
        assertEquals(1, leaderAfter(new AutoPreferredReplicaLeaderElection(0)));
    }

    @Test
    void shouldNotElectADamagedPreferredLeaderInPlaceOfOneWithAFullDisk() {
        start(2, ALL);
        transcript.on(new DamageReported(1, Set.of(T0)));
        transcript.on(new DamageReported(2, Set.of(T0)));

        assertEquals(2, leaderAfter(new AutoPreferredReplicaLeaderElection(0)));
    }

    @Test
    void shouldElectADamagedReplicaOnlyAfterTheDemotedOnes() {
        start(2, ALL, 3);
        transcript.on(new DamageReported(1, Set.of(T0)));

        assertEquals(3, leaderAfter(new ControlledShutdown(2, 102)));
        assertEquals(1, leaderAfter(new BrokerChange(brokers(1))));
    }

    @Test
    void shouldHandOverToADamagedReplicaOnlyFromADamagedLeader() {
        start(2, List.of(1, 2));
        transcript.on(new DamageReported(1, Set.of(T0)));
        assertEquals(2, leaderAfter(new DemotionsChanged(Set.of(2))));

        transcript.on(new DamageReported(2, Set.of(T0)));
        assertEquals(1, leaderAfter(new HandoversDue(transcript.controller().ledByDemotedBrokers())));
    }

    @Test
    void shouldElectThePreferredLeaderOnlyWhenItIsUndemoted() {
        start(2, ALL, 1);
        ReplicaLeaderElection election = new ReplicaLeaderElection(Set.of(T0), false, Map.of());

        assertEquals(
                "The preferred leader of t-0 is demoted: see kafka-balance.sh --undemote.",
                transcript.controller().electionVerdicts(election).get(T0).getMessage());
        assertEquals(2, leaderAfter(election));
        assertEquals(2, leaderAfter(new LegacyPreferredElection(Set.of(T0))));
        assertEquals(2, leaderAfter(new AutoPreferredReplicaLeaderElection(0)));
        assertEquals(0, ClusterCounts.of(transcript.controller().context()).notPreferredLeaders());

        transcript.on(new DemotionsChanged(Set.of()));
        assertEquals(1, leaderAfter(election));
    }
}
