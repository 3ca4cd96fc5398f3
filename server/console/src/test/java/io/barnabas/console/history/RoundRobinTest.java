package io.barnabas.console.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class RoundRobinTest {
    private static final int LIMIT = 5;

    private final RoundRobin roundRobin = new RoundRobin(LIMIT);

    @Test
    void shouldReadAllThatIsWithinTheLimit() {
        assertEquals(List.of("a", "b"), roundRobin.next(List.of("b", "a"), name -> 2));
        assertEquals(List.of("a", "b"), roundRobin.next(List.of("b", "a"), name -> 2));
    }

    @Test
    void shouldContinueWithWhatWasLeftOut() {
        List<String> names = List.of("a", "b", "c");
        assertEquals(List.of("a", "b"), roundRobin.next(names, name -> 2));
        assertEquals(List.of("c", "a"), roundRobin.next(names, name -> 2));
        assertEquals(List.of("b", "c"), roundRobin.next(names, name -> 2));
    }

    @Test
    void shouldReadOneThatIsLargerThanTheLimit() {
        assertEquals(List.of("a"), roundRobin.next(List.of("a", "b"), name -> LIMIT + 1));
        assertEquals(List.of("b"), roundRobin.next(List.of("a", "b"), name -> LIMIT + 1));
        assertEquals(List.of(), roundRobin.next(List.of(), name -> 1));
    }
}
