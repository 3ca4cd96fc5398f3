package io.barnabas.connect.elasticsearch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Writes to a real server: OpenSearch in this JVM, or the one of {@code -Dsearch.url=URL}, which must not have the indexes
 * {@code sink-*}.
 */
@Tag("thorough")
class SearchServerIT {
    private static OpenSearchNode node;
    private static String url;

    private final FakeSinkTaskContext context = new FakeSinkTaskContext();

    @BeforeAll
    static void start(@TempDir Path home) throws Exception {
        url = System.getProperty("search.url");
        if (url == null) {
            node = new OpenSearchNode(home);
            url = node.startAndGetUrl();
        }
    }

    @AfterAll
    static void stop() throws IOException {
        if (node != null) {
            node.close();
        }
    }

    @Test
    void shouldKeepTheLastRecordOfEachKey() throws Exception {
        // Given
        ElasticsearchSinkTask task = task(Map.of("behavior.on.null.values", "delete"));
        List<SinkRecord> records = List.of(
                record("Sink-Keys", 0, "a", Map.of("n", 0)),
                record("Sink-Keys", 1, "b", Map.of("n", 1)),
                record("Sink-Keys", 2, "a", Map.of("n", 2)),
                record("Sink-Keys", 3, "b", null),
                record("Sink-Keys", 4, "never stored", null));

        // When they arrive twice, as after a crash
        task.put(records);
        task.put(records.subList(0, 2));
        task.put(records);

        // Then
        assertEquals("{\"n\":2}", source("sink-keys", "a"));
        assertEquals(1, count("sink-keys"));
    }

    @Test
    void shouldStoreTheRecordsOfATopicThatWasCreatedAgain() throws Exception {
        // Given documents as version 1.0.0 stores them
        for (String id : List.of("changed", "deleted", "same-offset")) {
            int offset = id.equals("same-offset") ? 2 : 5000;
            put("/sink-again/_doc/" + id + "?version_type=external&version=" + offset, "{\"n\":-1}");
        }
        ElasticsearchSinkTask task = task(Map.of("behavior.on.null.values", "delete"));

        // When
        task.put(List.of(
                record("sink-again", 0, "changed", Map.of("n", 0)),
                record("sink-again", 1, "deleted", null),
                record("sink-again", 2, "same-offset", Map.of("n", 2))));
        context.nanoTime += TimeUnit.MILLISECONDS.toNanos(DeferredActions.WAIT_MS);
        task.put(List.of());

        // Then
        assertEquals("{\"n\":0}", source("sink-again", "changed"));
        assertEquals("{\"n\":2}", source("sink-again", "same-offset"));
        assertEquals(2, count("sink-again"));
    }

    @Test
    void shouldKeepBothRecordsOfOnePositionIfKeysAreIgnored() throws Exception {
        // Given a document as version 1.0.0 stores it, and a newer one
        put("/sink-log/_doc/sink-log%2B0%2B0?version_type=external&version=0", "{\"n\":0}");
        ElasticsearchSinkTask task = task(Map.of("key.ignore", "true"));
        task.put(List.of(record("sink-log", 0, null, Map.of("n", 0)), record("sink-log", 1, null, Map.of("n", 1))));
        assertEquals(2, count("sink-log"));

        // When the records of the new topic arrive twice
        List<SinkRecord> records =
                List.of(record("sink-log", 0, null, Map.of("n", 2)), record("sink-log", 1, null, Map.of("n", 3)));
        task.put(records);
        task.put(records);

        // Then
        assertEquals(4, count("sink-log"));
        assertEquals("{\"n\":0}", source("sink-log", "sink-log%2B0%2B0"));
    }

    @Test
    void shouldTellWrongDocumentsFromAFullIndex() throws Exception {
        // Given
        put(
                "/sink-full",
                """
                {"settings": {"index.mapping.total_fields.limit": 5},
                 "mappings": {"properties": {"k": {"type": "keyword"}, "o": {"dynamic": "strict", "properties": {}}}}}""");
        ElasticsearchSinkTask task = task(Map.of("errors.tolerance", "all"));
        List<Map<String, ?>> wrong = List.of(
                Map.of("k", "x".repeat(40_000)),
                Map.of("k.inner", 1),
                Map.of("o", 1),
                Map.of("o", Map.of("unknown", 1)),
                Map.of("mixed", List.of(1, "text")),
                Map.of("mixed", List.of(1, Map.of("a", 1))),
                Map.of("", 1),
                Map.of(".", 1),
                Map.of("a..b", 1),
                Map.of("_id", 1));

        // When
        wrong.forEach(document -> task.put(List.of(record("sink-full", 0, "a", document))));
        List<SinkRecord> valid = List.of(record("sink-full", 1, "b", Map.of("a", 1, "b", 1, "c", 1, "d", 1)));
        ConnectException failure = assertThrows(ConnectException.class, () -> task.put(valid));

        // Then
        assertTrue(failure.getMessage().contains("Limit of total fields"), failure::getMessage);
        assertEquals(wrong.size(), context.deadLetters.size(), context.deadLetters::toString);
    }

