package io.barnabas.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.metadata.LeaderAndIsr;
import java.util.List;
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

        assertEquals("leader=2 isr=[2] eligible=[1] unverified=[]", state());
        assertEquals(LeaderAndIsr.RECOVERED, now().leaderRecoveryState());
    }

    @Test
    void shouldElectALiveEligibleReplicaWhenTheLeaderFails() {
        begin();
        stop(3, 2);
        startClean(2);

        stop(1);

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
}
