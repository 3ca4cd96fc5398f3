package io.barnabas.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.LeaderAndIsrRequestData;
import io.barnabas.common.message.StopReplicaRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataBroker;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataEndpoint;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.partition.Leader;
import io.barnabas.server.fetch.FetchSessionCache;
import io.barnabas.server.fetch.FetchSessions;
import io.barnabas.server.handler.RequestQuota;
import io.barnabas.server.security.AuthorizableRequest;
import io.barnabas.server.security.Authorizer;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Fetch sessions visit only the partitions that have changed, and miss no change. Broker 0 leads, broker 1 follows. */
class IdlePartitionsTest {
    private static final int LAG_MS = 30_000;
    private static final List<Integer> ALONE = List.of(0);
    private static final List<Integer> BOTH = List.of(0, 1);

    private ReplicaFixture broker = new ReplicaFixture();
    private final FetchSessions sessions = new FetchSessions(
            new FetchSessionCache(2, -1, new Random(1)::nextInt),
            id -> broker.manager.topicName(id),
            () -> broker.nowMs);
    private int partitionEpoch;

    @Test
    void shouldVisitOnlyTheBusyPartitionAmongIdleOnes() {
        // Given
        int[] all = IntStream.range(0, 200).toArray();
        lead(BOTH, BOTH, all);
        SessionFetcher follower = follower(all);
        SessionFetcher consumer = consumer(all);
        int visitsBefore = visits(1, 200);

        // When
        for (int i = 1; i <= 5; i++) {
            follower.send();
            consumer.send();
            var produce = broker.produce(-1, 0);
            broker.loop.run();
            assertEquals(List.of("0@" + i), follower.responses());
            follower.catchUp();
            assertEquals(1, produce.completed);
            assertEquals(List.of("0@" + i), consumer.responses());
            consumer.catchUp();
        }

        // Then
        assertTrue(visitsBefore > 0);
        assertEquals(visitsBefore, visits(1, 200));
        int whenIdleAgain = visits(0, 1);
        assertEquals(List.of(), follower.fetch());
        assertEquals(List.of(), consumer.fetch());
        assertEquals(whenIdleAgain, visits(0, 1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldWakeFollowersForAHighWatermarkOnlyIfTheyServeConsumers(boolean rackAwareReads) {
        // Given two followers with a new record
        broker = new ReplicaFixture(rackAwareReads);
        lead(List.of(0, 1, 2), List.of(0, 1, 2), 0);
        List<SessionFetcher> followers = List.of(follower(0), new SessionFetcher(broker, sessions, 2, 0).catchUp());
        broker.produce(1, 0);
        followers.forEach(SessionFetcher::fetch);

        // When the first one waits, and the second one's fetch commits the record
        followers.forEach(SessionFetcher::send);
        broker.loop.run();

        // Then
        for (SessionFetcher follower : followers) {
            assertEquals(rackAwareReads ? 1 : 0, follower.notified.get(0).highWatermark());
            if (rackAwareReads) {
                follower.send();
                broker.loop.run();
            }
            assertNull(follower.response, "the next fetch waits");
        }
    }

    @Test
    void shouldCountTheLagOfAnIdleFollowerFromItsLastFetch() {
        // Given
        lead(BOTH, BOTH, 0);
        SessionFetcher follower = follower(0);
        broker.nowMs += 10 * LAG_MS;
        follower.fetch();

        // When: it stops fetching, and the log grows later
        broker.nowMs += LAG_MS;
        broker.produce(1, 0);

        // Then
        assertEquals(List.of(), proposalsAfterMs(0));
        assertEquals(List.of("0 [0]"), proposalsAfterMs(1));
    }

    @Test
    void shouldNotCountFetchesForAForgottenPartition() {
        // Given
        lead(BOTH, BOTH, 0, 1);
        SessionFetcher follower = follower(0, 1);
        broker.nowMs += 10 * LAG_MS;
        follower.fetch();

        // When
        follower.forget(1);
        broker.nowMs += LAG_MS;
        follower.fetch();
        broker.produce(1, 0, 1);

        // Then
        assertEquals(0, broker.manager.waitingRequests("orders", 1));
        assertEquals(List.of(), proposalsAfterMs(0));
        assertEquals(List.of("1 [0]"), proposalsAfterMs(1));
    }

    @Test
    void shouldNotCountFetchesOfAFollowerThatLeavesRecordsBehind() {
        // Given
        lead(BOTH, BOTH, 0);
        SessionFetcher follower = follower(0);
        broker.produce(1, 0);

        // When: it cannot append them
        broker.nowMs += LAG_MS;
        follower.fetch();
        follower.seek(0, 0);
        follower.fetch();

        // Then
        assertEquals(List.of("0 [0]"), proposalsAfterMs(1));
    }

    @Test
    void shouldLetAnIdleFollowerJoinAgainUntilTheControllerAgrees() {
        // Given
        live();
        lead(BOTH, BOTH, 0);
        SessionFetcher follower = follower(0);

        // When
        lead(ALONE, BOTH, 0);
        broker.nowMs += 500;
        follower.catchUp();
        broker.peers.proposals.get(0).verdict().onVerdict(Errors.INELIGIBLE_REPLICA, null);
        broker.nowMs += 500;
        follower.fetch();

        // Then
        assertEquals(List.of("0 [0, 1]", "0 [0, 1]"), proposalsAfterMs(0));
    }

    @Test
    void shouldLetAFollowerJoinWhoseBrokerBecomesKnownLater() {
        // Given
        lead(ALONE, BOTH, 0);
        SessionFetcher follower = follower(0);
        assertEquals(List.of(), proposalsAfterMs(500));

        // When
        live();
        follower.fetch();

        // Then
        assertEquals(List.of("0 [0, 1]"), proposalsAfterMs(0));
    }

    @Test
    void shouldLetAFollowerJoinAgainThatCaughtUpWhileItWasBeingRemoved() {
        // Given
        live();
        lead(BOTH, BOTH, 0);
        assertEquals(List.of("0 [0]"), proposalsAfterMs(LAG_MS + 1));
        SessionFetcher follower = follower(0);

        // When
        broker.peers.proposals.get(0).verdict().onVerdict(Errors.NONE, new LeaderAndIsr(0, 0, ALONE, (byte) 0, 9));
        broker.nowMs += 500;
        follower.fetch();

        // Then
        assertEquals(List.of("0 [0]", "0 [0, 1]"), proposalsAfterMs(0));
    }

    @Test
    void shouldCorrectThePositionThatALateRequestHasReported() {
        // Given
        lead(BOTH, BOTH, 0);
        broker.produce(1, 0);
        SessionFetcher follower = follower(0);

        // When
        broker.fetch(ReplicaFixture.follower(1), 0, 0);
        follower.fetch();

        // Then
        Leader leader = (Leader) broker.manager.partition("orders", 0).state();
        assertEquals(1, leader.follower(1).progress().logEndOffset());
    }

    @Test
    void shouldTellAFollowerTheHighWatermarkThatMovesDuringItsResponse() {
        // Given
        lead(List.of(0, 1, 2), List.of(0, 1, 2), 0);
        broker.fetch(ReplicaFixture.follower(2), 0, 0);
        broker.produce(1, 0);
        SessionFetcher follower = follower(0);

        // When
        follower.onResponse = () -> broker.fetch(ReplicaFixture.follower(2), 1, 0);
        follower.fetch();
        follower.fetch();

        // Then
        assertEquals(1, follower.notified.get(0).highWatermark());
    }

    @Test
    void shouldNotLoseAChangeThatComesAfterTheRead() {
        // Given
        lead(ALONE, ALONE, 0);
        SessionFetcher consumer = new SessionFetcher(broker, sessions, -1, 0);

        // When
        consumer.onResponse = () -> stop(0);
        consumer.fetch();

        // Then
        assertEquals(List.of("0 UNKNOWN_TOPIC_OR_PARTITION"), consumer.fetch());
    }

    @Test
    void shouldEndTheWaitForAChangeThatCameJustBeforeIt() {
        // Given
        lead(ALONE, ALONE, 0, 1);
        Rules rules = new Rules();
        SessionFetcher consumer = new SessionFetcher(broker, sessions, -1, 0, 1);
        consumer.authorizer = rules;
        consumer.catchUp().seek(1, 0);

        // When: the check comes after the active partitions are selected
        rules.onCheck = () -> broker.produce(1, 0);
        consumer.send();
        broker.loop.run();

        // Then
        assertEquals(List.of("0@1"), consumer.responses());
    }

    @Test
    void shouldFollowAPartitionThatIsDeletedAndCreatedAgain() {
        // Given
        lead(ALONE, ALONE, 0, 1);
        SessionFetcher consumer = consumer(0, 1);

        // When / Then
        consumer.send();
        stop(0);
        broker.loop.run();
        assertEquals(List.of("0 UNKNOWN_TOPIC_OR_PARTITION"), consumer.responses());
        assertEquals(List.of("0 UNKNOWN_TOPIC_OR_PARTITION"), consumer.fetch());
        lead(ALONE, ALONE, 0);
        consumer.catchUp().send();
        broker.produce(1, 0);
        broker.loop.run();
        assertEquals(List.of("0@1"), consumer.responses());
    }

    @Test
    void shouldTellAnIdleFollowerThatTheLeaderHasChanged() {
        // Given
        lead(BOTH, BOTH, 0, 1);
        SessionFetcher follower = follower(0, 1);

        // When
        broker.manager.becomeLeaderOrFollower(ReplicaFixture.leaderAndIsr(1, 1, 1, BOTH, 1), (short) 7);

        // Then
        assertEquals(List.of("1 NOT_LEADER_OR_FOLLOWER"), follower.fetch());
    }

    @Test
    void shouldTellIdleFetchersANewLogStart() {
        // Given
        lead(BOTH, BOTH, 0);
        broker.produce(1, 0);
        broker.produce(1, 0);
        List<SessionFetcher> fetchers = List.of(follower(0), consumer(0));

        // When / Then
        broker.manager.deleteRecords(new TopicPartition("orders", 0), 1, 0, broker.loop, (low, error) -> {});
        fetchers.forEach(
                fetcher -> assertEquals(1, fetcher.catchUp().notified.get(0).logStartOffset()));
        broker.log(0).expireBelow(2);
        fetchers.forEach(
                fetcher -> assertEquals(2, fetcher.catchUp().notified.get(0).logStartOffset()));
    }

    @Test
    void shouldServePartitionsInTurnThatDoNotFit() {
        // Given
        lead(ALONE, ALONE, 0, 1, 2);
        SessionFetcher consumer = consumer(0, 1, 2);
        consumer.maxBytes = 1;
        broker.produce(1, 0, 1, 2);
        broker.produce(1, 0, 1, 2);

        // When / Then
        assertEquals(List.of("0@1", "1@0", "2@0"), consumer.fetch());
        for (String expected : List.of("1@1", "2@1", "0@2", "1@2", "2@2")) {
            assertEquals(List.of(expected), consumer.fetch());
        }
    }

    @Test
    void shouldSendThrottledRecordsWhenTheLimitAllowsIt() {
        // Given
        lead(ALONE, BOTH, 0);
        broker.produce(1, 0);
        broker.leaderQuota.markThrottled("orders", Set.of(0));
        broker.leaderQuota.updateQuota(1);
        broker.leaderQuota.record(1_000);
        SessionFetcher follower = follower(0);
        assertEquals(0, follower.offsets.get(0));

        // When
        broker.nowMs += 3_600_000;

        // Then
        assertEquals(List.of("0@1"), follower.fetch());
    }

    @Test
    void shouldRepeatNewsThatAQuotaHasKeptFromTheConsumer() {
        // Given
        lead(ALONE, ALONE, 0);
        broker.produce(1, 0);
        SessionFetcher consumer = consumer(0);
        broker.log(0).expireBelow(1);

        // When
        consumer.quota = new RequestQuota() {
            @Override
            public boolean admitFetch(long recordBytes) {
                return false;
            }
        };
        assertEquals(List.of(), consumer.fetch());
        consumer.quota = RequestQuota.UNLIMITED;

        // Then
        assertEquals(List.of("0@1"), consumer.fetch());
    }

    @Test
    void shouldCheckIdlePartitionsAgainOnlyWhenTheRulesChange() {
        // Given
        lead(ALONE, ALONE, 0);
        Rules rules = new Rules();
        SessionFetcher consumer = new SessionFetcher(broker, sessions, -1, 0);
        consumer.authorizer = rules;
        consumer.catchUp();
        int checks = rules.checks;

        // When / Then
        assertEquals(List.of(), consumer.fetch());
        assertEquals(checks, rules.checks);
        rules.allows = false;
        assertEquals(List.of("0 TOPIC_AUTHORIZATION_FAILED"), consumer.fetch());
        assertEquals(List.of("0 TOPIC_AUTHORIZATION_FAILED"), consumer.fetch());
        assertEquals(0, broker.manager.waitingRequests("orders", 0));
        rules.allows = true;
        assertEquals(List.of("0@0"), consumer.fetch());
    }

    @Test
    void shouldCheckAPartitionThatBecomesActiveDuringTheWait() {
        // Given
        lead(ALONE, ALONE, 0);
        Rules rules = new Rules();
        SessionFetcher consumer = new SessionFetcher(broker, sessions, -1, 0);
        consumer.authorizer = rules;
        consumer.catchUp().send();

        // When
        rules.allows = false;
        broker.produce(1, 0);
        broker.loop.run();

        // Then
        assertEquals(List.of("0 TOPIC_AUTHORIZATION_FAILED"), consumer.responses());
    }

    @Test
    void shouldSendAnIdleConsumerToTheFollowerInItsRack() {
        // Given
        live();
        lead(BOTH, BOTH, 0);
        SessionFetcher consumer = new SessionFetcher(broker, sessions, -1, 0);
        consumer.rack = "rack-1";
        assertEquals(-1, consumer.catchUp().notified.get(0).preferredReadReplica());

        // When
        follower(0);

        // Then
        assertEquals(1, consumer.catchUp().notified.get(0).preferredReadReplica());
    }

    @Test
    void shouldUnsubscribeEvictedSessionsAndStillAnswerTheirFetch() {
        // Given
        lead(ALONE, ALONE, 0, 1, 2);
        consumer(0);
        SessionFetcher waiting = consumer(1);
        waiting.send();

        // When
        broker.nowMs += 120_001;
        for (int i = 0; i < 2; i++) {
            // The records end the fetch without the passing of time.
            broker.produce(1, 2);
            new SessionFetcher(broker, sessions, -1, 2).fetch();
        }

        // Then
        assertEquals(0, broker.manager.waitingRequests("orders", 0));
        assertNull(waiting.response);
        broker.produce(1, 1);
        broker.loop.run();
        assertEquals(List.of("1@1"), waiting.responses());
        assertEquals(0, broker.manager.waitingRequests("orders", 1));
    }

    @Test
    void shouldNotNotifyAnAbandonedSessionTwice() {
        // Given
        lead(ALONE, ALONE, 0);
        consumer(0);
        assertEquals(1, broker.manager.waitingRequests("orders", 0));

        // When
        broker.produce(1, 0);

        // Then
        assertEquals(0, broker.manager.waitingRequests("orders", 0));
    }

    /** Allows everything or nothing. */
    private static final class Rules implements Authorizer {
        boolean allows = true;
        int checks;
        Runnable onCheck = () -> {};

        @Override
        public boolean authorize(
                AuthorizableRequest request, AclOperation operation, ResourceType type, String name, Audit audit) {
            checks++;
            onCheck.run();
            return allows;
        }

        @Override
        public boolean authorizeByResourceType(AuthorizableRequest request, AclOperation operation, ResourceType type) {
            return allows;
        }

        @Override
        public Object rulesVersion() {
            return allows;
        }
    }

    private SessionFetcher follower(int... partitions) {
        return new SessionFetcher(broker, sessions, 1, partitions).catchUp();
    }

    private SessionFetcher consumer(int... partitions) {
        return new SessionFetcher(broker, sessions, -1, partitions).catchUp();
    }

    private int visits(int from, int to) {
        return IntStream.range(from, to).map(i -> broker.log(i).visits()).sum();
    }

    /** Checks for lagging followers after some time. Returns all proposals so far, as partition and in-sync set. */
    private List<String> proposalsAfterMs(long ms) {
        broker.nowMs += ms;
        broker.maybeShrinkIsrs();
        return broker.peers.proposals.stream()
                .map(FakePeers.Proposed::proposal)
                .map(proposal -> proposal.partition().partition() + " " + proposal.isr())
                .toList();
    }

    private void lead(List<Integer> isr, List<Integer> replicas, int... partitions) {
        LeaderAndIsrRequestData request = ReplicaFixture.leaderAndIsr(1, 0, 0, isr, partitions);
        partitionEpoch++;
        request.topicStates().get(0).partitionStates().forEach(state -> state.setReplicas(replicas)
                .setPartitionEpoch(partitionEpoch));
        broker.manager.becomeLeaderOrFollower(request, (short) 7);
    }

    private void stop(int partition) {
        broker.manager.stopReplica(new StopReplicaRequestData()
                .setControllerEpoch(1)
                .setBrokerEpoch(-1)
                .setDeletePartitions(true)
                .setUngroupedPartitions(List.of(new StopReplicaRequestData.StopReplicaPartitionV0()
                        .setTopicName("orders")
                        .setPartitionIndex(partition))));
    }

    /** Both brokers are alive, broker N in rack-N. */
    private void live() {
        UpdateMetadataRequestData update =
                new UpdateMetadataRequestData().setControllerEpoch(1).setBrokerEpoch(-1);
        for (int id : BOTH) {
            update.liveBrokers()
                    .add(new UpdateMetadataBroker()
                            .setId(id)
                            .setRack("rack-" + id)
                            .setEndpoints(List.of(new UpdateMetadataEndpoint()
                                    .setListener("PLAINTEXT")
                                    .setHost("h")
                                    .setPort(1))));
        }
        broker.manager.updateMetadata(update);
    }
}
