package io.barnabas.storage.producer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class KnownProducersTest {
    private final KnownProducers producers = new KnownProducers();

    @Test
    void shouldKeepManyProducersSortedWhateverTheOrderOfTheirIds() {
        // Given
        List<Long> ids = LongStream.range(0, 5L * KnownProducers.MAX_RUN_SIZE)
                .map(i -> 2 * i)
                .boxed()
                .toList();
        List<Long> shuffled = new ArrayList<>(ids);
        Collections.shuffle(shuffled, new Random(1));

        // When
        shuffled.forEach(id -> producers.update(id, entry -> {}));

        // Then
        assertEquals(
                ids,
                producers.all().stream().map(ProducerStateEntry::producerId).toList());
        for (long id : ids) {
            assertEquals(id, producers.get(id).producerId());
            assertNull(producers.get(id + 1));
        }
        assertEquals((long) ids.size() * ProducerStateEntry.EMPTY_BYTES, producers.bytes());
    }

    @Test
    void shouldKeepTheLastOfSeveralEntriesWithOneId() {
        // Given
        ProducerStateEntry first = new ProducerStateEntry(7);
        first.addBatch((short) 0, 0, new BatchMetadata(0, 0, 0, 0));
        ProducerStateEntry last = new ProducerStateEntry(7);

        // When
        producers.reset(List.of(first, last));

        // Then
        assertSame(last, producers.get(7));
        assertEquals(ProducerStateEntry.EMPTY_BYTES, producers.bytes());
    }
}
