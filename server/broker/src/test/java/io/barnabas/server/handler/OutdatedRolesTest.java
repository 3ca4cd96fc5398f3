package io.barnabas.server.handler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.message.AddPartitionsToTxnRequestData;
import io.barnabas.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import io.barnabas.common.message.InitProducerIdRequestData;
import io.barnabas.common.message.InitProducerIdResponseData;
import io.barnabas.common.message.JoinGroupRequestData;
import io.barnabas.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import io.barnabas.common.message.JoinGroupResponseData;
import io.barnabas.common.message.LeaderAndIsrRequestData;
import io.barnabas.common.message.LeaderAndIsrRequestData.LeaderAndIsrPartitionState;
import io.barnabas.common.message.LeaderAndIsrRequestData.LeaderAndIsrTopicState;
import io.barnabas.common.message.OffsetCommitRequestData;
import io.barnabas.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import io.barnabas.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import io.barnabas.common.message.OffsetFetchRequestData;
import io.barnabas.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import io.barnabas.common.message.OffsetFetchResponseData;
import io.barnabas.common.message.StopReplicaRequestData;
import io.barnabas.common.message.StopReplicaRequestData.StopReplicaPartitionState;
import io.barnabas.common.message.StopReplicaRequestData.StopReplicaTopicState;
import io.barnabas.common.message.SyncGroupRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.WriteTxnMarkersRequestData;
import io.barnabas.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import io.barnabas.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.ClientSecurity;
import io.barnabas.server.network.outgoing.NettyBrokerLinks;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Late requests, and a broker that others have replaced for a while. It leads all partitions in leader epoch 0. */
@Timeout(30)
class OutdatedRolesTest {
    private static final String OFFSETS = "__consumer_offsets";
    private static final String TRANSACTIONS = "__transaction_state";
    private static final long ABANDONED = 1;
    private static final long CURRENT = 2;

    private TestBroker broker;

