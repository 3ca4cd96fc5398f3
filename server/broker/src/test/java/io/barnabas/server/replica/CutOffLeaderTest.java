package io.barnabas.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataBroker;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.ReportedLinks;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Broker 0 leads orders-0 with the followers 1 and 2, which have the first of its two records. min.insync.replicas is 2, and broker 1 is the
 * controller.
 */
class CutOffLeaderTest {
    private static final List<Integer> ALL = List.of(0, 1, 2);
    private static final String ISOLATED = "1>0 2>0 0>1 0>2";
    private static final int ACKS_ALL = -1;

    private ReplicaFixture broker;
    private ManualLoop timer;

    CutOffLeaderTest() {
        start(new ReplicaFixture());
    }

    private void start(ReplicaFixture fixture) {
        broker = fixture;
        timer = new ManualLoop();
        var update = new UpdateMetadataRequestData()
                .setControllerId(1)
                .setControllerEpoch(1)
                .setBrokerEpoch(-1);
        ALL.forEach(id -> update.liveBrokers().add(new UpdateMetadataBroker().setId(id)));
        broker.manager.updateMetadata(update);
        broker.manager.start(timer, timer);
        broker.lead(ALL, 0);
        broker.log(0).minInSyncReplicas(2);
        produce(1);
        fetch(1, 1);
        fetch(2, 1);
        produce(ACKS_ALL);
    }

    private Errors produce(int acks) {
        var produce = broker.produce(acks, 0);
        broker.loop.run();
        return produce.errors().get(0);
    }

    private void fetch(int follower, long offset) {
        broker.fetch(ReplicaFixture.follower(follower), offset, 0);
    }

    /** Leaves two replicas and min.insync.replicas=1. The follower lacks one record with acks=all. */
    private void leadWithOnlyFollower(int follower) {
        broker.manager.becomeLeaderOrFollower(ReplicaFixture.leaderAndIsr(1, 0, 1, List.of(0, follower), 0), (short) 7);
        broker.log(0).minInSyncReplicas(1);
        fetch(follower, 2);
        produce(ACKS_ALL);
    }

    private void report(String reports) {
        broker.manager.followerLinks().update(ReportedLinks.of(ALL, reports));
    }

    private List<String> proposalsAfter(long ms) {
        broker.nowMs += ms;
        timer.advance(ms);
        return broker.peers.proposals.stream()
                .map(FakePeers.Proposed::proposal)
                .map(proposal ->
                        proposal.isr() + (proposal.successors().isEmpty() ? "" : " to " + proposal.successors()))
                .toList();
    }

    private List<String> proposalsFor(String reports) {
        report(reports);
        return proposalsAfter(11_000);
    }

    private void respond(Errors error, int leader, int leaderEpoch) {
        var last = broker.peers.proposals.get(broker.peers.proposals.size() - 1);
        last.verdict()
                .onVerdict(
                        error,
                        new LeaderAndIsr(
                                leader,
                                leaderEpoch,
                                last.proposal().isr(),
                                LeaderAndIsr.RECOVERED,
                                last.proposal().partitionEpoch() + 1));
    }

    private void assertKept(String reports, String reason) {
        assertEquals(List.of(), proposalsFor(reports));
        String kept = broker.manager.keptPartitions().toString();
        assertTrue(kept.contains(reason), kept);
    }

    @Test
    void shouldCommitWithoutACutOffFollower() {
        fetch(1, 2);

        assertEquals(List.of("[0, 1]"), proposalsFor("2>0"));
        respond(Errors.NONE, 0, 0);

        assertEquals(2, broker.log(0).highWatermark());
        assertEquals(Map.of(), broker.manager.keptPartitions());
    }

    @Test
    void shouldKeepAFollowerThatStillFetches() {
        report("2>0");

        assertEquals(List.of(), proposalsAfter(5_000));
    }

    @Test
    void shouldKeepACutOffFollowerUntilItLacksARecord() {
        fetch(2, 2);
        assertEquals(List.of(), proposalsFor("2>0"));

        produce(ACKS_ALL);

        assertEquals(List.of("[0, 1]"), proposalsAfter(250));
    }

    @Test
    void shouldOfferThePartitionEvenIfOneReplicaIsEnough() {
        broker.log(0).minInSyncReplicas(1);

        assertEquals(List.of("[1, 2, 0] to [1, 2]"), proposalsFor(ISOLATED));
    }

    @Test
    void shouldOfferThePartitionToItsOnlyFollower() {
        leadWithOnlyFollower(2);

        assertEquals(List.of("[2, 0] to [2]"), proposalsFor(ISOLATED));
    }

    @Test
    void shouldNotOfferThePartitionToAFollowerThatIsIsolatedToo() {
        broker.log(0).minInSyncReplicas(1);

        assertKept(ISOLATED + " 1?2 2?1", "reached by enough others");
    }

