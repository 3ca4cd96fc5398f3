package io.barnabas.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import org.junit.jupiter.api.Test;

class SpellingTest {
    @Test
    void shouldGuessWhatWasMeant() {
        List<String> options = List.of("from-beginning", "topic", "offset", "list");
        assertEquals("from-beginning", Spelling.nearest("from-begining", options));
        assertEquals("topic", Spelling.nearest("topics", options));
        assertEquals("list", Spelling.nearest("lsit", options));
        assertNull(Spelling.nearest("zookeeper", options));
        assertNull(Spelling.nearest("lo", options), "a short word is near everything");
        assertNull(Spelling.nearest("topic", List.of("topic")), "what is there was not misspelt");
    }

    @Test
    void shouldCountEdits() {
        assertEquals(0, Spelling.distance("localhost", "localhost"));
        assertEquals(1, Spelling.distance("localhot", "localhost"));
        assertEquals(1, Spelling.distance("locahlost", "localhost"), "swapped");
        assertEquals(2, Spelling.distance("lcalhst", "localhost"));
        assertEquals(9, Spelling.distance("", "localhost"));
    }
}
