package io.barnabas.controller;

import static io.barnabas.controller.Transcript.STATE_ZXID;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.UncleanStart;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a replica no longer counts as complete after an unclean start of its broker. */
class UncleanStartsTest extends EligibleReplicasFixture {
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

    @ParameterizedTest
    @CsvSource({"false, false, 1, 1", "true, false, 1, 0", "false, true, 1, 0", "false, false, -1, 0"})
    void shouldRaiseTheLeaderEpochIfTheOnlyReplicaHasLostItsLogSinceTheLastChange(
            boolean isIntact, boolean isFound, int sinceChange, int epoch) {
        long brokerEpoch = STATE_ZXID + sinceChange;
        live.put(1, Transcript.broker(1, brokerEpoch));
        Set<TopicPartition> intact = isIntact ? Set.of(T0) : Set.of();
        Set<TopicPartition> found = isFound ? Set.of(T0) : Set.of();

        begin(List.of(1), 6, List.of(new UncleanStart("1-0", 1, brokerEpoch, 1, intact, found)));

        assertEquals("leader=1 isr=[1]", state());
        assertEquals(epoch, now().leaderEpoch());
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

    @Test
    void shouldRaiseTheLeaderEpochOnlyForAnUncleanStartIfTheProtocolHasNoBrokerEpochs() {
        transcript = new Transcript("3.4-IV0", true);
        begin();
        stop(3);
        int leaderEpoch = now().leaderEpoch();

        startClean(3);
        assertEquals(leaderEpoch, now().leaderEpoch());
        startUnclean(3);
        assertEquals(leaderEpoch + 1, now().leaderEpoch());
    }

    @Test
    void shouldTrustAReplicaAgainWhenItHasCaughtUp() {
        begin();
        startUnclean(2);
        transcript.alter(T0, 1, now().leaderEpoch(), now().partitionEpoch(), ALL);

        stop(1);

        assertEquals("leader=2 isr=[2, 3]", state());
    }
}
