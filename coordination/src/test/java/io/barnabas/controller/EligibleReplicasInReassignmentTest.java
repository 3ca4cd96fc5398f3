package io.barnabas.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the eligible replicas of a partition whose replicas move. */
class EligibleReplicasInReassignmentTest extends EligibleReplicasFixture {
    @Test
    void shouldClearEligibleReplicasWhenAReassignmentBegins() {
        begin();
        stop(3, 2);

        transcript.on(new ControllerEvent.ReassignmentsRequested(Map.of(T0, Optional.of(List.of(1, 4)))));

        assertEquals("leader=1 isr=[1] eligible=[] unverified=[2]", state());
    }

    /** Brokers 2 and 3 stop during a move to 1, 2 and 4. Then only 1 and the new replica commit records. */
    private void beginMoveThatOnlyTheNewReplicaFollows() {
        begin();
        transcript.on(new ControllerEvent.ReassignmentsRequested(Map.of(T0, Optional.of(List.of(1, 2, 4)))));
        stop(3, 2);
        transcript.alter(T0, 1, now().leaderEpoch(), now().partitionEpoch(), List.of(1, 4));
        stop(4);
        assertEquals("leader=1 isr=[1] eligible=[4] unverified=[]", state());
    }

    private List<Integer> replicasAfterCancel() {
        transcript.on(new ControllerEvent.ReassignmentsRequested(Map.of(T0, Optional.empty())));
        return transcript.controller().context().replicas(T0);
    }

    @Test
    void shouldNotCancelAReassignmentWhoseNewReplicaMayHaveTheOnlyCompleteLog() {
        // Given
        beginMoveThatOnlyTheNewReplicaFollows();

        // When: a request comes before the leader loses its disk, and one after that
        assertTrue(replicasAfterCancel().contains(4));
        stop(1);
        startEmpty(1);
        assertTrue(replicasAfterCancel().contains(4));
        assertFalse(now().hasLeader());
        startClean(4);

        // Then
        assertEquals(4, now().leader());
    }

    @Test
    void shouldCancelAReassignmentWhenEnoughOldReplicasAreInSyncAgain() {
        beginMoveThatOnlyTheNewReplicaFollows();
        startClean(3);

        transcript.alter(T0, 1, now().leaderEpoch(), now().partitionEpoch(), List.of(1, 3));

        assertEquals(Set.copyOf(ALL), Set.copyOf(replicasAfterCancel()));
    }

    @Test
    void shouldCancelAReassignmentWhenAllOldReplicasAreInSyncButFewerThanTheMinimum() {
        // Given: one new replica is gone for good, and the other one never catches up
        live.put(5, Transcript.broker(5, nextEpoch++));
        setOnTopic(4, 0);
        begin();
        transcript.on(new ControllerEvent.ReassignmentsRequested(Map.of(T0, Optional.of(List.of(1, 4, 5)))));
        transcript.alter(T0, 1, now().leaderEpoch(), now().partitionEpoch(), List.of(1, 2, 3, 4));
        stop(4);
        assertEquals("leader=1 isr=[1, 2, 3] eligible=[4] unverified=[]", state());

        // When, then
        assertEquals(Set.copyOf(ALL), Set.copyOf(replicasAfterCancel()));
        assertEquals("leader=1 isr=[1, 2, 3]", state());
    }
}
