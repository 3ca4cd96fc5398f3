package io.barnabas.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.LogEnd;
import io.barnabas.metadata.UncleanStart;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that a replica whose process was only killed keeps its standing, and gains none. */
class KilledReplicasTest extends EligibleReplicasFixture {
    private void startKilled(int id) {
        start(id, List.of(killed(id, Set.of(T0))));
    }

    private UncleanStart killed(int id, Set<TopicPartition> found) {
        return new UncleanStart(id + "-1", id, nextEpoch, 2, Set.of(), found, true);
    }

    private static LogEnd intact(int id, long endOffset) {
        return new LogEnd(id, 0, endOffset, true);
    }

    /** Broker 1 was the last leader, 2 is eligible, and 3 is no candidate. None of them runs. */
    private void beginWithAllDown() {
        begin();
        stop(3, 2, 1);
    }

    @Test
    void shouldElectAKilledReplicaWhenTheWaitForTheOthersIsOver() {
        // Given
        beginWithAllDown();
        startKilled(1);
        startKilled(3);
        int epoch = now().leaderEpoch();
        report(intact(1, 100));
        assertFalse(now().hasLeader());

        // When
        reportOverdue(intact(1, 100));

        // Then
        assertEquals("leader=1 isr=[1] eligible=[2] unverified=[]", state());
        assertEquals(epoch + LeaderAndIsr.DOUBTFUL_EPOCH_GAP, now().leaderEpoch());
    }

    @Test
    void shouldNotElectAKilledReplicaAloneUnlessItsLogIsIntact() {
        beginWithAllDown();
        startKilled(1);

        reportOverdue(new LogEnd(1, 0, 100));

        assertFalse(now().hasLeader());
    }

    @Test
    void shouldNotElectAKilledReplicaThatWasNoCandidate() {
        beginWithAllDown();
        startKilled(3);

        reportOverdue(intact(3, 100));

        assertFalse(now().hasLeader());
    }

    @Test
    void shouldKeepTheStandingThroughASecondKill() {
        beginWithAllDown();
        startKilled(2);
        startKilled(2);

        reportOverdue(intact(2, 100));

        assertEquals(2, now().leader());
    }

    @Test
    void shouldNotForgetAPowerCutBeforeTheKill() {
        beginWithAllDown();
        startUnclean(1);
        startKilled(1);

        reportOverdue(intact(1, 100));

        assertFalse(now().hasLeader());
    }

    @Test
    void shouldRecordAPowerCutAfterTheKill() {
        beginWithAllDown();
        startKilled(1);
        startUnclean(1);

        reportOverdue(intact(1, 100));

        assertFalse(now().hasLeader());
    }

    @Test
    void shouldGoByTheWorseOfTwoMarks() {
        beginWithAllDown();

        start(1, List.of(mark(1, nextEpoch), killed(1, Set.of(T0))));

        assertEquals(List.of(), known().killed());
    }

    @Test
    void shouldRecordThatAKilledReplicaHasLostItsLog() {
        beginWithAllDown();
        startKilled(1);

        start(1, List.of(killed(1, Set.of())));

        assertEquals(List.of(), known().killed());
    }

    @Test
    void shouldNotTrustAKilledReplicaThatMayHaveMissedRecordsUnderAnotherSetting() {
        begin();
        stop(3, 2);
        startKilled(2);
        setOnTopic(null, 2);
        stop(1);

        reportOverdue(intact(2, 100));

        assertFalse(now().hasLeader());
    }

    @Test
    void shouldCompareAKilledReplicaWithEveryRunningCandidate() {
        beginWithAllDown();
        startKilled(1);
        startUnclean(2);
        reportOverdue(intact(1, 40));
        assertFalse(now().hasLeader());

        report(intact(1, 40), new LogEnd(2, 0, 100));

        assertEquals(2, now().leader());
    }

    @Test
    void shouldPreferAKilledLeaderToAnEligibleReplicaOnlyIfItsLogIsLonger() {
        for (long leaderEnd : List.of(99L, 101L)) {
            transcript = new Transcript();
            live.clear();
            beginWithAllDown();
            startClean(2);
            startKilled(1);

            report(intact(1, leaderEnd), new LogEnd(2, 0, 100));

            assertEquals(leaderEnd > 100 ? 1 : 2, now().leader());
        }
    }

    @Test
    void shouldElectAnEligibleReplicaIfTheLogOfAKilledLeaderCannotBeCompared() {
        defaults.remove(3);
        begin();
        transcript.alter(T0, 1, 0, 0, List.of(1));

        startKilled(1);

        assertEquals(2, now().leader());
    }
}
