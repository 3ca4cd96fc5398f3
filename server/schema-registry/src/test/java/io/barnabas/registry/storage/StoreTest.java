package io.barnabas.registry.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.registry.model.Content;
import io.barnabas.registry.model.Contract;
import io.barnabas.registry.model.SchemaVersion;
import io.barnabas.registry.model.Subject;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoreTest {
    private static final Subject SUBJECT = Subject.parse("a");

    private final MemoryTopic[] topic = new MemoryTopic[1];
    private final Store store = MemoryTopic.newStore(topic);

    private SchemaVersion next(String text) {
        int id = store.read(state -> state.maxId(SUBJECT)) + 1;
        return new SchemaVersion(SUBJECT, id, id, null, new Content("AVRO", text, List.of(), Contract.NONE));
    }

    private SchemaVersion register(String text) {
        return store.write(() -> {
            SchemaVersion next = next(text);
            return new Store.Decision<>(List.of(Change.put(next)), next);
        });
    }

    @Test
    void shouldDecideAgainWhenAnotherRegistryHasWritten() {
        // Given
        register("one");
        topic[0].beforeNextAppend(() -> topic[0].write(List.of(Change.put(next("of the other")))));

        // When
        SchemaVersion registered = register("two");

        // Then
        assertEquals(3, registered.id());
        assertEquals(3, topic[0].records().size());
        assertEquals(
                "of the other",
                store.read(state -> state.versions(SUBJECT).get(2).content().text()));
    }

    @Test
    void shouldSkipInvalidRecords() {
        topic[0].write(List.of(new Change(new byte[] {1}, new byte[0])));
        assertEquals(1, register("one").id());
    }
}
