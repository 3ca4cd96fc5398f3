package io.barnabas.registry.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.barnabas.registry.model.Content;
import io.barnabas.registry.model.Contract;
import io.barnabas.registry.model.Mode;
import io.barnabas.registry.model.SchemaVersion;
import io.barnabas.registry.model.Subject;
import io.barnabas.schema.SchemaReference;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Records as Confluent's registry and Karapace write them. */
class RecordReaderTest {
    private static final Subject SUBJECT = Subject.parse("orders-value");
    private static final String KEY = "{\"keytype\":\"SCHEMA\",\"subject\":\"orders-value\",\"version\":1,\"magic\":1}";
    private static final String VALUE =
            "{\"subject\":\"orders-value\",\"version\":1,\"id\":7,\"schema\":\"\\\"string\\\"\",\"deleted\":false}";

    private final RecordReader reader = new RecordReader();

    private void apply(String key, String value) {
        reader.apply(key.getBytes(UTF_8), value == null ? null : value.getBytes(UTF_8));
    }

    private static String text(byte[] bytes) {
        return new String(bytes, UTF_8);
    }

    @Test
    void shouldWriteSchemasAsConfluentDoes() {
        Content avro = new Content("AVRO", "\"string\"", List.of(), Contract.NONE);
        Change change = Change.put(new SchemaVersion(SUBJECT, 1, 7, null, avro));
        assertEquals(KEY, text(change.key()));
        assertEquals(VALUE, text(change.value()));

        Content json = new Content("JSON", "{}", List.of(new SchemaReference("a.json", "a", 2)), Contract.NONE);
        assertEquals(
                "{\"subject\":\":.x:b\",\"version\":3,\"id\":8,\"schemaType\":\"JSON\",\"references\":[{\"name\":\"a.json\","
                        + "\"subject\":\"a\",\"version\":2}],\"schema\":\"{}\",\"deleted\":true}",
                text(Change.put(new SchemaVersion(Subject.parse(":.x:b"), 3, 8, null, json, true, null))
                        .value()));
    }

    @Test
    void shouldWriteSettingsAsConfluentDoes() {
        Change level = Change.config(
                Subject.GLOBAL, JsonNodeFactory.instance.objectNode().put("compatibilityLevel", "FULL"));
        assertEquals("{\"keytype\":\"CONFIG\",\"subject\":null,\"magic\":0}", text(level.key()));
        assertEquals("{\"compatibilityLevel\":\"FULL\"}", text(level.value()));
        Change mode = Change.mode(SUBJECT, Mode.READONLY);
        assertEquals("{\"keytype\":\"MODE\",\"subject\":\"orders-value\",\"magic\":0}", text(mode.key()));
        assertEquals("{\"mode\":\"READONLY\"}", text(mode.value()));
        Change deletion = Change.markDeleted(SUBJECT, 2);
        assertEquals("{\"keytype\":\"DELETE_SUBJECT\",\"subject\":\"orders-value\",\"magic\":0}", text(deletion.key()));
        assertEquals("{\"subject\":\"orders-value\",\"version\":2}", text(deletion.value()));
    }

    @Test
    void shouldKnowAContextByItsOwnRecord() {
        Change context = Change.context(".team");
        assertEquals(
                "{\"keytype\":\"CONTEXT\",\"tenant\":\"default\",\"context\":\".team\",\"magic\":0}",
                text(context.key()));

        reader.apply(context.key(), context.value());
        assertEquals(List.of(".", ".team"), reader.state().contexts());
        reader.apply(context.key(), null);
        assertEquals(List.of("."), reader.state().contexts());
    }

    @Test
    void shouldReadWhatOthersWrite() {
        // Given
        apply("{\"keytype\":\"NOOP\",\"magic\":0}", null);
        apply("{\"keytype\":\"NEWS\",\"magic\":9}", "{}");
        apply(KEY, VALUE);
        apply("{\"keytype\":\"MODE\",\"subject\":null,\"magic\":0}", "{\"mode\":\"READONLY_OVERRIDE\"}");

        // Then
        assertEquals(7, reader.state().latest(SUBJECT).orElseThrow().id());
        assertEquals(Mode.READONLY_OVERRIDE, reader.state().modeFor(SUBJECT));

        // When
        apply(
                "{\"keytype\":\"DELETE_SUBJECT\",\"subject\":\"orders-value\",\"magic\":0}",
                "{\"subject\":\"orders-value\",\"version\":1}");

        // Then
        assertTrue(reader.state().latest(SUBJECT).isEmpty());
        assertEquals(1, reader.state().versions(SUBJECT).size());

        // When
        apply("{\"keytype\":\"CLEAR_SUBJECT\",\"subject\":null,\"magic\":0}", "{\"subject\":null}");

        // Then
        assertTrue(reader.state().versions(SUBJECT).isEmpty());
        assertEquals(7, reader.state().maxId(SUBJECT), "the id is not given again");
    }

    @Test
    void shouldKeepFieldsThatItDoesNotKnow() {
        // Given
        String extended = VALUE.replace(
                        "\"schema\"", "\"metadata\":{\"properties\":{\"owner\":\"a\"}},\"ruleSet\":{},\"schema\"")
                .replace("}\"string", "\"string")
                .replace("false}", "false,\"schemaTags\":[1]}");
        apply(KEY, extended);

        // When
        Change deletion = Change.put(reader.state().versions(SUBJECT).get(1).deleted());

        // Then
        assertEquals(extended.replace("false", "true"), text(deletion.value()));
    }

    @Test
    void shouldReplaceRecordsWithTheKeysOfOldKarapace() {
        // Given
        String odd = "{\"subject\":\"orders-value\",\"version\":1,\"magic\":1,\"keytype\":\"SCHEMA\"}";
        apply(odd, VALUE);

        // When
        List<Change> changes = reader.withRemovals(
                List.of(Change.remove(reader.state().versions(SUBJECT).get(1))));

        // Then
        assertEquals(
                List.of(odd, KEY),
                changes.stream().map(change -> text(change.key())).toList());
        assertNull(changes.get(0).value());

        // When
        changes.forEach(change -> reader.apply(change.key(), change.value()));

        // Then
        assertTrue(reader.state().versions(SUBJECT).isEmpty());
        assertEquals(1, reader.withRemovals(changes.subList(1, 2)).size(), "the other key is gone");
    }

    @Test
    void shouldRefuseInvalidRecords() {
        assertThrows(IllegalArgumentException.class, () -> apply("no JSON", null));
        assertThrows(IllegalArgumentException.class, () -> apply(KEY, "7"));
        assertThrows(IllegalArgumentException.class, () -> apply(KEY, "{\"id\":7}"));
        assertThrows(
                IllegalArgumentException.class,
                () -> apply("{\"keytype\":\"MODE\",\"subject\":null,\"magic\":0}", "{\"mode\":\"X\"}"));
    }
}
