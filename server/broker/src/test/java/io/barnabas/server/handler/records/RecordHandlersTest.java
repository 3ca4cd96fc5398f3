package io.barnabas.server.handler.records;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Uuid;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.ListOffsetsRequestData;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.LegacyBatchBuilder;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.Records;
import io.barnabas.common.record.TimestampType;
import io.barnabas.partition.Batches;
import io.barnabas.server.handler.FakeContext;
import io.barnabas.server.handler.TestBroker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests Produce, Fetch and ListOffsets with requests that Apache's current clients do not send. */
class RecordHandlersTest {
    private TestBroker broker;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    @BeforeEach
    void start(@TempDir Path logDir) throws Exception {
        broker = new TestBroker(logDir, Map.of("auto.create.topics.enable", "false"));
    }

    @AfterEach
    void stop() {
        timer.shutdownNow();
        broker.close();
    }

    private FakeContext send(ApiKeys api, int version, ApiMessage request) {
        return new FakeContext(api, version).handledBy(broker.handlers.forId(api.id), request);
    }

    // Produce

    @Test
    void shouldCloseTheConnectionWhenAProduceWithoutResponseFails() {
        // Given
        broker.cluster.create("orders", 1);

        // When / Then
        FakeContext fine = send(ApiKeys.PRODUCE, 9, produce(0, "orders", 0));
        assertTrue(fine.withoutResponse);
        assertTrue(fine.released);
        assertNotNull(send(ApiKeys.PRODUCE, 9, produce(0, "orders", 5)).closeReason);
    }

    @Test
    void shouldRefuseAcksThatMeanNothingAndInternalTopics() {
        // Given
        broker.cluster.create("orders", 1);
        broker.cluster.create("__consumer_offsets", 1);

        // When / Then
        assertEquals(Errors.INVALID_REQUIRED_ACKS, produceError(send(ApiKeys.PRODUCE, 9, produce(2, "orders", 0))));
        ProduceRequestData internal = produce(1, "__consumer_offsets", 0);
        assertEquals(Errors.INVALID_TOPIC_EXCEPTION, produceError(send(ApiKeys.PRODUCE, 9, internal)));
        FakeContext admin = new FakeContext(ApiKeys.PRODUCE, 9)
                .clientId("__admin_client")
                .handledBy(broker.handlers.forId(ApiKeys.PRODUCE.id), produce(1, "__consumer_offsets", 0));
        assertEquals(Errors.NONE, produceError(admin));
    }

    @Test
    void shouldTakeOneProduceAtATimeDuringAControlledShutdown() {
        // Given
        var handler = broker.handlers.forId(ApiKeys.PRODUCE.id);
        assertTrue(handler.pipelined(produce(-1, "orders", 0)));

        // When
        broker.replicaManager.beginHandover();

        // Then
        assertFalse(handler.pipelined(produce(-1, "orders", 0)));
    }

    private static Errors produceError(FakeContext context) {
        ProduceResponseData response = context.awaited().response();
        return Errors.forCode(
                response.responses().get(0).partitionResponses().get(0).errorCode());
    }

