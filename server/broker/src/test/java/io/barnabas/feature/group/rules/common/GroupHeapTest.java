package io.barnabas.feature.group.rules.common;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class GroupHeapTest {
    private static final long HOUR_MS = 3_600_000;

    private final GroupHeap heap = new GroupHeap();

    @Test
    void shouldCountTheFormerSizeUntilItWasUnusedForAnHour() {
        // Given
        assertEquals(100, heap.add(100));
        assertEquals(0, heap.add(-70));
        assertEquals(0, heap.uncounted(70));
        assertEquals(1, heap.uncounted(71));

        // When, then
        assertEquals(0, heap.releaseUnused(HOUR_MS));
        assertEquals(0, heap.releaseUnused(2 * HOUR_MS - 1));
        assertEquals(-70, heap.releaseUnused(2 * HOUR_MS));
        assertEquals(70, heap.uncounted(70));
    }
}
