package io.barnabas.connect.elasticsearch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

class BulkActionsTest {
    @Test
    void shouldUseKeyAsIdAndOffsetAsVersion() {
        assertEquals(
                """
                {"index":{"version":42,"version_type":"external_gte","_id":"k\\"1"}}
                {"a\\nb":1}
                """,
                lines(Map.of(), record("k\"1", Map.of("a\nb", 1))));
    }

    @Test
    void shouldUsePositionAsIdIfKeyIsIgnored() {
        assertEquals(
                """
                {"create":{"_id":"_Orders+3+42"}}
                {}
                """,
                lines(Map.of("key.ignore", "true"), record(null, Map.of())));
    }

    @Test
    void shouldMakeDocumentsOfText() {
        Map<String, String> documents = Map.of(
                "{\"a\": [0.10000000000000000001, null]}", "{\"a\":[0.10000000000000000001,null]}",
                "plain", "{\"line\":\"plain\"}",
                "", "{\"line\":\"\"}",
                "null", "{\"line\":\"null\"}",
                "{\"a\":1,\"a\":2}", "{\"line\":\"{\\\"a\\\":1,\\\"a\\\":2}\"}",
                "{} and more", "{\"line\":\"{} and more\"}");

        documents.forEach((text, document) -> assertEquals(
                document, lines(Map.of("text.field", "line"), record("k", text)).split("\n", -1)[1]));
    }

    @Test
    void shouldUpdateFields() {
        assertEquals(
                """
                {"update":{"retry_on_conflict":3,"_id":"7"}}
                {"doc":{"a":1},"doc_as_upsert":true}
                """,
                lines(Map.of("write.method", "upsert"), record(7L, Map.of("a", 1))));
    }

    @Test
    void shouldUseTheConfiguredIndex() {
        BulkActions actions = actions(Map.of("topic.to.external.resource.mapping", "x:y, _Orders:sales"));

        assertEquals("sales", actions.of(record("k", Map.of())).orElseThrow().index());
        assertEquals(
                "orders",
                actions(Map.of()).of(record("k", Map.of())).orElseThrow().index());
    }

    @Test
    void shouldHandleRecordsWithoutValueAsConfigured() {
        SinkRecord record = record("k", null);

        assertTrue(
                actions(Map.of("behavior.on.null.values", "ignore")).of(record).isEmpty());
        assertEquals(
                """
                {"delete":{"version":42,"version_type":"external_gte","_id":"k"}}
                """,
                lines(Map.of("behavior.on.null.values", "delete"), record));
        assertThrows(DataException.class, () -> actions(Map.of()).of(record));
    }

    @Test
    void shouldReadVersionFromHeader() {
        SinkRecord record = record("k", Map.of());
        BulkActions actions = actions(Map.of("external.version.header", "revision"));
        assertThrows(DataException.class, () -> actions.of(record));

        record.headers().addLong("revision", 1234);

        assertTrue(text(actions, record).contains("\"version\":1234"));
    }

    @Test
    void shouldExplainWhyRecordIsNoDocument() {
        BulkActions actions = actions(Map.of());

        assertMessage("HoistField", actions, record("k", "plain text"));
        assertMessage("key.ignore=true", actions, record(null, Map.of()));
        assertMessage("ExtractField$Key", actions, record(Map.of("id", 1), Map.of()));
    }

    @Test
    void shouldUseThePositionBeforeTransformationsAsId() {
        SinkRecord routed = record(null, Map.of()).newRecord("all", 0, null, null, null, Map.of(), null);

        BulkAction action = actions(Map.of("key.ignore", "true")).of(routed).orElseThrow();

        assertEquals("all/_Orders+3+42", action.document());
    }

    private static void assertMessage(String part, BulkActions actions, SinkRecord record) {
        String message =
                assertThrows(DataException.class, () -> actions.of(record)).getMessage();
        assertTrue(message.contains(part), message);
    }

    private static String lines(Map<String, String> settings, SinkRecord record) {
        return text(actions(settings), record);
    }

    private static String text(BulkActions actions, SinkRecord record) {
        BulkAction action = actions.of(record).orElseThrow();
        return new String(action.command(), StandardCharsets.UTF_8)
                + new String(action.source(), StandardCharsets.UTF_8);
    }

    private static BulkActions actions(Map<String, String> changes) {
        Map<String, String> settings = new HashMap<>(Map.of("connection.url", "localhost:9200"));
        settings.putAll(changes);
        return new BulkActions(new ElasticsearchSinkConfig(settings));
    }

    private static SinkRecord record(Object key, Object value) {
        return new SinkRecord("_Orders", 3, null, key, null, value, 42);
    }
}
