package io.barnabas.registry.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Samples;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.registry.model.Mode;
import io.barnabas.registry.model.RegistryState;
import io.barnabas.registry.model.SchemaVersion;
import io.barnabas.registry.model.Subject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Reads the topic that the registry of an earlier commit has written. */
class RegistrySamplesTest {
    private static final Subject ORDERS = Subject.parse("orders-value");
    private static final Subject CARDS = Subject.parse("cards-value");
    private static final Subject MONEY = Subject.parse("money");
    private static final Subject PAYMENTS = Subject.parse("payments-value");

    private final RecordReader reader = new RecordReader();
    private final RegistryState state = reader.state();
    private final List<String> stored = new ArrayList<>();

    private void readTopic(Samples samples, String keyPart) throws IOException {
        byte[] segment = Files.readAllBytes(samples.path("log-dir/_schemas-0/00000000000000000000.log"));
        for (Record record : new MemoryRecords(ByteBuffer.wrap(segment)).records()) {
            Change change = new Change(bytes(record.key()), record.hasValue() ? bytes(record.value()) : null);
            if (new String(change.key(), UTF_8).contains(keyPart)) {
                reader.apply(change.key(), change.value());
                stored.add(record.hasValue() ? text(change) : change.toString());
            }
        }
    }

    private static byte[] bytes(ByteBuffer buffer) {
        return UTF_8.decode(buffer.duplicate()).toString().getBytes(UTF_8);
    }

    private static String text(Change change) {
        return new String(change.key(), UTF_8) + " " + new String(change.value(), UTF_8);
    }

    private SchemaVersion version(Subject subject, int number) {
        return state.versions(subject).get(number);
    }

    private String describe(Subject subject, int number) {
        SchemaVersion version = version(subject, number);
        return version.id() + " " + version.content().type() + " "
                + version.content().text().replaceAll("\\s+", " ").strip() + (version.isDeleted() ? " deleted" : "");
    }

    @Test
    void shouldReadTheSchemasAndSettings() throws IOException {
        readTopic(Samples.FIRST, "");

        assertEquals("1 AVRO \"int\"", describe(ORDERS, 1));
        assertEquals("2 AVRO \"long\"", describe(ORDERS, 2));
        assertEquals("3 JSON {\"type\":\"string\"} deleted", describe(CARDS, 1));
        assertEquals("4 PROTOBUF syntax = \"proto3\"; message Money { int64 cents = 1; }", describe(MONEY, 1));
        assertEquals(List.of(version(PAYMENTS, 1)), state.referencing(version(MONEY, 1), false));
        assertEquals(5, version(PAYMENTS, 1).id());
        assertEquals("FULL", state.config(ORDERS).path("compatibilityLevel").asText());
        assertEquals(Mode.READONLY, state.mode(MONEY));
        // Records in other topics name their schema by this id, which is derived and not stored.
        assertEquals(
                UUID.fromString("ef524ea1-b91e-7317-3d93-8ade36c1db32"),
                version(ORDERS, 1).guids().current());
    }

    @Test
    void shouldKeepAStatedGuid() throws IOException {
        readTopic(Samples.THIRD, "owned");

        SchemaVersion owned = version(Subject.parse("owned"), 1);
        assertEquals(
                Set.of(UUID.fromString("04bf90ee-86a9-05c9-301a-a13beba056eb")),
                owned.guids().all());
        assertEquals(stored, List.of(text(Change.put(owned))));
    }

    @Test
    void shouldKeepTheReservationsOfARemovedSchema() throws IOException {
        // Given: compaction has left only the reservations
        readTopic(Samples.THIRD, "NOOP");

        // Then
        assertEquals(7, state.maxId(Subject.parse("other")));
        assertEquals(text(Change.reserveIds(".", 7)), stored.get(0));
        assertEquals(
                Optional.of(UUID.fromString("b648cff8-7c4f-7fe0-b2ce-045f7293314f")),
                state.retired(UUID.fromString("162a5e77-daa3-1994-f54d-2cfcac6f2fdb")));
    }

    @Test
    void shouldWriteTheSameRecords() throws IOException {
        readTopic(Samples.FIRST, "");

        for (Change change : List.of(
                Change.put(version(ORDERS, 2)),
                Change.put(version(PAYMENTS, 1)),
                Change.markDeleted(CARDS, 1),
                Change.config(ORDERS, state.config(ORDERS)),
                Change.mode(MONEY, Mode.READONLY))) {
            assertTrue(stored.contains(text(change)), () -> text(change) + " is not in " + stored);
        }
    }
}
