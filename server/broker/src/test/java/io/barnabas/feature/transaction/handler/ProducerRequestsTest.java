package io.barnabas.feature.transaction.handler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.message.AddOffsetsToTxnRequestData;
import io.barnabas.common.message.AddOffsetsToTxnResponseData;
import io.barnabas.common.message.AddPartitionsToTxnRequestData;
import io.barnabas.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import io.barnabas.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import io.barnabas.common.message.AddPartitionsToTxnResponseData;
import io.barnabas.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;
import io.barnabas.common.message.EndTxnRequestData;
import io.barnabas.common.message.EndTxnResponseData;
import io.barnabas.common.message.InitProducerIdRequestData;
import io.barnabas.common.message.InitProducerIdResponseData;
import io.barnabas.common.message.OffsetCommitRequestData;
import io.barnabas.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import io.barnabas.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.group.coordinator.GroupCoordinator;
import io.barnabas.feature.group.rules.common.GroupRequest;
import io.barnabas.server.handler.FakeContext;
import io.barnabas.server.levels.FeatureLevels;
import io.barnabas.server.link.ConnectionNumbers;
import io.barnabas.storage.log.PartitionLog;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the requests that reach the transaction coordinator. The id {@code tx} has the producer id 100 with epoch 0. */
class ProducerRequestsTest {
    private final CoordinatorFixture fixture = new CoordinatorFixture();

    @BeforeEach
    void initProducer() {
        assertEquals("NONE 100/0", init(initContext(5), "tx", -1, -1));
    }

    @Test
    void shouldGiveTheNextEpochToAProducerThatNamesItsCurrentOne() {
        assertEquals("NONE 100/1", init(initContext(5), "tx", 100, 0));
    }

    @ParameterizedTest
    @CsvSource({"tx, 100, -1", "tx, -1, 0", "'', -1, -1"})
    void shouldRefuseAnIncompleteIdentity(String transactionalId, long producerId, int epoch) {
        assertEquals("INVALID_REQUEST -1/-1", init(initContext(5), transactionalId, producerId, epoch));
    }

    @ParameterizedTest
    @CsvSource({"3, INVALID_PRODUCER_EPOCH", "4, PRODUCER_FENCED"})
    void shouldRefuseANewEpochToAFencedProducerWithAnErrorThatItKnows(int version, Errors error) {
        init(initContext(5), "tx", -1, -1);

        assertEquals(error + " -1/-1", init(initContext(version), "tx", 100, 0));
    }

    @Test
    void shouldKeepIdsAndOffsetsWhileTheClockIsAhead() {
        // Given a group in partition 0
        GroupCoordinator groups = fixture.groups();
        groups.start(fixture.replicas);
        fixture.lead("__consumer_offsets", 0);
        var topic = new OffsetCommitRequestTopic().setName("orders");
        topic.partitions().add(new OffsetCommitRequestPartition());
        var commit = new OffsetCommitRequestData().setGroupId("2").setTopics(List.of(topic));
        GroupRequest from = new GroupRequest(groups.nowMs(), (short) 9, "c", "/127.0.0.1");
        groups.run("2", shard -> shard.commitOffsets(from, commit, response -> {}), error -> {});
        PartitionLog offsets =
                fixture.replicas.partition("__consumer_offsets", 0).log();

        // When / Then
        fixture.time.setAhead(8, TimeUnit.DAYS);
        fixture.links.loop.periodic.forEach(Runnable::run);
        assertEquals("Empty 1", fixture.describe("tx") + " " + offsets.logEndOffset());

        fixture.time.pass(8, TimeUnit.DAYS);
        fixture.links.loop.periodic.forEach(Runnable::run);
        assertEquals(" 2", fixture.describe("tx") + " " + offsets.logEndOffset());
    }

    @Test
    void shouldNotFenceAProducerForAClientThatMayNotUseItsId() {
        assertEquals(
                "TRANSACTIONAL_ID_AUTHORIZATION_FAILED -1/-1",
                init(initContext(5).deniedOn("tx"), "tx", -1, -1));

        assertEquals(List.of(Errors.NONE), add(addContext(3), "tx", "orders"));
    }

