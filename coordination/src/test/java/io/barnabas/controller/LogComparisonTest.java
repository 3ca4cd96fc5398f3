package io.barnabas.controller;

import static io.barnabas.controller.Transcript.STATE_ZXID;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.LogEnd;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the elections that compare the logs of replicas, because none is known to be complete. */
class LogComparisonTest extends EligibleReplicasFixture {
    /** Brokers 1 and 2 have returned from a power cut, and 3 has not. */
    private void beginWithoutBroker3() {
        ALL.forEach(id -> live.put(id, Transcript.broker(id, nextEpoch++)));
        begin(6, ALL.stream().map(id -> mark(id, STATE_ZXID + id)).toList());
        stop(3);
    }

    @Test
    void shouldElectByEpochThenOffsetWhenAllCandidatesHaveAnswered() {
        begin();
        setOnTopic(3, 0);
        stop(3, 2, 1);
        startUnclean(1);
        startUnclean(2);
        assertEquals(List.of(), requested());
        startUnclean(3);
        assertEquals(ALL, requested());

        report(new LogEnd(1, 4, 900), new LogEnd(2, 5, 700));
        assertFalse(now().hasLeader());
        report(new LogEnd(1, 4, 900), new LogEnd(2, 5, 700), new LogEnd(3, 5, 800));

        assertEquals("leader=3 isr=[3] eligible=[] unverified=[1, 2]", state());
    }

    @Test
    void shouldElectTheBestOfEnoughCandidatesWhenTheWaitForTheRestIsOver() {
        beginWithoutBroker3();
        int epoch = now().leaderEpoch();
        assertEquals(List.of(1, 2), requested());
        report(new LogEnd(1, 0, 50), new LogEnd(2, 0, 100));
        reportOverdue(new LogEnd(1, 0, 50));
        assertFalse(now().hasLeader());

        reportOverdue(new LogEnd(1, 0, 50), new LogEnd(2, 0, 100));

        assertEquals("leader=2 isr=[2] eligible=[] unverified=[1, 3]", state());
        assertEquals(epoch + LeaderAndIsr.DOUBTFUL_EPOCH_GAP, now().leaderEpoch());
    }

    @Test
    void shouldNotWaitForAFailedLogDirectory() {
        beginWithoutBroker3();
        startUnclean(3);
        transcript.on(new ControllerEvent.LeaderAndIsrResponseReceived(3, Set.of(), Set.of(T0)));

        report(new LogEnd(1, 0, 100), new LogEnd(2, 0, 50));

        assertEquals(1, now().leader());
    }

    @Test
    void shouldNotCountAReplacedDiskEvenAfterAnotherCrash() {
        beginWithoutBroker3();
        startEmpty(2);
        startUnclean(2);

        reportOverdue(new LogEnd(1, 0, 50), new LogEnd(2, -1, 0));

        assertFalse(now().hasLeader());
        startEmpty(3);
        report(new LogEnd(1, 0, 50), new LogEnd(2, -1, 0), new LogEnd(3, -1, 0));
        assertEquals(1, now().leader(), "nobody is left to wait for");
    }

    @Test
    void shouldNotCountAReplacedDiskAgainWhenTheStateIsRewritten() {
        // Given: the disks of brokers 2 and 3 are replaced one after the other, and each causes a write
        beginWithoutBroker3();
        startEmpty(2);
        startEmpty(3);

        // When: two of the three candidates answer, which is the minimum
        reportOverdue(new LogEnd(1, 0, 50), new LogEnd(2, -1, 0));

        // Then
        assertFalse(now().hasLeader());
        assertEquals(List.of(2, 3), known().uncounted());
    }

    @Test
    void shouldCountAReplacedDiskAgainAfterItHasBeenInSync() {
        // Given
        begin();
        startEmpty(2);
        transcript.alter(T0, 1, now().leaderEpoch(), now().partitionEpoch(), ALL);
        transcript.alter(T0, 1, now().leaderEpoch(), now().partitionEpoch(), List.of(1));
        stop(3, 2, 1);
        startUnclean(1);
        startUnclean(2);

        // When
        reportOverdue(new LogEnd(1, 0, 50), new LogEnd(2, 0, 100));

        // Then
        assertEquals(2, now().leader());
    }

