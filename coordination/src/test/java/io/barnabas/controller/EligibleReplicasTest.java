package io.barnabas.controller;

import static io.barnabas.controller.Transcript.STATE_ZXID;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.CleanStop;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.EligibleReplicas;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.LogEnd;
import io.barnabas.metadata.RestoredEpochs;
import io.barnabas.metadata.UncleanStart;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Partition t-0 on brokers 1, 2 and 3, led by 1, with min.insync.replicas=2 unless a test says otherwise. */
class EligibleReplicasTest {
    private static final TopicPartition T0 = new TopicPartition("t", 0);
    private static final List<Integer> ALL = List.of(1, 2, 3);

    private final Map<Integer, Integer> defaults = new HashMap<>(Map.of(1, 2, 2, 2, 3, 2, 4, 2));
    private final Map<Integer, BrokerRegistration> live = new TreeMap<>();
    private Transcript transcript = new Transcript();
    private long nextEpoch = STATE_ZXID + 1;

    private void begin() {
        begin(6, List.of());
    }

    /** The state was written by controller 6. */
    private void begin(int lastOwnEpoch, List<UncleanStart> marks) {
        Transcript.brokers(1, 2, 3, 4).forEach(broker -> live.putIfAbsent(broker.id(), broker));
        var image = Transcript.image(
                List.copyOf(live.values()), List.of(Transcript.topic("t", ALL)), Map.of(T0, new LeaderAndIsr(1, ALL)));
        BrokerStarts starts = new BrokerStarts(defaults, Set.of(), marks);
        transcript.on(new ControllerEvent.Startup(
                new ClusterState(7, image, Set.of(), Set.of(), starts, Map.of(), lastOwnEpoch, true, Set.of())));
    }

    private void stop(int... ids) {
        for (int id : ids) {
            live.remove(id);
            transcript.on(new ControllerEvent.BrokerChange(List.copyOf(live.values())));
        }
    }

    private void startClean(int id) {
        start(id, List.of());
    }

    private String startUnclean(int id) {
        return start(id, List.of(mark(id, nextEpoch)));
    }

    private static UncleanStart mark(int id, long epoch) {
        return new UncleanStart(id + "-0", id, epoch, 1, Set.of(), Set.of(T0));
    }

    private String start(int id, List<UncleanStart> marks) {
        live.put(id, Transcript.broker(id, nextEpoch++));
        Set<Integer> foreign = defaults.containsKey(id) ? Set.of() : Set.of(id);
        return transcript.on(new ControllerEvent.StartsPublished(new BrokerStarts(defaults, foreign, marks)))
                + transcript.on(new ControllerEvent.BrokerChange(List.copyOf(live.values())));
    }

    private LeaderAndIsr now() {
        return transcript.controller().context().registration(T0).orElseThrow().leaderAndIsr();
    }

    private String state() {
        EligibleReplicas known = transcript.controller().context().trust().eligible(T0);
        return "leader=" + now().leader() + " isr=" + now().isr()
                + (known == null ? "" : " eligible=" + known.eligible() + " unverified=" + known.unverified());
    }

    private List<Integer> requested() {
        return transcript.controller().logsToCompare(Set.of(T0), false).getOrDefault(T0, List.of());
    }

    private Map<TopicPartition, List<ReportedLog>> reports(LogEnd... ends) {
        List<ReportedLog> logs = new ArrayList<>();
        for (LogEnd end : ends) {
            logs.add(new ReportedLog(end, live.get(end.brokerId()).epoch(), now().leaderEpoch()));
        }
        return Map.of(T0, logs);
    }

    private void report(LogEnd... ends) {
        transcript.on(new ControllerEvent.LogsReported(reports(ends), Set.of()));
    }

    private void reportOverdue(LogEnd... ends) {
        transcript.on(new ControllerEvent.LogsReported(reports(ends), Set.of(T0)));
    }

    private void startEmpty(int id) {
        start(id, List.of(new UncleanStart(id + "-0", id, nextEpoch, 1, Set.of(), Set.of())));
    }