    @Test
    void shouldGoOnAloneAtOnceIfItsOnlyFollowerIsIsolated() {
        leadWithOnlyFollower(2);
        report("2>0 2>1 0>2 1>2");
        broker.nowMs += 11_000;
        assertEquals(Map.of(), broker.manager.keptPartitions());

        assertEquals(List.of("[0]"), proposalsAfter(250));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2>0 0>2", "2>0 0>2 1>2 1?0"})
    void shouldNotGoOnAloneAtOnceIfItMayBeTheIsolatedBroker(String reports) {
        leadWithOnlyFollower(2);

        assertEquals(List.of(), proposalsFor(reports));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldShrinkToItselfOnlyOverAWorkingLinkToTheController(int minIsr) {
        // Given
        broker.log(0).minInSyncReplicas(minIsr);
        produce(1);
        assertKept(ISOLATED, "acks=0 or 1");

        // When: the followers lag
        proposalsAfter(31_000);
        timer.periodic.forEach(Runnable::run);
        assertEquals(List.of(), proposalsAfter(0));
        report("1>0 2>0");
        timer.periodic.forEach(Runnable::run);

        // Then
        assertEquals(List.of("[0]"), proposalsAfter(0));
    }

    @Test
    void shouldProposeToShrinkToItselfIfTheControllerHasItsOwnListener() {
        start(new ReplicaFixture(true, true));
        leadWithOnlyFollower(1);
        report("0>1 1>0");
        assertEquals(List.of(), proposalsAfter(31_000));

        timer.periodic.forEach(Runnable::run);

        assertEquals(List.of("[0]"), proposalsAfter(0));
    }

    @Test
    void shouldSayThatASlowFollowerStaysBecauseOfTheLinkToTheController() {
        leadWithOnlyFollower(2);
        proposalsAfter(31_000);
        report("0>1 1>0");

        timer.periodic.forEach(Runnable::run);

        assertKept("0>1 1>0", "cannot connect to the controller");
    }

    @Test
    void shouldNotShrinkBelowTheMinimumWhileACutIsBeingProved() {
        report("1>0 2?0");
        proposalsAfter(31_000);
        timer.periodic.forEach(Runnable::run);

        report(ISOLATED);
        timer.periodic.forEach(Runnable::run);

        assertEquals(List.of("[1, 2, 0] to [1, 2]"), proposalsAfter(0));
    }

    @Test
    void shouldRefuseAppendsUntilTheOfferIsWithdrawn() {
        // Given
        assertEquals(List.of("[1, 2, 0] to [1, 2]"), proposalsFor(ISOLATED));

        // When: neither the repair nor a refusal stops a copy of the offer
        report("");
        respond(Errors.INELIGIBLE_REPLICA, 0, 0);

        // Then
        assertEquals(Errors.NOT_ENOUGH_REPLICAS, produce(1));
        assertEquals(2, proposalsAfter(500).size());
        respond(Errors.NONE, 0, 0);
        assertEquals(Errors.NONE, produce(1));
    }

    @Test
    void shouldRefuseAppendsBetweenTheElectionAndItsNewRole() {
        proposalsFor(ISOLATED);

        respond(Errors.NONE, 1, 1);

        assertEquals(Errors.NOT_ENOUGH_REPLICAS, produce(1));
    }

    @Test
    void shouldBackOffAfterADeclinedOffer() {
        proposalsFor(ISOLATED);
        produce(1);

        respond(Errors.INVALID_UPDATE_VERSION, 0, 0);

        assertEquals(1, proposalsAfter(750).size());
        assertEquals(2, proposalsAfter(250).size());
    }

    @Test
    void shouldOfferOnlyToAFollowerThatHasTheRecordsWithAcks1() {
        produce(1);
        assertKept(ISOLATED, "acks=0 or 1");

        fetch(2, 3);

        assertEquals(List.of("[1, 2, 0] to [2]"), proposalsFor(ISOLATED));
    }

    @Test
    void shouldKeepUncommittedRecordsOfAnEarlierLeader() {
        broker.manager.becomeLeaderOrFollower(ReplicaFixture.leaderAndIsr(1, 0, 2, ALL, 0), (short) 7);

        assertKept(ISOLATED, "only this broker has records");
    }

    @Test
    void shouldKeepAPartitionWhileAProducerWithAcks0MayStillSendHere() {
        produce(0);
        fetch(1, 3);

        assertKept(ISOLATED, "would lose records");
        assertEquals(List.of("[1, 2, 0] to [1]"), proposalsAfter(300_000));
    }

    @Test
    void shouldKeepAPartitionIfNobodyReachesAnybody() {
        assertKept(ISOLATED + " 1?2 2?1", "reached by enough others");
    }

    @Test
    void shouldNotBeDeposedByOneBroker() {
        broker.log(0).minInSyncReplicas(3);

        assertKept("2>0 2>1", "only one broker");
    }

    @Test
    void shouldOfferOnlyToAnInSyncReplicaAfterTwoCutsInARow() {
        proposalsFor("2>0");
        respond(Errors.NONE, 0, 0);

        assertEquals(List.of("[0, 1]", "[1, 0] to [1]"), proposalsFor(ISOLATED));
    }
}