    private static ProduceRequestData produce(int acks, String topic, int partition) {
        var data = new ProduceRequestData.TopicProduceData().setName(topic);
        data.partitionData()
                .add(new ProduceRequestData.PartitionProduceData()
                        .setIndex(partition)
                        .setRecords(Batches.of("value")));
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) acks).setTimeoutMs(1000);
        request.topicData().add(data);
        return request;
    }

    // Fetch

    @Test
    void shouldAnswerAnIncrementalFetchWithNewsOnly() {
        // Given
        Uuid id = broker.cluster.create("orders", 2);
        send(ApiKeys.PRODUCE, 9, produce(1, "orders", 0));
        FetchResponseData full = send(ApiKeys.FETCH, 13, fetch(0, 0, id, 0, 1)).response();
        assertEquals(2, full.responses().get(0).partitions().size());
        assertTrue(full.sessionId() > 0);

        // When
        send(ApiKeys.PRODUCE, 9, produce(1, "orders", 1));
        FetchRequestData next = fetch(full.sessionId(), 1, id);
        var moved = new FetchRequestData.FetchTopic().setTopicId(id);
        moved.partitions().add(position(0).setFetchOffset(1));
        next.topics().add(moved);
        FetchResponseData news = send(ApiKeys.FETCH, 13, next).response();

        // Then
        assertEquals(1, news.responses().get(0).partitions().size());
        assertEquals(1, news.responses().get(0).partitions().get(0).partitionIndex());
        assertEquals(id, news.responses().get(0).topicId());
    }

    @Test
    void shouldRefuseAFetchOfAnUnknownSessionAsAWhole() {
        FetchResponseData response =
                send(ApiKeys.FETCH, 13, fetch(12345, 1, new Uuid(1, 1))).response();
        assertEquals(Errors.FETCH_SESSION_ID_NOT_FOUND.code(), response.errorCode());
        assertEquals(0, response.responses().size());
    }

    @Test
    void shouldTellOfEachPartitionWhyItCannotBeFetched() {
        // Given
        Uuid id = broker.cluster.create("orders", 1);

        // When
        FetchRequestData request = fetch(0, -1, id, 7);
        request.topics().add(topic(new Uuid(4, 4), 0));
        FetchResponseData response = send(ApiKeys.FETCH, 13, request).response();

        // Then
        var unknownPartition = response.responses().get(0).partitions().get(0);
        assertEquals(Errors.UNKNOWN_TOPIC_OR_PARTITION.code(), unknownPartition.errorCode());
        assertEquals(-1, unknownPartition.highWatermark());
        assertEquals(0, unknownPartition.records().sizeInBytes());
        assertEquals(
                Errors.UNKNOWN_TOPIC_ID.code(),
                response.responses().get(1).partitions().get(0).errorCode());
    }

    @Test
    void shouldGiveAbortedTransactionsOnlyToThoseWhoReadWhatIsCommitted() {
        // Given
        Uuid id = broker.cluster.create("orders", 1);

        // When / Then
        FetchResponseData plain = send(ApiKeys.FETCH, 13, fetch(0, -1, id, 0)).response();
        assertNull(plain.responses().get(0).partitions().get(0).abortedTransactions());
        FetchRequestData request = fetch(0, -1, id, 0).setIsolationLevel((byte) 1);
        FetchResponseData committed = send(ApiKeys.FETCH, 13, request).response();
        assertEquals(List.of(), committed.responses().get(0).partitions().get(0).abortedTransactions());
    }

    /** Apache's consumers for debugging once read all records with the replica id -2. */
    @Test
    void shouldGiveConsumersWithAnUnusualReplicaIdOnlyWhatIsCommitted() {
        // Given
        Uuid id = broker.cluster.create("orders", 1);

        // When
        FetchRequestData request = fetch(0, -1, id, 0).setReplicaId(-2).setIsolationLevel((byte) 1);
        FetchResponseData response = send(ApiKeys.FETCH, 13, request).response();

        // Then
        assertNotNull(response.responses().get(0).partitions().get(0).abortedTransactions());
    }

    @Test
    void shouldServeProducersAndConsumersOlderThanRecordBatches() throws IOException {
        // Given
        broker.cluster.create("orders", 1);

        // When
        for (byte magic = 0; magic < 2; magic++) {
            MemoryRecords message = new LegacyBatchBuilder(magic, Compression.NONE, TimestampType.CREATE_TIME)
                    .append(new Record(9, 1000, null, StandardCharsets.UTF_8.encode("old"), new Header[0]))
                    .build();
            ProduceRequestData request = produce(1, "orders", 0);
            request.topicData().get(0).partitionData().get(0).setRecords(message);
            assertEquals(Errors.NONE, produceError(send(ApiKeys.PRODUCE, 2 * magic, request)));
        }

        // Then
        int[] magics = {0, 0, 1, 1, 2};
        for (int version = 0; version < magics.length; version++) {
            List<String> read = new ArrayList<>();
            Records records = fetchByName(version).records();
            MemoryRecords inMemory = records instanceof FileRecords file ? file.toMemory() : (MemoryRecords) records;
            for (RecordBatch batch : inMemory.batches()) {
                batch.forEach(record -> read.add(batch.magic() + ":" + record.offset() + ":" + record.timestamp() + ":"
                        + StandardCharsets.UTF_8.decode(record.value())));
            }
            int magic = magics[version];
            String time = magic == 0 ? "-1" : "1000";
            assertEquals(List.of(magic + ":0:-1:old", magic + ":1:" + time + ":old"), read);
        }
    }

    @Test
    void shouldNotGiveOldConsumersWhatTheirTopicForbids(@TempDir Path logDir) throws Exception {
        // Given
        broker.close();
        broker = new TestBroker(
                logDir.resolve("zstd"),
                Map.of("compression.type", "zstd", "log.message.downconversion.enable", "false"));
        broker.cluster.create("orders", 1);
        assertEquals(Errors.UNSUPPORTED_COMPRESSION_TYPE.code(), fetchByName(9).errorCode());
        assertEquals(Errors.NONE.code(), fetchByName(10).errorCode());

        // When
        broker.close();
        broker = new TestBroker(logDir.resolve("any"), Map.of("log.message.downconversion.enable", "false"));
        broker.cluster.create("orders", 1);

        // Then
        assertEquals(Errors.UNSUPPORTED_VERSION.code(), fetchByName(3).errorCode());
        assertEquals(Errors.NONE.code(), fetchByName(4).errorCode());
    }

    @Test
    void shouldNotRefuseAFollowerBecauseConversionIsOff(@TempDir Path logDir) throws Exception {
        // Given
        broker.close();
        broker = new TestBroker(logDir, Map.of("log.message.downconversion.enable", "false"));
        broker.cluster.create("orders", 1);

        // When / Then: broker 7 has no replica, and gets the same answer as with a version that needs no conversion
        assertEquals(fetchByName(4, 7).errorCode(), fetchByName(1, 7).errorCode());
    }

    private FetchResponseData.PartitionData fetchByName(int version) {
        return fetchByName(version, -1);
    }

    private FetchResponseData.PartitionData fetchByName(int version, int replicaId) {
        FetchRequestData request = fetch(0, -1, Uuid.ZERO_UUID, 0).setReplicaId(replicaId);
        request.topics().get(0).setTopic("orders");
        FetchResponseData response =
                send(ApiKeys.FETCH, version, request).awaited().response();
        return response.responses().get(0).partitions().get(0);
    }

    private static FetchRequestData fetch(int sessionId, int epoch, Uuid id, int... partitions) {
        FetchRequestData request = new FetchRequestData()
                .setSessionId(sessionId)
                .setSessionEpoch(epoch)
                .setMinBytes(1)
                .setMaxBytes(1_000_000);
        if (partitions.length > 0) {
            request.topics().add(topic(id, partitions));
        }
        return request;
    }

    private static FetchRequestData.FetchTopic topic(Uuid id, int... partitions) {
        var topic = new FetchRequestData.FetchTopic().setTopicId(id);
        for (int partition : partitions) {
            topic.partitions().add(position(partition));
        }
        return topic;
    }

    private static FetchRequestData.FetchPartition position(int partition) {
        return new FetchRequestData.FetchPartition().setPartition(partition).setPartitionMaxBytes(100_000);
    }

    // ListOffsets

    @Test
    void shouldServeSpecialTimesOnlyFromTheirVersionOn() {
        // Given
        broker.cluster.create("orders", 1);

        // When / Then
        assertEquals(Errors.UNSUPPORTED_VERSION, listOffsetsError(6, -3));
        assertEquals(Errors.NONE, listOffsetsError(7, -3));
        assertEquals(Errors.UNSUPPORTED_VERSION, listOffsetsError(7, -4));
        assertEquals(Errors.NONE, listOffsetsError(8, -4));
        assertEquals(Errors.UNSUPPORTED_VERSION, listOffsetsError(8, -5));
        assertEquals(Errors.NONE, listOffsetsError(9, -5));
        assertEquals(Errors.UNSUPPORTED_VERSION, listOffsetsError(9, -6));
    }

    private Errors listOffsetsError(int version, long timestamp) {
        ListOffsetsResponseData response =
                send(ApiKeys.LIST_OFFSETS, version, listOffsets(timestamp, 0)).response();
        return Errors.forCode(response.topics().get(0).partitions().get(0).errorCode());
    }

    @Test
    void shouldAnswerTheOldestListOffsetsWithBoundariesAndRefusePartitionsNamedTwice() {
        // Given
        broker.cluster.create("orders", 1);
        send(ApiKeys.PRODUCE, 9, produce(1, "orders", 0));

        // When / Then
        ListOffsetsRequestData request = listOffsets(-1, 0);
        request.topics().get(0).partitions().get(0).setMaxNumOffsets(5);
        ListOffsetsResponseData old = send(ApiKeys.LIST_OFFSETS, 0, request).response();
        assertEquals(List.of(1L, 0L), old.topics().get(0).partitions().get(0).oldStyleOffsets());
        request.topics().get(0).partitions().get(0).setTimestamp(1000);
        ListOffsetsResponseData before = send(ApiKeys.LIST_OFFSETS, 0, request).response();
        assertEquals(
                List.of(), before.topics().get(0).partitions().get(0).oldStyleOffsets(), "written long after that");
        request.topics().get(0).partitions().get(0).setTimestamp(-3);
        ListOffsetsResponseData newer = send(ApiKeys.LIST_OFFSETS, 0, request).response();
        assertEquals(
                Errors.UNSUPPORTED_VERSION.code(),
                newer.topics().get(0).partitions().get(0).errorCode());
        ListOffsetsResponseData twice =
                send(ApiKeys.LIST_OFFSETS, 5, listOffsets(-1, 0, 0)).response();
        twice.topics()
                .get(0)
                .partitions()
                .forEach(partition -> assertEquals(Errors.INVALID_REQUEST.code(), partition.errorCode()));
    }

    private static ListOffsetsRequestData listOffsets(long timestamp, int... partitions) {
        var topic = new ListOffsetsRequestData.ListOffsetsTopic().setName("orders");
        for (int partition : partitions) {
            topic.partitions()
                    .add(new ListOffsetsRequestData.ListOffsetsPartition()
                            .setPartitionIndex(partition)
                            .setTimestamp(timestamp));
        }
        ListOffsetsRequestData request = new ListOffsetsRequestData().setReplicaId(-1);
        request.topics().add(topic);
        return request;
    }
}
