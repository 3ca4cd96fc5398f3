package io.barnabas.tools.groups;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ResetPlannerTest {
    @Test
    void shouldNotOverflowWhenShiftedByTheLargestLong() {
        // When, Then
        assertEquals(Long.MAX_VALUE, ResetPlanner.shifted(7, Long.MAX_VALUE));
        assertEquals(Long.MIN_VALUE + 7, ResetPlanner.shifted(7, Long.MIN_VALUE));
        assertEquals(5, ResetPlanner.shifted(7, -2));
    }
}
