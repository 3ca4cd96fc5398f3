package io.barnabas.server.handler.records;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.common.record.SchemaId;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.handler.FakeContext;
import io.barnabas.server.handler.TestBroker;
import io.barnabas.storage.validation.SchemaIds;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the schema validation of produced records, with a registry whose responses the test controls. */
class SchemaValidationTest {
    private static final int KNOWN = 1;
    private static final int NEW = 2;

    private TestBroker broker;
    private final Set<Integer> known = new HashSet<>(Set.of(KNOWN));
    private final Map<Integer, CompletableFuture<SchemaIds.Result>> requests = new HashMap<>();
    private final AtomicLong freeHeapBytes = new AtomicLong(Long.MAX_VALUE);

    @BeforeEach
    void start(@TempDir Path logDir) throws Exception {
        broker = new TestBroker(logDir, Map.of("auto.create.topics.enable", "false"));
        broker.cluster.create("orders", 1);
        broker.schemaIdsInUse = new SchemaIds() {
            @Override
            public boolean isKnown(SchemaId id) {
                return known.contains(id.id());
            }

            @Override
            public CompletableFuture<Result> query(SchemaId id) {
                return requests.computeIfAbsent(id.id(), question -> new CompletableFuture<>());
            }
        };
        setValidation("true");
    }

    private void setValidation(String value) {
        broker.cluster
                .alter(ConfigEntity.topic("orders"), present -> Map.of("confluent.value.schema.validation", value))
                .join();
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private static MemoryRecords batch(int producerId, int sequence, int schemaId) {
        return new RecordBatchBuilder(Compression.NONE)
                .producerState(producerId, (short) 0, sequence)
                .append(
                        1000,
                        null,
                        ByteBuffer.allocate(6).put((byte) 0).putInt(schemaId).array())
                .build();
    }

    private FakeContext produce(String connection, int acks, MemoryRecords batch) {
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) acks).setTimeoutMs(1000);
        var topic = new ProduceRequestData.TopicProduceData().setName("orders");
        topic.partitionData().add(new ProduceRequestData.PartitionProduceData().setRecords(batch));
        request.topicData().add(topic);
        return new FakeContext(ApiKeys.PRODUCE, 11)
                .connectionId(connection)
                .freeHeapBytes(freeHeapBytes)
                .handledBy(broker.handlers.forId(ApiKeys.PRODUCE.id), request);
    }

    private void respond(int id, SchemaIds.Result result) {
        if (result == SchemaIds.Result.EXISTS) {
            known.add(id);
        }
        requests.remove(id).complete(result);
    }

    private static ProduceResponseData.PartitionProduceResponse result(FakeContext context) {
        ProduceResponseData response = context.awaited().response();
        return response.responses().get(0).partitionResponses().get(0);
    }

    private static Errors error(FakeContext context) {
        return Errors.forCode(result(context).errorCode());
    }

    @Test
    void shouldKeepTheOrderOfOneConnectionAndHoldUpNobodyElse() {
        // When
        FakeContext first = produce("a", -1, batch(42, 0, NEW));
        FakeContext second = produce("a", -1, batch(42, 1, KNOWN));
        FakeContext third = produce("a", -1, batch(42, 2, NEW));
        FakeContext other = produce("b", -1, batch(7, 0, KNOWN));

        // Then
        assertEquals(0, result(other).baseOffset());
        assertNull(second.response);

        // When
        respond(NEW, SchemaIds.Result.EXISTS);

        // Then
        assertEquals(1, result(first).baseOffset());
        assertEquals(2, result(second).baseOffset());
        assertEquals(3, result(third).baseOffset());
    }

    @Test
    void shouldCountTheErrorsThatAWaitingBatchKeeps() {
        // Given room for one
        freeHeapBytes.set(300);

        // When
        FakeContext first = produce("a", -1, batch(42, 0, NEW));
        FakeContext second = produce("b", -1, batch(7, 0, NEW));
        respond(NEW, SchemaIds.Result.EXISTS);

        // Then
        assertEquals(Errors.NONE, error(first));
        assertEquals(Errors.REQUEST_TIMED_OUT, error(second));
        assertEquals(300, freeHeapBytes.get());
    }

    @Test
    void shouldRefuseOnlyTheBatchWithAnUnknownSchema() {
        // When
        FakeContext invalid = produce("a", -1, batch(-1, -1, NEW));
        FakeContext valid = produce("a", -1, batch(-1, -1, KNOWN));
        FakeContext unacknowledged = produce("b", 0, batch(-1, -1, NEW));
        respond(NEW, SchemaIds.Result.UNKNOWN);

        // Then
        assertEquals(Errors.INVALID_RECORD, error(invalid));
        assertEquals(
                "The schema registry does not know the schema id 2 of the value",
                result(invalid).recordErrors().get(0).batchIndexErrorMessage());
        assertNotNull(result(invalid).errorMessage());
        assertEquals(0, result(valid).baseOffset());
        assertNotNull(unacknowledged.closeReason);
    }

    /** The partition knows nothing of the producer yet, and would accept its second batch as the first. */
    @Test
    void shouldNotWriteALaterBatchBeforeOneThatIsRetried() {
        // Given
        FakeContext first = produce("a", -1, batch(42, 0, NEW));
        respond(NEW, SchemaIds.Result.NONE);
        assertEquals(Errors.NOT_ENOUGH_REPLICAS, error(first));

        // When
        known.add(NEW);
        FakeContext second = produce("a", -1, batch(42, 1, NEW));
        FakeContext firstAgain = produce("a", -1, batch(42, 0, NEW));
        FakeContext secondAgain = produce("a", -1, batch(42, 1, NEW));

        // Then
        assertEquals(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, error(second));
        assertEquals(0, result(firstAgain).baseOffset());
        assertEquals(1, result(secondAgain).baseOffset());
    }

    @Test
    void shouldAcceptEverythingWhenValidationIsSwitchedOff() {
        // Given
        FakeContext waiting = produce("a", -1, batch(-1, -1, NEW));

        // When
        setValidation("false");
        FakeContext behind = produce("a", -1, batch(-1, -1, 99));
        FakeContext other = produce("b", -1, batch(-1, -1, 99));

        // Then
        assertEquals(0, result(other).baseOffset());
        respond(NEW, SchemaIds.Result.EXISTS);
        assertEquals(1, result(waiting).baseOffset());
        assertEquals(2, result(behind).baseOffset());
    }
}