    /** Brokers 1 and 2 have returned from a power cut, and 3 has not. */
    private void beginWithoutBroker3() {
        ALL.forEach(id -> live.put(id, Transcript.broker(id, nextEpoch++)));
        begin(6, ALL.stream().map(id -> mark(id, STATE_ZXID + id)).toList());
        stop(3);
    }

    /** Broker 2 is eligible and online when the leader stops with records above its high watermark. */
    private void beginStopOfLeaderThatIsAhead(boolean isLatest) {
        begin();
        stop(3, 2);
        startClean(2);
        transcript.stops.put(1, new CleanStop(live.get(1).epoch(), isLatest, Set.of(T0)));
    }

    private void setOnTopic(Integer minIsr, int version) {
        transcript.configs.put(ConfigEntity.topic("t"), new MinIsrSettings.Setting(minIsr, version));
    }

    private void noticeTheChange() {
        transcript.on(new ControllerEvent.MinIsrChanged(List.of(T0), new MinIsrSettings(transcript.configs)));
    }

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
    void shouldNotElectTheLastInSyncReplicaAfterItsUncleanStart() {
        begin();
        stop(3, 2, 1);

        String text = startUnclean(1);

        assertEquals("leader=-1 isr=[1] eligible=[2] unverified=[1]", state());
        assertTrue(text.indexOf("change t-0") < text.indexOf("handled UNCLEAN_START [1-0]"), text);
        stop(1);
        startClean(1);
        assertEquals("leader=-1 isr=[1] eligible=[2] unverified=[1]", state(), "a later clean stop changes nothing");
        startClean(2);
        assertEquals("leader=2 isr=[2] eligible=[] unverified=[1]", state());
    }

    @Test
    void shouldTrustTheReplicasOfACleanDirectory() {
        begin();
        stop(3, 2, 1);

        start(1, List.of(new UncleanStart("1-0", 1, nextEpoch, 2, Set.of(T0), Set.of())));

        assertEquals("leader=1 isr=[1] eligible=[2] unverified=[]", state());
    }