    @Test
    void shouldNotCountAReplicaThatMayHaveMissedRecordsUnderAnotherSetting() {
        begin();
        transcript.alter(T0, 1, 0, 0, List.of(1));
        stop(3, 2);
        startUnclean(2);
        setOnTopic(null, 2);
        stop(1);
        startClean(3);

        reportOverdue(new LogEnd(2, 0, 50), new LogEnd(3, 0, 50));

        assertEquals("leader=-1 isr=[1] eligible=[] unverified=[2, 3]", state());
    }

    @Test
    void shouldNeedAsManyCandidatesAsTheStoredMinimum() {
        setOnTopic(3, 0);
        beginWithoutBroker3();
        setOnTopic(2, 1);
        startEmpty(3);
        stop(3);

        reportOverdue(new LogEnd(1, 0, 50), new LogEnd(2, 0, 100));

        assertFalse(now().hasLeader());
    }

    @Test
    void shouldIgnoreAnAnswerFromBeforeARestart() {
        begin();
        stop(3, 2, 1);
        startUnclean(1);
        startUnclean(2);
        var early = reports(new LogEnd(1, 0, 900), new LogEnd(2, 0, 800));

        startUnclean(1);
        transcript.on(new ControllerEvent.LogsReported(early, Set.of(T0)));

        assertFalse(now().hasLeader());
        assertEquals(List.of(1, 2), requested());
    }

    @Test
    void shouldPreferALogThatRetentionHasEmptiedToOneThatEndsEarlier() {
        assertEquals(
                Optional.of(new LogEnd(2, -1, 1_000)),
                LogEnd.mostComplete(List.of(new LogEnd(1, 5, 400), new LogEnd(2, -1, 1_000), new LogEnd(3, -1, 0))));
    }

    @Test
    void shouldPickTheMostCompleteLogInAnUncleanElectionAndWaitForNobodyAfterwards() {
        begin();
        stop(3, 2, 1);
        startUnclean(1);
        startClean(3);
        assertEquals(Set.of("t"), transcript.controller().uncleanElectionCandidates(Optional.empty()));
        assertEquals(Map.of(T0, List.of(1, 3)), transcript.controller().logsToCompare(Set.of(T0), true));

        transcript.on(new ControllerEvent.ReplicaLeaderElection(
                Set.of(T0), true, reports(new LogEnd(1, -1, 0), new LogEnd(3, 0, 900))));

        assertEquals("leader=3 isr=[3]", state());
        assertEquals(LeaderAndIsr.RECOVERING, now().leaderRecoveryState());
    }

    @Test
    void shouldNotGuessInAnUncleanElectionIfTheReportsAreOutdated() {
        begin();
        stop(3, 2, 1);
        startUnclean(1);
        startClean(3);
        var early = reports(new LogEnd(1, -1, 0), new LogEnd(3, 0, 900));
        startClean(3);

        transcript.on(new ControllerEvent.UncleanLeaderElectionEnabled(Set.of("t"), early));

        assertFalse(now().hasLeader());
    }

    @Test
    void shouldNotTakeAMissingResponseForAnEmptyLog() {
        beginWithoutBroker3();

        reportOverdue(new LogEnd(1, 0, 50), LogEnd.unknown(2));

        assertFalse(now().hasLeader());
    }

    @Test
    void shouldCompareTheRemainingLogsWhenACandidateOrItsDirectoryFails() {
        beginWithoutBroker3();
        startUnclean(3);

        String directoryFailed =
                transcript.on(new ControllerEvent.LeaderAndIsrResponseReceived(3, Set.of(), Set.of(T0)));
        String brokerFailed = transcript.on(new ControllerEvent.BrokerChange(List.of(live.get(1), live.get(2))));

        assertTrue(directoryFailed.contains("compare logs of [t-0]"), directoryFailed);
        assertTrue(brokerFailed.contains("compare logs of [t-0]"), brokerFailed);
    }

    @Test
    void shouldElectCleanlyOnAnUncleanRequestIfAllCandidatesHaveAnswered() {
        begin();
        stop(3, 2, 1);
        startUnclean(1);
        startUnclean(2);

        transcript.on(new ControllerEvent.ReplicaLeaderElection(
                Set.of(T0), true, reports(new LogEnd(1, 0, 50), new LogEnd(2, 0, 100))));

        assertEquals("leader=2 isr=[2] eligible=[] unverified=[1]", state());
        assertEquals(LeaderAndIsr.RECOVERED, now().leaderRecoveryState());
    }

    @Test
    void shouldNotConsiderAnUncleanElectionWhileNoReplicaIsOnline() {
        begin();

        stop(3, 2, 1);

        assertEquals(Set.of(), transcript.controller().uncleanElectionCandidates(Optional.empty()));
    }
}
