package io.barnabas.controller;

import static io.barnabas.controller.Transcript.STATE_ZXID;
import static io.barnabas.metadata.LeaderAndIsr.DOUBTFUL_EPOCH_GAP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.LogEnd;
import io.barnabas.metadata.UncleanStart;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a replica whose log is gone wins no election against one that may have the records. The minimum is 1. */
class EmptyReplicasTest extends EligibleReplicasFixture {
    private static final LogEnd EMPTY_1 = new LogEnd(1, -1, 0);

    @BeforeEach
    void useTheDefaultMinimum() {
        setOnTopic(1, 0);
    }

    /** A controller begins after all brokers have restarted uncleanly. */
    private void beginWithEmpty(Integer... empty) {
        ALL.forEach(id -> live.put(id, Transcript.broker(id, STATE_ZXID + id)));
        begin(
                6,
                ALL.stream()
                        .map(id -> List.of(empty).contains(id)
                                ? new UncleanStart(id + "-0", id, STATE_ZXID + id, 1, Set.of(), Set.of())
                                : mark(id, STATE_ZXID + id))
                        .toList());
    }

    private void stopAllAtOnce() {
        ALL.forEach(live::remove);
        transcript.on(new ControllerEvent.BrokerChange(List.copyOf(live.values())));
    }

    @Test
    void shouldWaitForAllReplicasAndElectTheMostCompleteLog() {
        begin();
        stop(3, 2, 1);

        startEmpty(1);
        startClean(3);
        reportOverdue(EMPTY_1, new LogEnd(3, 0, 900));
        assertFalse(now().hasLeader());

        startUnclean(2);
        int epoch = now().leaderEpoch();
        report(EMPTY_1, new LogEnd(2, 1, 1000), new LogEnd(3, 0, 900));
        assertEquals("leader=2 isr=[2]", state());
        assertEquals(epoch + DOUBTFUL_EPOCH_GAP, now().leaderEpoch());
    }

    @Test
    void shouldNotTrustTheEmptyReplicaAfterItsCleanRestart() {
        begin();
        stop(3, 2, 1);
        startEmpty(1);

        stop(1);
        startEmpty(2);
        startClean(1);

        assertFalse(now().hasLeader());
    }

    @Test
    void shouldEndTheWaitWithAnUncleanElection() {
        begin();
        stop(3, 2, 1);
        startEmpty(1);
        startClean(3);
        int epoch = now().leaderEpoch();

        transcript.on(
                new ControllerEvent.ReplicaLeaderElection(Set.of(T0), true, reports(EMPTY_1, new LogEnd(3, 0, 900))));

        assertEquals("leader=3 isr=[3]", state());
        assertEquals(epoch + DOUBTFUL_EPOCH_GAP, now().leaderEpoch());
    }

    @Test
    void shouldElectAnotherInSyncReplicaWhenItReturnsEvenFromACrash() {
        begin();
        stopAllAtOnce();

        startEmpty(1);
        assertEquals("leader=-1 isr=[2, 3]", state());

        startUnclean(3);
        assertEquals("leader=3 isr=[3]", state());
    }

    @Test
    void shouldDeposeAnEmptyLeaderThatNoControllerSawStop() {
        beginWithEmpty(1);

        assertEquals("leader=2 isr=[2, 3]", state());
    }

    @Test
    void shouldRemoveAnEmptyFollowerFromTheIsrOfACrashedLeader() {
        beginWithEmpty(2);

        assertEquals("leader=1 isr=[1, 3]", state());
    }

    @Test
    void shouldAskAReplicaThatWasOutOfSyncIfAllCandidatesAreEmpty() {
        setOnTopic(2, 0);
        begin();
        stop(3, 2, 1);

        startEmpty(1);
        startEmpty(2);
        reportOverdue(EMPTY_1, new LogEnd(2, -1, 0));
        assertFalse(now().hasLeader());

        startClean(3);
        report(EMPTY_1, new LogEnd(2, -1, 0), new LogEnd(3, 0, 900));
        assertEquals(3, now().leader());
    }

    @Test
    void shouldCompareTheLogsIfOnlyTheCandidateIsStillKnownToBeEmpty() {
        // Given a new partition with the ISR [1], whose brokers all restart before they have created its log
        setOnTopic(2, 0);
        List.of(2, 3, 4).forEach(id -> live.put(id, Transcript.broker(id, STATE_ZXID + id)));
        var image = Transcript.image(
                List.copyOf(live.values()),
                List.of(Transcript.topic("t", ALL)),
                Map.of(T0, new LeaderAndIsr(1, List.of(1))));
        List<UncleanStart> marks = ALL.stream()
                .map(id -> new UncleanStart(id + "-0", id, STATE_ZXID + id, 1, Set.of(), Set.of()))
                .toList();
        var starts = new BrokerStarts(defaults, Set.of(), marks);
        transcript.on(new ControllerEvent.Startup(
                new ClusterState(7, image, Set.of(), Set.of(), starts, Map.of(), 6, true, Set.of())));

        // When
        startClean(1);

        // Then
        assertEquals(ALL, requested());
    }

    @Test
    void shouldKeepTheLeaderIfAllReplicasAreEmpty() {
        beginWithEmpty(1, 2, 3);

        assertEquals("leader=1 isr=[1, 2, 3]", state());
    }

    @Test
    void shouldElectTheEmptyReplicaIfAnotherIsOnAnApacheBroker() {
        defaults.remove(3);
        begin();
        stop(3, 2, 1);

        startEmpty(1);

        assertEquals("leader=1 isr=[1]", state());
    }
}