    @Test
    void shouldGiveAnIdToAnIdempotentProducerWithEitherPermission() {
        FakeContext withNeither =
                initContext(5).denied(AclOperation.IDEMPOTENT_WRITE).denied(AclOperation.WRITE);

        assertEquals("NONE 100/0", init(initContext(5).denied(AclOperation.IDEMPOTENT_WRITE), null, -1, -1));
        assertEquals("NONE 100/0", init(initContext(5).denied(AclOperation.WRITE), null, -1, -1));
        assertEquals("CLUSTER_AUTHORIZATION_FAILED -1/-1", init(withNeither, null, -1, -1));
    }

    @Test
    void shouldLetProducersRetryWhileNoIdCanBeAllocated() {
        fixture.nextProducerId = CompletableFuture.failedFuture(new IllegalStateException("ZooKeeper is down"));

        assertEquals(Errors.COORDINATOR_LOAD_IN_PROGRESS, failureOfIdempotentInit());
        assertEquals("COORDINATOR_LOAD_IN_PROGRESS -1/-1", init(initContext(5), "new", -1, -1));
    }

    @Test
    void shouldPassOnAKnownErrorOfTheAllocator() {
        fixture.nextProducerId = CompletableFuture.failedFuture(Errors.REQUEST_TIMED_OUT.exception());

        assertEquals(Errors.REQUEST_TIMED_OUT, failureOfIdempotentInit());
    }

