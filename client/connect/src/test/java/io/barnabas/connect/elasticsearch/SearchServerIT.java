package io.barnabas.connect.elasticsearch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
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
        ElasticsearchSinkTask task = new ElasticsearchSinkTask();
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

    private static String text(String path) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + path)).build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body();
    }
}
