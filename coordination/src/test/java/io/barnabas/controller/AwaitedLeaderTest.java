package io.barnabas.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.metadata.CleanStop;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.LogEnd;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the wait for a last leader that may have records above its high watermark. After a clean stop it has no limit. */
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
        reportOverdue(new LogEnd(2, 0, 100));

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
    void shouldLimitTheWaitForALeaderThatHasCrashedSinceItsRecordedStop() {
        beginStopOfLeaderThatIsAhead(false);
        startClean(1);

        stop(1);
        reportOverdue(new LogEnd(2, 0, 100));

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
    void shouldStillLimitTheWaitForACrashedLeaderWhenTheStateIsRewritten() {
        // Given
        setOnTopic(3, 0);
        begin();
        stop(3, 2, 1);

        // When
        startUnclean(3);
        startClean(2);
        reportOverdue(new LogEnd(2, 0, 100), new LogEnd(3, 0, 100));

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

    /** Broker 2 is eligible and online, and the leader is alone in the ISR. */
    private void beginWithLeaderAlone() {
        begin();
        stop(3, 2);
        startClean(2);
    }

    @Test
    void shouldKeepALeaderThatReturnsFromAPauseInTime() {
        beginWithLeaderAlone();
        stop(1);
        report(new LogEnd(2, 0, 100));
        assertFalse(now().hasLeader());

        startClean(1);

        assertEquals("leader=1 isr=[1] eligible=[2] unverified=[]", state());
    }

    @Test
    void shouldTellALeaderThatReturnsTooLateToSetItsRecordsAside() {
        beginWithLeaderAlone();
        stop(1);
        int epoch = now().leaderEpoch();

        reportOverdue(new LogEnd(2, 0, 100));

        assertEquals("leader=2 isr=[2] eligible=[1] unverified=[]", state());
        assertEquals(epoch + LeaderAndIsr.DOUBTFUL_EPOCH_GAP, now().leaderEpoch());
    }

    @Test
    void shouldNotWaitForALeaderWhoseDirectoryHasFailedButTellItToSetItsRecordsAside() {
        beginWithLeaderAlone();
        int epoch = now().leaderEpoch();

        transcript.on(new ControllerEvent.LeaderAndIsrResponseReceived(1, Set.of(), Set.of(T0)));

        assertEquals(2, now().leader());
        assertEquals(epoch + 1 + LeaderAndIsr.DOUBTFUL_EPOCH_GAP, now().leaderEpoch());
    }

    @Test
    void shouldWaitForAPausedLeaderAlsoIfACandidateIsOneOfApachesBrokers() {
        // Given
        defaults.remove(3);
        begin();
        transcript.alter(T0, 1, 0, 0, List.of(1));

        // When
        stop(1);
        report(new LogEnd(2, 0, 100));

        // Then
        assertEquals("leader=-1 isr=[1] eligible=[2] unverified=[3]", state());
        assertEquals(List.of(2), requested());
        reportOverdue(new LogEnd(2, 0, 100));
        assertEquals(2, now().leader());
    }
}
