package io.barnabas.feature.transaction.handler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.DescribeTransactionVersionsRequestData;
import io.barnabas.common.message.DescribeTransactionVersionsResponseData;
import io.barnabas.common.message.InitProducerIdRequestData;
import io.barnabas.common.message.InitProducerIdResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.TransactionVersion;
import io.barnabas.feature.transaction.rules.ProducerIdAndEpoch;
import io.barnabas.server.handler.FakeContext;
import io.barnabas.server.levels.FeatureLevels;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class DescribeTransactionVersionsHandlerTest {
    private static final ProducerIdAndEpoch PRODUCER = new ProducerIdAndEpoch(100, (short) 0);

    private final CoordinatorFixture fixture = new CoordinatorFixture();
    private FeatureLevels levels = FeatureLevels.NONE;

    private void init(String id, ProducerIdAndEpoch expected) {
        init(id, expected, 5);
    }

    private void init(String id, ProducerIdAndEpoch expected, int version) {
        InitProducerIdResponseData response = new FakeContext(ApiKeys.INIT_PRODUCER_ID, version)
                .handledBy(
                        new InitProducerIdHandler(fixture, fixture.coordinator, () -> levels),
                        new InitProducerIdRequestData()
                                .setTransactionalId(id)
                                .setTransactionTimeoutMs(60_000)
                                .setProducerId(expected.producerId())
                                .setProducerEpoch(expected.epoch()))
                .response();
        assertEquals(Errors.NONE.code(), response.errorCode());
    }

    private void begin(String id, TransactionVersion version) {
        Consumer<Errors> reply = error -> assertEquals(Errors.NONE, error);
        List<TopicPartition> partitions = List.of(new TopicPartition("orders", 0));
        fixture.coordinator.run(
                id,
                shard -> shard.addPartitions(fixture.coordinator.nowMs(), id, PRODUCER, version, partitions, reply),
                reply);
    }

    private void switchOff() {
        fixture.time.pass(1, TimeUnit.SECONDS);
        // The epoch is far ahead, as if the clock had been wrong at an earlier switch.
        levels = FeatureLevels.decode(
                Map.of("transactions.epoch", "9000000000000", "transactions.time", "" + fixture.coordinator.nowMs()));
        fixture.time.pass(1, TimeUnit.SECONDS);
    }

    private static FakeContext context() {
        return new FakeContext(ApiKeys.DESCRIBE_TRANSACTION_VERSIONS, 0);
    }

    private FakeContext send(FakeContext context) {
        return context.handledBy(
                DescribeTransactionVersionsHandler.of(fixture.coordinator, fixture.metadata, () -> levels),
                new DescribeTransactionVersionsRequestData());
    }

    private List<String> listed(FakeContext context) {
        DescribeTransactionVersionsResponseData response = send(context).response();
        assertEquals(1, response.partitionCount());
        assertEquals(List.of(0), response.partitions());
        return response.producers().stream()
                .map(each -> each.transactionalId() + " v" + each.version() + (each.isOpen() ? " open" : ""))
                .sorted()
                .toList();
    }

    @Test
    void shouldListEachProducerThatHasNotShownVersion1SinceTheSwitch() {
        // Given
        List.of("idle", "early", "v1", "v2", "restarted", "bumped").forEach(id -> init(id, ProducerIdAndEpoch.NONE));
        begin("early", TransactionVersion.V1);
        assertEquals(List.of(), listed(context()), "the feature has never been on");

        // When
        switchOff();
        begin("v1", TransactionVersion.V1);
        begin("v2", TransactionVersion.V2);
        init("restarted", ProducerIdAndEpoch.NONE);
        init("bumped", PRODUCER);

        // Then
        assertEquals(List.of("bumped v1", "early v1 open", "idle v1", "v2 v2 open"), listed(context()));
    }

    @Test
    void shouldAssumeVersion2OfAProducerThatStartsWhileTheFeatureIsOn() {
        // Given
        levels = FeatureLevels.decode(Map.of("transaction.version", "2"));
        List.of("bumped", "restarted").forEach(id -> init(id, ProducerIdAndEpoch.NONE));
        init("old", ProducerIdAndEpoch.NONE, 4);

        // When
        switchOff();
        init("bumped", PRODUCER);
        init("restarted", ProducerIdAndEpoch.NONE);

        // Then
        assertEquals(List.of("bumped v2", "old v1"), listed(context()));
    }

    @Test
    void shouldListAProducerWithoutItsNameIfTheUserMayNotDescribeIt() {
        init("secret", ProducerIdAndEpoch.NONE);
        switchOff();

        assertEquals(List.of("null v1"), listed(context().deniedOn("secret")));
    }

    @Test
    void shouldFailIfAShardCannotAnswer() {
        fixture.coordinator.shutdown();
        FakeContext context = send(context());

        assertEquals(Errors.COORDINATOR_NOT_AVAILABLE, context.failure());
    }
}
