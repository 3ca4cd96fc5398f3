package io.barnabas.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.metadata.LogEnd;
import io.barnabas.metadata.RestoredEpochs;
import io.barnabas.metadata.UncleanStart;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the first election after ZooKeeper was restored from a backup. */
class ElectionAfterRestoreTest extends EligibleReplicasFixture {
    private UncleanStart restoreMark() {
        return new UncleanStart(UncleanStart.RESTORE, -1, nextEpoch, 1, Set.of(), null);
    }

    private void startAfterRestore(int id) {
        start(id, List.of(restoreMark()));
    }

    @Test
    void shouldElectTheMostCompleteLogAboveAllEpochsAfterARestore() {
        // Given: nothing is promised, and the backup names a leader that has fallen behind
        setOnTopic(1, 0);
        begin();
        stop(2, 3);

        // When
        startAfterRestore(2);
        startClean(3);
        assertFalse(now().hasLeader());
        report(new LogEnd(1, 0, 100), new LogEnd(2, 2_000_007, 300), new LogEnd(3, 2_000_007, 200));

        // Then
        assertEquals("leader=2 isr=[2]", state());
        assertEquals(3_000_000, now().leaderEpoch());
    }

    @Test
    void shouldNeedAMajorityOfTheReplicasAfterARestore() {
        // Given
        begin();
        stop(3, 2, 1);
        startAfterRestore(3);
        assertEquals(List.of(), requested());
        startClean(2);

        // When
        var logs = reports(new LogEnd(2, 9, 300), new LogEnd(3, 0, 100));
        transcript.on(new ControllerEvent.LogsReported(logs, Set.of(T0)));

        // Then
        assertEquals(2, now().leader());
        assertEquals(2_000_000, now().leaderEpoch());
    }

    @Test
    void shouldKeepTheWritesOfALeaderThatDidNotNoticeTheRestore() {
        // Given
        begin();
        stop(2, 3);
        startAfterRestore(2);
        startClean(3);

        // When
        report(new LogEnd(1, RestoredEpochs.FORKED, 107), new LogEnd(2, 9, 300), new LogEnd(3, 9, 300));

        // Then
        assertEquals(1, now().leader());
        assertTrue(RestoredEpochs.followsFork(now().leaderEpoch()));
    }

    @Test
    void shouldJumpToTheEpochOfTheComparisonEvenIfABrokerHasAlsoStartedUnclean() {
        begin(6, List.of(restoreMark(), mark(1, 101)));

        assertFalse(now().hasLeader());
        assertEquals(RestoredEpochs.ofComparison(0), now().leaderEpoch());
    }

    @Test
    void shouldElectFromTheIsrAgainAfterTheFirstElection() {
        // Given
        begin(6, List.of(restoreMark()));
        report(new LogEnd(1, 9, 300), new LogEnd(2, 9, 200), new LogEnd(3, 9, 200));
        transcript.alter(T0, 1, now().leaderEpoch(), now().partitionEpoch(), ALL);

        // When
        stop(1);

        // Then
        assertEquals("leader=2 isr=[2, 3]", state());
    }
}
