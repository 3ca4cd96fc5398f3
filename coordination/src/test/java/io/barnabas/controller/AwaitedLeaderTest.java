package io.barnabas.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.metadata.CleanStop;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the wait for a leader that has stopped cleanly with records above its high watermark. */
class AwaitedLeaderTest extends EligibleReplicasFixture {
    /** Broker 2 is eligible and online when the leader stops with records above its high watermark. */
    private void beginStopOfLeaderThatIsAhead(boolean isLatest) {
        begin();
        stop(3, 2);
        startClean(2);
        transcript.stops.put(1, new CleanStop(live.get(1).epoch(), isLatest, Set.of(T0)));
    }

    @Test
    void shouldWaitForALeaderThatHasStoppedWithRecordsThatTheOthersLack() {
        beginStopOfLeaderThatIsAhead(true);

        stop(1);
        startUnclean(3);

        assertEquals("leader=-1 isr=[1] eligible=[2] unverified=[]", state());
        startClean(1);
        assertEquals("leader=1 isr=[1] eligible=[2] unverified=[]", state());
    }

    @Test
    void shouldKeepSuchALeaderIfItHasRegisteredAgainBeforeItsStopIsNoticed() {
        beginStopOfLeaderThatIsAhead(false);

        startClean(1);

        assertEquals(1, now().leader());
    }

    @Test
    void shouldNotWaitForALeaderThatHasCrashedSinceItsRecordedStop() {
        beginStopOfLeaderThatIsAhead(false);
        startClean(1);

        stop(1);

        assertEquals(2, now().leader());
    }

    @Test
    void shouldElectAnEligibleReplicaIfTheAwaitedLeaderReturnsEmpty() {
        beginStopOfLeaderThatIsAhead(true);
        stop(1);

        startEmpty(1);

        assertEquals("leader=2 isr=[2] eligible=[] unverified=[1]", state());
    }

    @Test
    void shouldElectAnEligibleReplicaInsteadOfTheAwaitedLeaderOnRequest() {
        beginStopOfLeaderThatIsAhead(true);
        stop(1);

        transcript.on(new ControllerEvent.ReplicaLeaderElection(Set.of(T0), true, Map.of()));

        assertEquals("leader=2 isr=[2] eligible=[1] unverified=[]", state());
    }

    @Test
    void shouldNotWaitForAStoppedLeaderWhileAnInSyncReplicaIsOnline() {
        begin();
        transcript.stops.put(1, new CleanStop(live.get(1).epoch(), true, Set.of(T0)));

        stop(1);

        assertEquals("leader=2 isr=[2, 3]", state());
    }

    @Test
    void shouldKeepWaitingWhenTheStateIsRewrittenForAnotherReplica() {
        // Given
        setOnTopic(3, 0);
        beginStopOfLeaderThatIsAhead(true);
        stop(1);

        // When
        startUnclean(3);

        // Then
        assertEquals("leader=-1 isr=[1] eligible=[2] unverified=[3]", state());
    }

    @Test
    void shouldNotBeginToWaitForACrashedLeaderWhenTheStateIsRewritten() {
        // Given
        setOnTopic(3, 0);
        begin();
        stop(3, 2, 1);

        // When
        startUnclean(3);
        startClean(2);

        // Then
        assertEquals(2, now().leader());
    }

    @Test
    void shouldRecordTheEndOfTheWaitIfTheAwaitedLeaderReturnsEmpty() {
        beginStopOfLeaderThatIsAhead(true);
        stop(2, 1);
        assertTrue(known().awaitsLeader());

        startEmpty(1);

        assertFalse(known().awaitsLeader());
    }
}