    @ParameterizedTest
    @CsvSource({"true, PrepareCommit", "false, PrepareAbort"})
    void shouldEndATransactionWithItsPartitionsAndOffsets(boolean commit, String state) {
        assertEquals(List.of(Errors.NONE, Errors.NONE), add(addContext(3), "tx", "orders", "bills"));
        assertEquals(Errors.NONE, addOffsets(offsetsContext(4), "tx"));
        assertEquals(Errors.NONE, end(endContext(4), "tx", commit));

        // The hash code of the group "g" is 103, and the topic has 50 partitions.
        assertEquals(state + " __consumer_offsets[3] bills[0] orders[0]", fixture.describe("tx"));
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void shouldNotEndATransactionOnAnOlderConnectionThanItsProducerHasUsed(boolean commit, boolean withOffsets) {
        // Given
        FakeContext delayed = on(1, endContext(4));
        if (withOffsets) {
            addOffsets(on(2, offsetsContext(4)), "tx");
        } else {
            add(on(2, addContext(3)), "tx", "orders");
        }
        add(on(1, addContext(3)), "tx", "bills");

        // When
        sendEnd(delayed, "tx", commit);

        // Then
        assertNotNull(delayed.closeReason);
        assertTrue(fixture.describe("tx").startsWith("Ongoing"));
        assertEquals(Errors.NONE, end(on(2, endContext(4)), "tx", !commit));
    }

    @Test
    void shouldCountOnlyTheConnectionsOfRequestsThatWereAcceptedFromTheProducer() {
        add(on(1, addContext(3)), "tx", "orders");

        add(on(2, addContext(3).deniedOn("tx")), "tx", "bills");
        add(on(3, addContext(3)), "tx", "missing");
        init(on(4, initContext(5)), "tx", 100, 7);
        sendAsBroker(on(5, addContext(4)), transaction("tx", "orders").setVerifyOnly(true));
        sendAsBroker(on(6, addContext(4)), transaction("tx", "orders"));

        assertEquals(Errors.NONE, end(on(1, endContext(4)), "tx", true));
    }

    @Test
    void shouldEndATransactionOfAnotherCoordinatorOnlyOnANewConnection() {
        // Given
        FakeContext delayed = on(ConnectionNumbers.next(), endContext(4));
        add(on(delayed.connectionNumber, addContext(3)), "tx", "orders");
        fixture.leadAgainAfterAnother("__transaction_state");

        // When
        sendEnd(delayed, "tx", true);

        // Then
        assertEquals("Ongoing orders[0]", fixture.describe("tx"));
        assertEquals(Errors.NONE, end(on(ConnectionNumbers.next(), endContext(4)), "tx", false));
    }

    private static FakeContext on(long connection, FakeContext context) {
        context.connectionNumber = connection;
        return context;
    }

    @ParameterizedTest
    @CsvSource({
        "missing, UNKNOWN_TOPIC_OR_PARTITION",
        "bills, TOPIC_AUTHORIZATION_FAILED",
        "__transaction_state, TOPIC_AUTHORIZATION_FAILED"
    })
    void shouldAddNoPartitionIfOneIsRefused(String topic, Errors error) {
        List<Errors> errors = add(addContext(3).deniedOn("bills"), "tx", "orders", topic);

        assertEquals(List.of(Errors.OPERATION_NOT_ATTEMPTED, error), errors);
        assertEquals("Empty", fixture.describe("tx"));
    }

    @Test
    void shouldNotChangeATransactionWithoutPermission() {
        // Given
        add(addContext(3), "tx", "orders");

        // When / Then
        Errors refusal = Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
        assertEquals(List.of(refusal), add(addContext(3).deniedOn("tx"), "tx", "bills"));
        assertEquals(refusal, addOffsets(offsetsContext(4).deniedOn("tx"), "tx"));
        assertEquals(
                Errors.GROUP_AUTHORIZATION_FAILED, addOffsets(offsetsContext(4).deniedOn("g"), "tx"));
        assertEquals(refusal, end(endContext(4).deniedOn("tx"), "tx", true));
        assertEquals("Ongoing orders[0]", fixture.describe("tx"));
    }

    @Test
    void shouldRefuseAnEmptyTransactionalId() {
        assertEquals(List.of(Errors.INVALID_REQUEST), add(addContext(3), "", "orders"));
        assertEquals(Errors.INVALID_REQUEST, addOffsets(offsetsContext(4), ""));
        assertEquals(Errors.INVALID_REQUEST, end(endContext(4), "", true));
    }

    @ParameterizedTest
    @CsvSource({"1, INVALID_PRODUCER_EPOCH", "2, PRODUCER_FENCED"})
    void shouldRefuseAFencedProducerWithAnErrorThatItKnows(int version, Errors error) {
        init(initContext(5), "tx", -1, -1);

        assertEquals(List.of(error), add(addContext(version), "tx", "orders"));
        assertEquals(error, addOffsets(offsetsContext(version), "tx"));
        assertEquals(error, end(endContext(version), "tx", true));
    }

    @Test
    void shouldVerifyTheTransactionsOfABrokerWithoutChangingThem() {
        // Given
        add(addContext(3), "tx", "orders");

        // When
        AddPartitionsToTxnResponseData response = sendAsBroker(
                        addContext(4),
                        transaction("tx", "orders", "bills").setVerifyOnly(true),
                        transaction("unknown", "orders").setVerifyOnly(true))
                .response();

        // Then
        assertEquals(
                List.of("tx [NONE, TRANSACTION_ABORTABLE]", "unknown [INVALID_PRODUCER_ID_MAPPING]"),
                response.resultsByTransaction().stream()
                        .map(result -> result.transactionalId() + " " + errors(result.topicResults()))
                        .toList());
        assertEquals("Ongoing orders[0]", fixture.describe("tx"));
    }

    @Test
    void shouldTakeTheVersionsForBrokersOnlyFromBrokers() {
        FakeContext client =
                sendAsBroker(addContext(4).denied(AclOperation.CLUSTER_ACTION), transaction("tx", "orders"));
        sendAsBroker(addContext(4), transaction("tx", "bills"));

        assertEquals(Errors.CLUSTER_AUTHORIZATION_FAILED, client.failure());
        assertEquals("Ongoing bills[0]", fixture.describe("tx"));
    }

    @ParameterizedTest
    @CsvSource({"true, PrepareCommit", "false, PrepareAbort"})
    void shouldGiveTheNextEpochAtTheEndOfATransactionOfVersion2(boolean commit, String state) {
        // Given
        sendAsBroker(addContext(4), transaction("tx", "orders"));

        // When / Then
        assertEquals("NONE 100/1", endAndRaise(0, commit));
        assertEquals(state + " orders[0]", fixture.describe("tx"));
    }

    @Test
    void shouldGiveAnotherIdAtTheEndOfTheTransactionWithTheLastEpoch() {
        // Given
        int last = Short.MAX_VALUE - 1;
        for (int epoch = 0; epoch < last; epoch++) {
            init(initContext(5), "tx", 100, epoch);
        }
        fixture.nextProducerId = CompletableFuture.completedFuture(101L);

        // When / Then
        assertEquals("NONE 101/0", endAndRaise(last, false));
    }

    @Test
    void shouldNotFenceALaterEpochForWhichABrokerAddsAPartition() {
        var later = transaction("tx", "orders").setProducerEpoch((short) 1);

        AddPartitionsToTxnResponseData response =
                sendAsBroker(addContext(4), later).response();

        assertEquals(
                List.of(Errors.NOT_COORDINATOR),
                errors(response.resultsByTransaction().get(0).topicResults()));
    }

    private String endAndRaise(int epoch, boolean commit) {
        var request = new EndTxnRequestData()
                .setTransactionalId("tx")
                .setProducerId(100)
                .setProducerEpoch((short) epoch)
                .setCommitted(commit);
        EndTxnResponseData response = endContext(5)
                .handledBy(new EndTxnHandler(fixture.coordinator), request)
                .response();
        return Errors.forCode(response.errorCode()) + " " + response.producerId() + "/" + response.producerEpoch();
    }

    private static FakeContext initContext(int version) {
        return new FakeContext(ApiKeys.INIT_PRODUCER_ID, version);
    }

    private static FakeContext addContext(int version) {
        return new FakeContext(ApiKeys.ADD_PARTITIONS_TO_TXN, version);
    }

    private static FakeContext offsetsContext(int version) {
        return new FakeContext(ApiKeys.ADD_OFFSETS_TO_TXN, version);
    }

    private static FakeContext endContext(int version) {
        return new FakeContext(ApiKeys.END_TXN, version);
    }

    private String init(FakeContext context, String transactionalId, long producerId, int epoch) {
        var request = new InitProducerIdRequestData()
                .setTransactionalId(transactionalId)
                .setTransactionTimeoutMs(60_000)
                .setProducerId(producerId)
                .setProducerEpoch((short) epoch);
        InitProducerIdResponseData response = context.handledBy(
                        new InitProducerIdHandler(fixture, fixture.coordinator, () -> FeatureLevels.NONE), request)
                .response();
        return Errors.forCode(response.errorCode()) + " " + response.producerId() + "/" + response.producerEpoch();
    }

    private Errors failureOfIdempotentInit() {
        return initContext(5)
                .handledBy(
                        new InitProducerIdHandler(fixture, fixture.coordinator, () -> FeatureLevels.NONE),
                        new InitProducerIdRequestData().setTransactionalId(null))
                .failure();
    }

    private List<Errors> add(FakeContext context, String transactionalId, String... topics) {
        var request = new AddPartitionsToTxnRequestData()
                .setV3AndBelowTransactionalId(transactionalId)
                .setV3AndBelowProducerId(100)
                .setV3AndBelowTopics(firstPartitions(topics));
        AddPartitionsToTxnResponseData response = context.handledBy(
                        new AddPartitionsToTxnHandler(fixture.coordinator, fixture.metadata), request)
                .response();
        return errors(response.resultsByTopicV3AndBelow());
    }

    private FakeContext sendAsBroker(FakeContext context, AddPartitionsToTxnTransaction... transactions) {
        return context.handledBy(
                new AddPartitionsToTxnHandler(fixture.coordinator, fixture.metadata),
                new AddPartitionsToTxnRequestData().setTransactions(List.of(transactions)));
    }

    private static AddPartitionsToTxnTransaction transaction(String transactionalId, String... topics) {
        return new AddPartitionsToTxnTransaction()
                .setTransactionalId(transactionalId)
                .setProducerId(100)
                .setTopics(firstPartitions(topics));
    }

    private static List<AddPartitionsToTxnTopic> firstPartitions(String... topics) {
        return Stream.of(topics)
                .map(name -> new AddPartitionsToTxnTopic().setName(name).setPartitions(List.of(0)))
                .toList();
    }

    private static List<Errors> errors(List<AddPartitionsToTxnTopicResult> topics) {
        return topics.stream()
                .flatMap(topic -> topic.resultsByPartition().stream())
                .map(partition -> Errors.forCode(partition.partitionErrorCode()))
                .toList();
    }

    private Errors addOffsets(FakeContext context, String transactionalId) {
        var request = new AddOffsetsToTxnRequestData()
                .setTransactionalId(transactionalId)
                .setProducerId(100)
                .setGroupId("g");
        AddOffsetsToTxnResponseData response = context.handledBy(
                        new AddOffsetsToTxnHandler(fixture.coordinator, fixture.groups()), request)
                .response();
        return Errors.forCode(response.errorCode());
    }

    private Errors end(FakeContext context, String transactionalId, boolean commit) {
        EndTxnResponseData response = sendEnd(context, transactionalId, commit).response();
        return Errors.forCode(response.errorCode());
    }

    private FakeContext sendEnd(FakeContext context, String transactionalId, boolean commit) {
        var request = new EndTxnRequestData()
                .setTransactionalId(transactionalId)
                .setProducerId(100)
                .setCommitted(commit);
        return context.handledBy(new EndTxnHandler(fixture.coordinator), request);
    }
}