    @Test
    void shouldRefuseOnlyInvalidDocuments() throws Exception {
        // Given records of which one has another type, and one an id that makes the whole request invalid
        ElasticsearchSinkTask task = task(Map.of("errors.tolerance", "all"));
        task.put(List.of(record("sink-invalid", 0, "a", Map.of("n", 0))));

        // When
        task.put(List.of(
                record("sink-invalid", 1, "b", Map.of("n", "text")),
                record("sink-invalid", 2, "c", Map.of("n", 2)),
                record("sink-invalid", 3, "too long".repeat(100), Map.of("n", 3)),
                record("sink-invalid", 4, "", Map.of("n", 4)),
                record("sink-invalid", 5, "d", Map.of("n", 5))));

        // Then
        assertEquals(3, count("sink-invalid"));
        assertEquals(3, context.deadLetters.size(), context.deadLetters.toString());
        assertTrue(context.deadLetters.get(0).contains("failed to parse field [n]"), context.deadLetters.get(0));
    }

    @Test
    void shouldUpdateSingleFields() throws Exception {
        ElasticsearchSinkTask task = task(Map.of("write.method", "upsert", "behavior.on.null.values", "delete"));

        task.put(List.of(
                record("sink-update", 0, "a", Map.of("x", 1)),
                record("sink-update", 1, "b", Map.of("x", 1)),
                record("sink-update", 2, "b", null),
                record("sink-update", 3, "a", Map.of("y", 2))));

        assertEquals("{\"x\":1,\"y\":2}", source("sink-update", "a"));
        assertEquals(1, count("sink-update"));
    }

    @Test
    void shouldCreateIndexWithTypesOfSchema() throws Exception {
        // Given
        Schema schema = SchemaBuilder.struct()
                .field("price", Decimal.schema(2))
                .field("at", Timestamp.SCHEMA)
                .field("tags", SchemaBuilder.array(Schema.STRING_SCHEMA).build())
                .build();
        Struct value = new Struct(schema)
                .put("price", new java.math.BigDecimal("0.10"))
                .put("at", new Date(1))
                .put("tags", List.of("x", "y"));

        // When
        task(Map.of("schema.ignore", "false"))
                .put(List.of(new SinkRecord("sink-types", 0, null, "a", schema, value, 0)));

        // Then
        JsonNode fields = get("/sink-types/_mapping").at("/sink-types/mappings/properties");
        assertEquals("double", fields.at("/price/type").asText());
        assertEquals("date", fields.at("/at/type").asText());
        assertEquals("keyword", fields.at("/tags/fields/keyword/type").asText());
        assertEquals(
                "{\"price\":0.10,\"at\":\"1970-01-01T00:00:00.001Z\",\"tags\":[\"x\",\"y\"]}",
                source("sink-types", "a"));
    }

    private ElasticsearchSinkTask task(Map<String, String> changes) {
        Map<String, String> settings = new HashMap<>(Map.of("connection.url", url, "schema.ignore", "true"));
        settings.putAll(changes);
        ElasticsearchSinkTask task = new ElasticsearchSinkTask(() -> context.nanoTime);
        task.initialize(context);
        task.start(settings);
        return task;
    }

    private static SinkRecord record(String topic, long offset, String key, Object value) {
        return new SinkRecord(topic, 0, null, key, null, value, offset);
    }

    private static String source(String index, String id) throws Exception {
        return text("/" + index + "/_source/" + id);
    }

    private static int count(String index) throws Exception {
        text("/" + index + "/_refresh");
        return get("/" + index + "/_count").path("count").asInt();
    }

    private static JsonNode get(String path) throws Exception {
        return new ObjectMapper().readTree(text(path));
    }

    private static void put(String path, String json) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + path))
                .header("Content-Type", "application/json")
                .PUT(BodyPublishers.ofString(json))
                .build();
        HttpResponse<String> response = HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
        assertTrue(response.statusCode() < 300, response::body);
    }

    private static String text(String path) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + path)).build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body();
    }
}
