package io.barnabas.connect.elasticsearch;

import static io.barnabas.connect.elasticsearch.FakeSearchServer.conflict;
import static io.barnabas.connect.elasticsearch.FakeSearchServer.item;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ElasticsearchSinkTaskTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 3);

    private final FakeSearchServer server;
    private final FakeSinkTaskContext context = new FakeSinkTaskContext();
    private final ElasticsearchSinkTask task = new ElasticsearchSinkTask(() -> context.nanoTime);

    ElasticsearchSinkTaskTest() throws IOException {
        server = new FakeSearchServer();
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void shouldSendAgainOnlyDocumentsThatAreNotStored() {
        // Given a server that rejects the second document with status 429
        start(Map.of());
        server.willRespondWithItems(item(201), item(429), item(201));
        List<SinkRecord> records = List.of(record(0, "a"), record(1, "b"), record(2, "c"));

        // When Connect passes the records until they are accepted
        assertThrows(RetriableException.class, () -> task.put(records));
        task.put(records);

        // Then
        assertEquals(List.of("a", "b", "c"), idsOfRequest(0));
        assertEquals(List.of("b"), idsOfRequest(1));
        assertEquals(List.of(100L), context.timeouts);
    }

    @Test
    void shouldKeepTheOrderOfActionsForOneDocument() {
        // Given a server that stores the newer record of key a, but not yet the older one
        start(Map.of());
        server.willRespondWithItems(item(503), item(201), item(201));
        List<SinkRecord> records = List.of(record(0, "a"), record(1, "b"), record(2, "a"));

        // When
        assertThrows(RetriableException.class, () -> task.put(records));
        task.put(records);

        // Then the newer one is sent again, too
        assertEquals(List.of("a", "a"), idsOfRequest(1));
    }

    @Test
    void shouldFailWhenNothingIsStoredForTooLong() {
        // Given
        start(Map.of("max.retries", "2"));
        for (int i = 0; i < 4; i++) {
            server.willRespond(503, "{}");
        }
        List<SinkRecord> records = List.of(record(0, "a"));

        // When
        assertThrows(RetriableException.class, () -> task.put(records));
        assertThrows(RetriableException.class, () -> task.put(records));
        ConnectException failure = assertThrows(ConnectException.class, () -> task.put(records));

        // Then
        assertEquals(ConnectException.class, failure.getClass());
        assertTrue(failure.getMessage().contains("gives up after 2 retries"), failure.getMessage());
        assertEquals(List.of(100L, 200L), context.timeouts);
    }

    @Test
    void shouldNotTryBeforeTheTimeIsOver() {
        // Given a failure 40 ms ago
        start(Map.of());
        server.willRespond(503, "{}");
        List<SinkRecord> records = List.of(record(0, "a"));
        assertThrows(RetriableException.class, () -> task.put(records));
        context.nanoTime -= TimeUnit.MILLISECONDS.toNanos(60);

        // When Connect passes the records again because it has committed offsets
        assertThrows(RetriableException.class, () -> task.put(records));

        // Then
        assertEquals(1, server.requests.size());
        assertEquals(List.of(100L, 61L), context.timeouts);
        task.put(records);
        assertEquals(2, server.requests.size());
    }

    @Test
    void shouldPassRefusedRecordsToConnectOnce() {
        // Given a server that refuses the first document for good and the second for now, and a record without a key
        start(Map.of("errors.tolerance", "all"));
        server.willRespondWithItems(item(400), item(429));
        List<SinkRecord> records = List.of(record(0, "a"), record(1, "b"), record(2, null));

        // When
        assertThrows(RetriableException.class, () -> task.put(records));
        task.put(records);

        // Then
        assertEquals(2, context.deadLetters.size(), context.deadLetters.toString());
        assertTrue(context.deadLetters.get(0).contains("no key"));
        assertTrue(context.deadLetters.get(1).contains("Record 0 of partition orders-3"));
        assertTrue(context.deadLetters.get(1).contains("mapper_parsing_exception: failed to parse field"));
    }

    @Test
    void shouldFailOnRefusedRecordWithoutDeadLetterTopic() {
        // Given
        start(Map.of());
        server.willRespondWithItems(item(400));

        // When
        ConnectException failure = assertThrows(ConnectException.class, () -> task.put(List.of(record(7, "a"))));

        // Then
        assertTrue(failure.getMessage().contains("Record 7 of partition orders-3"), failure.getMessage());
        assertTrue(failure.getMessage().contains("errors.deadletterqueue.topic.name"), failure.getMessage());
        assertEquals(List.of(), context.deadLetters);
    }

    @Test
    void shouldSkipRefusedRecordsIfConfigured() {
        start(Map.of("behavior.on.malformed.documents", "warn"));
        server.willRespondWithItems(item(400), item(201));

        task.put(List.of(record(0, "a"), record(1, "b")));

        assertEquals(1, server.requests.size());
    }

    @Test
    void shouldSkipARecordWhoseHeaderHasAnOldVersion() {
        start(Map.of("external.version.header", "revision"));
        server.willRespondWithItems(item(409));
        SinkRecord record = record(0, "a");
        record.headers().addLong("revision", 1);

        task.put(List.of(record));
        putNothingAfterTheWait();

        assertEquals(1, server.requests.size());
    }

    @Test
    void shouldWriteTheLastRecordOfAKeyWhoseOffsetsStartAgain() {
        // Given a document from offset 5000 of a topic that was created again
        start(Map.of());
        server.willRespondWithItems(conflict(5000), item(201), conflict(5000));
        task.put(List.of(record(3, "a"), record(4, "b"), record(5, "a")));
        task.put(List.of());
        assertEquals(1, server.requests.size());
        assertEquals(5, committedOffset(6));

        // When
        putNothingAfterTheWait();

        // Then
        assertEquals(
                """
                {"index":{"version":5001,"version_type":"external_gte","_id":"a"}}
                {"offset":5}
                """,
                server.requests.get(1).body());
        assertEquals(6, committedOffset(6));
    }

    @Test
    void shouldDropARepeatedRecordWhenItsSuccessorArrives() {
        start(Map.of());
        server.willRespondWithItems(conflict(2));
        task.put(List.of(record(0, "a")));

        task.put(List.of(record(2, "a")));
        putNothingAfterTheWait();

        assertEquals(2, server.requests.size());
        assertEquals(3, committedOffset(3));
    }

    @Test
    void shouldNotOverwriteTheDocumentsOfThePartitionsNextOwner() {
        start(Map.of());
        server.willRespondWithItems(conflict(2));
        task.put(List.of(record(0, "a")));

        task.close(List.of(PARTITION));
        putNothingAfterTheWait();

        assertEquals(1, server.requests.size());
    }

    @Test
    void shouldKeepADeferredRecordUntilTheServerHasDecided() {
        // Given a server that is busy at the second attempt, and refuses the document at the third
        start(Map.of("errors.tolerance", "all"));
        server.willRespondWithItems(conflict(9));
        server.willRespondWithItems(item(429));
        server.willRespondWithItems(item(400));
        task.put(List.of(record(0, "a")));

        // When
        assertThrows(RetriableException.class, this::putNothingAfterTheWait);
        assertEquals(0, committedOffset(1));
        task.put(List.of());

        // Then
        assertEquals(1, context.deadLetters.size());
        assertEquals(1, committedOffset(1));
    }

    @Test
    void shouldStoreARecordUnderAnotherIdIfItsDocumentCannotBeRead() {
        start(Map.of("key.ignore", "true"));
        server.willRespondWithItems(item(409));
        server.willRespond(403, "{}");

        task.put(List.of(record(0, null)));

        assertTrue(idsOfRequest(2).get(0).startsWith("orders+3+0+"), server.requests::toString);
    }

    private void putNothingAfterTheWait() {
        context.nanoTime += TimeUnit.MILLISECONDS.toNanos(DeferredActions.WAIT_MS);
        task.put(List.of());
    }

    private long committedOffset(long next) {
        return task.preCommit(Map.of(PARTITION, new OffsetAndMetadata(next)))
                .get(PARTITION)
                .offset();
    }

    @Test
    void shouldTryUpdateAgainAfterConflict() {
        start(Map.of("write.method", "UPSERT"));
        server.willRespondWithItems(item(409));

        assertThrows(RetriableException.class, () -> task.put(List.of(record(0, "a"))));
    }

    @Test
    void shouldFindTheDocumentThatMakesRequestInvalid() {
        // Given a server that refuses every request with key b as a whole
        start(Map.of("errors.tolerance", "all"));
        server.willRespond(413, "");
        server.willRespondWithItems(item(201));
        server.willRespond(413, "");
        server.willRespond(413, "");
        server.willRespondWithItems(item(201));

        // When
        task.put(List.of(record(0, "a"), record(1, "b"), record(2, "c")));

        // Then
        assertEquals(List.of("a", "b", "c"), idsOfRequest(0));
        assertEquals(List.of("b"), idsOfRequest(3));
        assertEquals(List.of("c"), idsOfRequest(4));
        assertEquals(1, context.deadLetters.size());
    }

    @Test
    void shouldLimitTheSizeOfRequests() {
        start(Map.of("batch.size", "2"));
        task.put(List.of(record(0, "a"), record(1, "b"), record(2, "c")));
        assertEquals(List.of("c"), idsOfRequest(1));

        start(Map.of("bulk.size.bytes", "1"));
        task.put(List.of(record(0, "a"), record(1, "b")));
        assertEquals(List.of("b"), idsOfRequest(3));
    }

    @Test
    void shouldUseNextServerAfterFailure() throws IOException {
        // Given a first server that has stopped
        FakeSearchServer stopped = new FakeSearchServer();
        stopped.close();
        start(Map.of("connection.url", stopped.url() + "," + server.url()));
        List<SinkRecord> records = List.of(record(0, "a"));

        // When
        RetriableException failure = assertThrows(RetriableException.class, () -> task.put(records));
        task.put(records);

        // Then
        assertTrue(failure.getMessage().startsWith(stopped.url() + " does not answer"), failure.getMessage());
        assertEquals(1, server.requests.size());
    }

    @Test
    void shouldFailIfTheLoginIsRefused() {
        start(Map.of("connection.username", "jim", "connection.password", "secret"));
        server.willRespond(401, "{\"error\":{\"type\":\"security_exception\",\"reason\":\"who?\"}}");

        ConnectException failure = assertThrows(ConnectException.class, () -> task.put(List.of(record(0, "a"))));

        assertEquals("Basic amltOnNlY3JldA==", server.requests.get(0).authorization());
        assertTrue(failure.getMessage().contains("Check connection.username"), failure.getMessage());
    }

    @Test
    void shouldFailIfTheServerIsSomethingElse() {
        start(Map.of());
        server.willRespond(200, "<html>Welcome</html>");

        ConnectException failure = assertThrows(ConnectException.class, () -> task.put(List.of(record(0, "a"))));

        assertTrue(failure.getMessage().contains("not a server of Elasticsearch"), failure.getMessage());
    }

    @Test
    void shouldCreateMissingIndexWithTypesOfSchema() {
        // Given
        start(Map.of("schema.ignore", "false"));
        Schema schema = SchemaBuilder.struct()
                .field("age", Schema.INT16_SCHEMA)
                .field("dates", SchemaBuilder.array(org.apache.kafka.connect.data.Date.SCHEMA))
                .build();
        Struct value = new Struct(schema).put("age", (short) 3).put("dates", List.of());
        server.willRespond(404, "");
        server.willRespond(200, "{}");

        // When
        task.put(List.of(record(0, "a", schema, value), record(1, "b", schema, value)));

        // Then
        assertEquals("HEAD", server.requests.get(0).method());
        assertEquals("/orders", server.requests.get(1).path());
        assertEquals(
                "{\"mappings\":{\"properties\":{\"age\":{\"type\":\"short\"},\"dates\":{\"type\":\"date\"}}}}",
                server.requests.get(1).body());
        assertEquals(3, server.requests.size());
    }

    @Test
    void shouldMapOneLevelOfARecursiveSchema() {
        // Given
        start(Map.of("schema.ignore", "false"));
        SchemaBuilder schema = SchemaBuilder.struct().optional();
        schema.field("next", schema);
        server.willRespond(404, "");
        server.willRespond(200, "{}");

        // When
        task.put(List.of(record(0, "a", schema, new Struct(schema))));

        // Then
        assertEquals(
                "{\"mappings\":{\"properties\":{\"next\":{\"type\":\"object\"}}}}",
                server.requests.get(1).body());
    }

    @Test
    void shouldRefuseASmallSchemaThatStandsForTooManyFields() {
        // Given
        start(Map.of("schema.ignore", "false"));
        Schema schema = Schema.OPTIONAL_INT32_SCHEMA;
        for (int level = 0; level < 17; level++) {
            schema = SchemaBuilder.struct().optional().field("a", schema).field("b", schema);
        }
        SinkRecord record = record(0, "a", schema, new Struct(schema));
        server.willRespond(404, "");

        // When
        ConnectException refused = assertThrows(ConnectException.class, () -> task.put(List.of(record)));

        // Then
        assertTrue(refused.getMessage().contains("schema.ignore=true"), refused::getMessage);
    }

    @ParameterizedTest
    @CsvSource({
        "index_closed_exception, closed",
        "validation_exception, Validation Failed: 1: this action would add [2] shards",
        "illegal_argument_exception, Validation Failed: 1: this action would add [2] total shards",
        "illegal_argument_exception, no write index is defined for alias [orders]"
    })
    void shouldNotSkipRecordsBecauseOfTheIndex(String type, String reason) {
        // Given a server that refuses an action, and then a whole request
        start(Map.of("errors.tolerance", "all"));
        String answer = "{\"status\":400,\"error\":{\"type\":\"%s\",\"reason\":\"%s\"}}".formatted(type, reason);
        server.willRespondWithItems("{\"index\":" + answer + "}");
        server.willRespond(400, answer);

        // When
        assertThrows(ConnectException.class, () -> task.put(List.of(record(0, "a"))));
        assertThrows(ConnectException.class, () -> task.put(List.of(record(0, "a"))));

        // Then
        assertEquals(List.of(), context.deadLetters);
    }

    private void start(Map<String, String> changes) {
        Map<String, String> settings = new HashMap<>(Map.of("connection.url", server.url(), "schema.ignore", "true"));
        settings.putAll(changes);
        task.initialize(context);
        task.start(settings);
    }

    private static SinkRecord record(long offset, String key) {
        return record(offset, key, null, Map.of("offset", offset));
    }

    private static SinkRecord record(long offset, String key, Schema schema, Object value) {
        return new SinkRecord("orders", 3, Schema.OPTIONAL_STRING_SCHEMA, key, schema, value, offset);
    }

    private List<String> idsOfRequest(int index) {
        return Pattern.compile("\"_id\":\"(.*?)\"")
                .matcher(server.requests.get(index).body())
                .results()
                .map(id -> id.group(1))
                .toList();
    }
}