    @BeforeEach
    void start(@TempDir Path logDir) throws IOException {
        broker = new TestBroker(logDir, Map.of("group.initial.rebalance.delay.ms", "0"));
        broker.cluster.create("orders", 1);
        broker.cluster.create(OFFSETS, 1);
        awaitOffset(-1);
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void shouldDropTheControllersRequestsOnAConnectionThatItHasReplaced() {
        // Given
        send(CURRENT, role("orders", 0, 0)).awaited();
        StopReplicaRequestData delete = new StopReplicaRequestData()
                .setControllerEpoch(1)
                .setTopicStates(List.of(new StopReplicaTopicState()
                        .setTopicName("orders")
                        .setPartitionStates(List.of(new StopReplicaPartitionState()
                                .setLeaderEpoch(-2)
                                .setDeletePartition(true)))));
        UpdateMetadataRequestData noBrokers = new UpdateMetadataRequestData().setControllerEpoch(1);

        // When
        for (ApiMessage late : List.of(delete, noBrokers, role("orders", 9, 5))) {
            assertNotNull(send(ABANDONED, late).awaited().closeReason);
        }

        // Then
        assertEquals(0, broker.replicaManager.partition("orders", 0).state().leaderId());
        assertEquals(1, broker.metadataCache.image().brokers().size());
    }

    @Test
    void shouldDropACommitThatArrivesAfterLaterOnesOfItsMember() {
        // Given
        String member = join();
        commit(CURRENT, member, 20);

        // When
        FakeContext first = commit(ABANDONED, member, 10);
        FakeContext second = commit(ABANDONED, member, 15);

        // Then
        assertNotNull(first.closeReason);
        assertNotNull(second.closeReason);
        awaitOffset(20);
    }

    @Test
    void shouldLetAMemberRewindAndCommitOnSeveralConnections() {
        // Given
        String member = join();
        commit(CURRENT, member, 20);

        // When / Then
        assertNull(commit(CURRENT, member, 5).closeReason);
        awaitOffset(5);
        assertNull(commit(ABANDONED, member, 6).closeReason);
        awaitOffset(6);
    }

    @Test
    void shouldNotCoordinateFromTheEndOfItsRegistrationUntilTheControllerConfirmsTheSameEpoch() {
        // Given
        commit(CURRENT, join(), 10);
        FakeContext waiting = send(CURRENT, joinRequest(), 3);

        // When
        broker.replicaManager.fence(50, Runnable::run);

        // Then
        JoinGroupResponseData refusal = waiting.awaited().response();
        assertEquals(Errors.NOT_COORDINATOR.code(), refusal.errorCode());
        assertEquals(Errors.NOT_COORDINATOR.code(), fetchOffset().errorCode());
        sendRequest(role(OFFSETS, 0, 0).setBrokerEpoch(60));
        awaitOffset(10);
    }

    @Test
    void shouldEndTransactionsAfterItHasMissedTheTermOfAnotherCoordinator() {
        try (var links = new NettyBrokerLinks(1, 1, 2_000, id -> {}, Time.SYSTEM, to -> ClientSecurity.PLAINTEXT)) {
            // Given: the coordinator of epoch 1 has written a marker, and this broker has not heard of that epoch
            broker.linksInUse = links;
            broker.cluster.create(TRANSACTIONS, 1);
            InitProducerIdResponseData producer = initProducer();
            sendRequest(new WriteTxnMarkersRequestData()
                    .setMarkers(List.of(new WritableTxnMarker()
                            .setProducerId(producer.producerId())
                            .setCoordinatorEpoch(1)
                            .setTopics(List.of(new WritableTxnMarkerTopic()
                                    .setName("orders")
                                    .setPartitionIndexes(List.of(0)))))));
            sendRequest(role(TRANSACTIONS, 0, 2));

            // When: a new producer makes it abort an open transaction
            producer = initProducer();
            AddPartitionsToTxnRequestData add = new AddPartitionsToTxnRequestData()
                    .setV3AndBelowTransactionalId("payments")
                    .setV3AndBelowProducerId(producer.producerId())
                    .setV3AndBelowProducerEpoch(producer.producerEpoch());
            add.v3AndBelowTopics()
                    .add(new AddPartitionsToTxnTopic().setName("orders").setPartitions(List.of(0)));
            send(CURRENT, add, 3).awaited();
            initProducer();

            // Then
            var log = broker.replicaManager.partition("orders", 0).log();
            assertEquals(2, log.activeProducers().get(0).coordinatorEpoch());
        }
    }

    private InitProducerIdResponseData initProducer() {
        var request =
                new InitProducerIdRequestData().setTransactionalId("payments").setTransactionTimeoutMs(60_000);
        return await(
                () -> this.<InitProducerIdResponseData>sendRequest(request), response -> response.errorCode() == 0);
    }

    private static LeaderAndIsrRequestData role(String topic, int leader, int leaderEpoch) {
        return new LeaderAndIsrRequestData()
                .setControllerEpoch(1)
                .setTopicStates(List.of(new LeaderAndIsrTopicState()
                        .setTopicName(topic)
                        .setPartitionStates(List.of(new LeaderAndIsrPartitionState()
                                .setLeader(leader)
                                .setLeaderEpoch(leaderEpoch)
                                .setIsr(List.of(0))
                                .setReplicas(List.of(0))))));
    }

    private static JoinGroupRequestData joinRequest() {
        JoinGroupRequestData request = new JoinGroupRequestData()
                .setGroupId("g")
                .setProtocolType("test")
                .setSessionTimeoutMs(60_000)
                .setRebalanceTimeoutMs(60_000);
        request.protocols().add(new JoinGroupRequestProtocol().setName("only"));
        return request;
    }

    /** Returns the id of the only member of generation 1. */
    private String join() {
        JoinGroupResponseData joined = send(CURRENT, joinRequest(), 3).awaited().response();
        sendRequest(
                new SyncGroupRequestData().setGroupId("g").setGenerationId(1).setMemberId(joined.memberId()));
        return joined.memberId();
    }

    private FakeContext commit(long connection, String member, long offset) {
        OffsetCommitRequestData request = new OffsetCommitRequestData()
                .setGroupId("g")
                .setMemberId(member)
                .setGenerationIdOrMemberEpoch(1)
                .setTopics(List.of(new OffsetCommitRequestTopic()
                        .setName("orders")
                        .setPartitions(List.of(new OffsetCommitRequestPartition().setCommittedOffset(offset)))));
        return send(connection, request).awaited();
    }

    private OffsetFetchResponseData fetchOffset() {
        OffsetFetchRequestData request = new OffsetFetchRequestData()
                .setGroupId("g")
                .setTopics(
                        List.of(new OffsetFetchRequestTopic().setName("orders").setPartitionIndexes(List.of(0))));
        return send(CURRENT, request, 7).awaited().response();
    }

    private void awaitOffset(long offset) {
        OffsetFetchResponseData loaded = await(this::fetchOffset, response -> response.errorCode() == 0);
        assertEquals(offset, loaded.topics().get(0).partitions().get(0).committedOffset());
    }

    private static <T> T await(Supplier<T> question, Predicate<T> isFinal) {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
        T answer = question.get();
        while (!isFinal.test(answer)) {
            assertTrue(System.nanoTime() < deadlineNs, "the answer is still " + answer);
            answer = question.get();
        }
        return answer;
    }

    private <T extends ApiMessage> T sendRequest(ApiMessage request) {
        return send(CURRENT, request).awaited().response();
    }

    private FakeContext send(long connection, ApiMessage request) {
        return send(connection, request, Math.min(request.highestSupportedVersion(), 4));
    }

    private FakeContext send(long connection, ApiMessage request, int version) {
        FakeContext context = new FakeContext(ApiKeys.forId(request.apiKey()), version);
        context.connectionNumber = connection;
        return context.handledBy(broker.handlers.forId(request.apiKey()), request);
    }
}
