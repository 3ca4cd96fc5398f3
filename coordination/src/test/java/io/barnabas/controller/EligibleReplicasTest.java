package io.barnabas.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.LogEnd;
import io.barnabas.metadata.PartitionRegistration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests which replicas stay eligible when they leave the ISR, and their election (KIP-966). */
class EligibleReplicasTest extends EligibleReplicasFixture {
    @Test
    void shouldRememberOnlyTheReplicasThatLeaveBelowTheMinimum() {
        begin();
        stop(3);
        assertEquals("leader=1 isr=[1, 2]", state());
        stop(2);
        assertEquals("leader=1 isr=[1] eligible=[2] unverified=[]", state());

        startClean(3);
        transcript.alter(T0, 1, now().leaderEpoch(), now().partitionEpoch(), List.of(1, 3));
        assertEquals("leader=1 isr=[1, 3]", state());

        transcript.alter(T0, 1, now().leaderEpoch(), now().partitionEpoch(), List.of(1));
        assertEquals("leader=1 isr=[1] eligible=[3] unverified=[]", state());
    }

    @Test
    void shouldElectAnEligibleReplicaAndNotOneThatLeftEarlier() {
        begin();
        stop(3, 2, 1);
        startClean(3);
        assertEquals("leader=-1 isr=[1] eligible=[2] unverified=[]", state());

        startClean(2);
        reportOverdue(new LogEnd(2, 0, 100), new LogEnd(3, 0, 100));

        assertEquals("leader=2 isr=[2] eligible=[1] unverified=[]", state());
        assertEquals(LeaderAndIsr.RECOVERED, now().leaderRecoveryState());
    }

    @Test
    void shouldElectALiveEligibleReplicaWhenTheLeaderFails() {
        begin();
        stop(3, 2);
        startClean(2);

        stop(1);
        reportOverdue(new LogEnd(2, 0, 100));

        assertEquals("leader=2 isr=[2] eligible=[1] unverified=[]", state());
    }

    @Test
    void shouldElectAsApacheDoesIfACandidateIsOneOfItsBrokers() {
        defaults.remove(2);
        begin();
        stop(3, 2, 1);
        startClean(2);
        assertEquals("leader=-1 isr=[1] eligible=[] unverified=[2]", state());

        startUnclean(1);

        assertEquals("leader=1 isr=[1] eligible=[] unverified=[2]", state());
    }

    @Test
    void shouldReadTheMinimumOnlyForAPartitionThatCanHaveEligibleReplicas() {
        assertEquals(Set.of(), sourcesFor(List.of(1), new LeaderAndIsr(LeaderAndIsr.NO_LEADER, List.of(1))));
        assertEquals(Set.of(), sourcesFor(List.of(1, 2), new LeaderAndIsr(1, List.of(1, 2))));
        assertEquals(
                Set.copyOf(MinIsrSettings.sources("t", 1)), sourcesFor(List.of(1, 2), new LeaderAndIsr(1, List.of(1))));
    }

    /** The configuration that is read before this state replaces one with all replicas in sync. */
    private Set<ConfigEntity> sourcesFor(List<Integer> replicas, LeaderAndIsr next) {
        transcript = new Transcript();
        begin(replicas, 6, List.of());
        var change = new ControllerRecord.PartitionChanged(T0, new PartitionRegistration(next, 7), false, null);
        return transcript.controller().tracker().sourcesFor(Decision.ofLeadership(List.of(change)));
    }
}
