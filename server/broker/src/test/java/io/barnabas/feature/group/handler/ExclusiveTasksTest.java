package io.barnabas.feature.group.handler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExclusiveTasksTest {
    @Test
    void shouldLetOneWorkAtATimeInTheirOrder() {
        // Given
        ExclusiveTasks tasks = new ExclusiveTasks();
        List<String> begun = new ArrayList<>();

        // When / Then
        tasks.begin(() -> begun.add("first"));
        tasks.begin(() -> begun.add("second"));
        tasks.begin(() -> begun.add("third"));
        assertEquals(List.of("first"), begun);
        tasks.end();
        assertEquals(List.of("first", "second"), begun);
        tasks.end();
        tasks.end();
        tasks.begin(() -> begun.add("fourth"));
        assertEquals(List.of("first", "second", "third", "fourth"), begun);
    }
}