    @Test
    void shouldDistrustAnEligibleReplicaThatStartsUncleanWhileThereIsALeader() {
        begin();
        stop(3, 2);

        startUnclean(2);
        stop(1);

        assertEquals("leader=-1 isr=[1] eligible=[] unverified=[2]", state());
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
    void shouldCompareAllLogsAfterAPowerCut() {
        ALL.forEach(id -> live.put(id, Transcript.broker(id, STATE_ZXID + id)));

        begin(6, ALL.stream().map(id -> mark(id, STATE_ZXID + id)).toList());

        assertEquals("leader=-1 isr=[1, 2, 3] eligible=[] unverified=[1, 2, 3]", state());
        assertEquals(ALL, requested());
        transcript.on(new ControllerEvent.ReplicaLeaderElection(Set.of(T0), false, Map.of()));
        assertFalse(now().hasLeader(), "a preferred election is no way around the comparison");
    }

    @Test
    void shouldKeepTheLeaderAfterAPowerCutIfNothingIsPromised() {
        setOnTopic(1, 0);
        ALL.forEach(id -> live.put(id, Transcript.broker(id, STATE_ZXID + id)));

        begin(6, ALL.stream().map(id -> mark(id, STATE_ZXID + id)).toList());

        assertEquals("leader=1 isr=[1, 2, 3]", state());
        assertEquals(1, now().leaderEpoch(), "followers must notice a log that has become shorter");
    }

    @Test
    void shouldNotLetAReinstalledLeaderCancelTheGuaranteeWithALowerDefault() {
        ALL.forEach(id -> live.put(id, Transcript.broker(id, STATE_ZXID + id)));
        defaults.put(1, 1);

        begin(
                6,
                ALL.stream()
                        .map(id -> new UncleanStart(id + "-0", id, STATE_ZXID + id, 2, Set.of(), Set.of(T0)))
                        .toList());

        assertEquals("leader=-1 isr=[1, 2, 3] eligible=[] unverified=[1, 2, 3]", state());
    }

    @Test
    void shouldKeepTheInSyncSetOfAWaitingPartitionWhenAMemberShutsDown() {
        ALL.forEach(id -> live.put(id, Transcript.broker(id, STATE_ZXID + id)));
        begin(6, ALL.stream().map(id -> mark(id, STATE_ZXID + id)).toList());

        transcript.on(new ControllerEvent.ControlledShutdown(1, STATE_ZXID + 1));

        assertEquals(ALL, now().isr());
    }

    @Test
    void shouldIgnoreMarksThatAnApacheControllerHasOutlived() {
        begin(5, ALL.stream().map(id -> mark(id, 100 + id)).toList());

        assertEquals("leader=1 isr=[1, 2, 3]", state());
        assertEquals(0, now().leaderEpoch());
    }

    @Test
    void shouldActOnAMarkThatOurLastControllerHasNotSeenBeforeItsWrite() {
        begin(6, List.of(mark(1, 101)));

        assertEquals("leader=2 isr=[2, 3]", state());
    }

    @Test
    void shouldUseTheDefaultOfTheLeader() {
        defaults.put(1, 1);
        begin();
        stop(3, 2);
        assertEquals("leader=1 isr=[1]", state());
        stop(1);

        startUnclean(1);

        assertEquals("leader=1 isr=[1]", state(), "with a minimum of 1 nobody waits");
    }

    @Test
    void shouldUseTheDynamicDefaultOfTheLeader() {
        transcript.configs.put(ConfigEntity.defaultBroker(), new MinIsrSettings.Setting(1, 0));
        transcript.configs.put(ConfigEntity.broker(1), new MinIsrSettings.Setting(5, 0));
        begin();

        stop(3);

        assertEquals("leader=1 isr=[1, 2] eligible=[3] unverified=[]", state());
    }

    @Test
    void shouldForgetEligibleReplicasWhenTheMinimumIsLowered() {
        begin();
        stop(3, 2);

        setOnTopic(1, 0);
        noticeTheChange();

        assertEquals("leader=1 isr=[1]", state());
    }

    @Test
    void shouldNotElectAnEmptyReplicaBecauseTheMinimumIsLoweredWhileThereIsNoLeader() {
        begin();
        stop(3, 2, 1);

        setOnTopic(1, 0);
        noticeTheChange();
        startUnclean(1);

        assertEquals("leader=-1 isr=[1] eligible=[2] unverified=[1]", state());
        startClean(2);
        assertEquals("leader=2 isr=[2]", state());
    }

    @Test
    void shouldNotElectAnEligibleReplicaIfTheLeaderDiesBeforeALowerMinimumIsNoticed() {
        begin();
        stop(3, 2);
        startClean(2);

        setOnTopic(1, 0);
        stop(1);

        assertEquals("leader=-1 isr=[1]", state());
    }

    @Test
    void shouldKeepEligibleReplicasAfterOneChangeOfTheConfigurationButNotAfterTwo() {
        begin();
        stop(3, 2);
        setOnTopic(null, 0);
        stop(1);
        assertEquals("leader=-1 isr=[1] eligible=[2] unverified=[]", state());
        startClean(1);

        setOnTopic(null, 2);
        stop(1);

        assertEquals("leader=-1 isr=[1] eligible=[] unverified=[2]", state());
    }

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
    void shouldFenceProposalsFromBeforeAnUncleanStartIfTheProtocolHasNoBrokerEpochs() {
        transcript = new Transcript("3.4-IV0", true);
        begin();
        stop(3);
        int leaderEpoch = now().leaderEpoch();
        int partitionEpoch = now().partitionEpoch();

        startUnclean(3);
        transcript.alter(T0, 1, leaderEpoch, partitionEpoch, ALL);

        assertEquals("leader=1 isr=[1, 2]", state());
    }

    private void startAfterRestore(int id) {
        start(id, List.of(new UncleanStart(UncleanStart.RESTORE, -1, nextEpoch, 1, Set.of(), null)));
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
}
