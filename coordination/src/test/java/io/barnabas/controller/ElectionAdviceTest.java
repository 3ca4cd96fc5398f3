package io.barnabas.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.diagnosis.LeaderlessPartition;
import io.barnabas.diagnosis.LeaderlessPartition.Stored;
import io.barnabas.metadata.EligibleReplicas;
import io.barnabas.metadata.LogEnd;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The partition has replicas on brokers 1 to 3. Broker 4 is the controller. */
class ElectionAdviceTest {
    private static final Set<Integer> ALL = Set.of(1, 2, 3, 4);
    private static final String EMPTY_IS_SAFE = "is lost for good, start an empty broker with its id";
    private static final String EMPTY_DESTROYS = "Do not start broker 1 with an empty disk";
    private static final String NO_LOSS = "nothing that was acknowledged";

    private static ElectionAdvice advise(List<Integer> isr, List<Integer> online, Stored stored, LogEnd... ends) {
        var partition = new LeaderlessPartition(new TopicPartition("t", 0), 7, List.of(1, 2, 3), isr, online, 4);
        return ElectionAdvice.of(partition, stored, List.of(ends));
    }

    private static Stored stored(List<Integer> eligible, List<Integer> unverified, Set<Integer> ours) {
        return new Stored(new EligibleReplicas(1, 2, 0, eligible, unverified), ours);
    }

    private static void assertSays(ElectionAdvice advice, String... texts) {
        for (String text : texts) {
            assertTrue(advice.lines().toString().contains(text), () -> text + " is missing in " + advice);
        }
    }

    private static void assertOmits(ElectionAdvice advice, String text) {
        assertFalse(advice.lines().toString().contains(text), advice::toString);
    }

    @Test
    void shouldWaitForAnyCompleteReplica() {
        var advice = advise(List.of(1), List.of(3), stored(List.of(2), List.of(), ALL), new LogEnd(3, 0, 400));

        assertEquals("t-0 waits for broker 1 or 2", advice.title());
        assertSays(advice, EMPTY_IS_SAFE, "Broker 3 runs, but was not in sync", "picks broker 3", "offset 400 on");
        assertOmits(advice, NO_LOSS);
        assertTrue(advice.offersUncleanElection());
    }

    @Test
    void shouldSayWhyALiveInSyncReplicaIsNotElected() {
        var advice = advise(
                List.of(1),
                List.of(1, 3),
                stored(List.of(2), List.of(1), ALL),
                new LogEnd(1, -1, 0),
                new LogEnd(3, 0, 400));

        assertEquals("t-0 waits for broker 2", advice.title());
        assertSays(advice, "Broker 1 runs, but may have lost messages", "picks broker 3, which has the most complete");
        assertOmits(advice, NO_LOSS);
    }

    @Test
    void shouldWaitForAllCandidatesIfNoneIsKnownToBeComplete() {
        Stored stored = new Stored(new EligibleReplicas(1, 3, 0, List.of(), List.of(1, 2, 3)), ALL);
        var advice = advise(List.of(1, 2, 3), List.of(1, 2), stored, new LogEnd(1, 4, 900), new LogEnd(2, 5, 800));

        assertEquals("t-0 waits for broker 3", advice.title());
        assertSays(
                advice,
                "most complete log of brokers 1, 2 and 3",
                "picks broker 2",
                "If broker 1 or 2 is in fact complete");
        assertEquals(
                "t-0 waits for brokers 2 and 3",
                advise(List.of(1), List.of(1), stored).title());
    }

    @Test
    void shouldWaitOnlyForEnoughCandidatesThatCount() {
        List<Integer> all = List.of(1, 2, 3);
        Stored stored = stored(List.of(), all, ALL);
        Stored oneIsEmpty = new Stored(
                new EligibleReplicas(1, 2, 0, List.of(), all, List.of(2), List.of(2), List.of(), false), ALL);

        var enough = advise(all, List.of(1, 2), stored);

        assertEquals("t-0 waits a short time for broker 3", enough.title());
        assertFalse(enough.offersUncleanElection());
        assertEquals(
                "t-0 waits for 1 of brokers 2 and 3",
                advise(all, List.of(1), stored).title());
        assertEquals(
                "t-0 waits for broker 3", advise(all, List.of(1, 2), oneIsEmpty).title());
    }

    @Test
    void shouldNameTheCostOfNotWaitingForALeaderThatStoppedCleanly() {
        Stored stored = new Stored(
                new EligibleReplicas(1, 2, 0, List.of(3), List.of(), List.of(), List.of(), List.of(), true), ALL);

        var advice = advise(List.of(1), List.of(2, 3), stored, new LogEnd(2, 0, 50), new LogEnd(3, 0, 100));

        assertEquals("t-0 waits for broker 1", advice.title());
        assertSays(advice, "stopped cleanly", "picks broker 3", "from offset 100 on", "acks=1");
        assertTrue(advice.offersUncleanElection());
    }

    @Test
    void shouldOfferNoUncleanElectionIfTheNeededBrokersRunOrNoneDoes() {
        var comparing = advise(List.of(1), List.of(1, 2), stored(List.of(), List.of(1, 2), ALL));
        var eligible = advise(List.of(1), List.of(2), stored(List.of(2), List.of(1), ALL));

        assertEquals("t-0 waits for the controller", comparing.title());
        assertEquals(comparing, eligible);
        assertFalse(comparing.offersUncleanElection());
        assertFalse(advise(List.of(1), List.of(), new Stored(null, ALL)).offersUncleanElection());
    }

    @Test
    void shouldSayThatTheLastInSyncReplicaIsAwaitedForAShortTime() {
        var advice = advise(List.of(1), List.of(2), stored(List.of(2), List.of(), ALL));

        assertEquals("t-0 waits a short time for broker 1", advice.title());
        assertFalse(advice.offersUncleanElection());
    }

    @Test
    void shouldSayThatAKilledReplicaIsEnoughOnlyIfItsLogIsIntact() {
        var known = new EligibleReplicas(1, 2, 0, List.of(2), List.of(1), List.of(), List.of(), List.of(1), false);

        var intact = advise(List.of(1), List.of(1), new Stored(known, ALL), new LogEnd(1, 0, 100, true));
        var damaged = advise(List.of(1), List.of(1), new Stored(known, ALL), new LogEnd(1, 0, 100));

        assertEquals("t-0 waits a short time for broker 2", intact.title());
        assertEquals("t-0 waits for broker 2", damaged.title());
    }

    @Test
    void shouldAllowAnEmptyDiskForTheOnlyCandidate() {
        for (Stored stored : List.of(new Stored(null, ALL), stored(List.of(), List.of(), ALL))) {
            var advice = advise(List.of(1), List.of(3), stored);

            assertSays(advice, EMPTY_IS_SAFE, "most complete log of brokers 1, 2 and 3");
            assertOmits(advice, EMPTY_DESTROYS);
        }
    }

    @Test
    void shouldWaitForAllReplicasIfTheLastInSyncOneIsEmpty() {
        Stored stored = new Stored(EligibleReplicas.afterLossOfLogs(1, List.of(1, 2, 3), List.of(1)), ALL);

        var advice = advise(List.of(1), List.of(1, 3), stored, new LogEnd(1, -1, 0), new LogEnd(3, 0, 400));

        assertEquals("t-0 waits for broker 2", advice.title());
        assertSays(advice, "Broker 1 runs, but has started without its log", "Broker 3 runs, but was not in sync");
        assertSays(advice, "picks broker 3", "offset 400 on");
        assertTrue(advice.offersUncleanElection());
    }

    @Test
    void shouldWarnOfAnEmptyDiskIfABrokerIsApaches() {
        Stored apacheReplica = new Stored(null, Set.of(1, 3, 4));
        Stored apacheCandidate = stored(List.of(), List.of(2), Set.of(1, 3, 4));
        Stored apacheController = stored(List.of(2), List.of(), Set.of(1, 2, 3));
        for (Stored stored : List.of(apacheReplica, apacheCandidate, apacheController)) {
            var advice = advise(List.of(1), List.of(3), stored);

            assertEquals("t-0 waits for broker 1", advice.title());
            assertSays(advice, EMPTY_DESTROYS);
            assertOmits(advice, EMPTY_IS_SAFE);
        }
    }

    @Test
    void shouldPickTheFirstReplicaIfABrokerIsApaches() {
        for (Set<Integer> ours : List.of(Set.of(1, 2, 3), Set.of(1, 2, 4))) {
            var advice = advise(
                    List.of(1), List.of(2, 3), new Stored(null, ours), new LogEnd(2, 0, 10), new LogEnd(3, 0, 400));

            assertSays(advice, "picks broker 2, the first that runs", "offset 10 on");
        }
    }

    @Test
    void shouldNotGuessWhatItCouldNotRead() {
        var advice = advise(List.of(1), List.of(2, 3), null, new LogEnd(2, 0, 10));

        assertEquals("t-0 has no leader", advice.title());
        assertSays(advice, "Only ZooKeeper knows", "the new leader is not known");
        assertOmits(advice, EMPTY_IS_SAFE);
    }

    @Test
    void shouldWaitForAnyReplicaOfANewPartition() {
        assertEquals(
                "t-0 waits for broker 1, 2 or 3",
                advise(List.of(), List.of(), null).title());
    }
}
