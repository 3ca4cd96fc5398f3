package io.barnabas.feature.balancer.rules;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class RacksTest {
    @Test
    void shouldRefuseAMoveAfterWhichTheLossOfRacksCostsMore() {
        assertFalse(isAsSafe("aabb", "aaab"));
        assertFalse(isAsSafe("abc", "aab"));
        assertFalse(isAsSafe("aaabbcc", "aaabbbc"), "two racks");
        assertFalse(isAsSafe("abc", "ab"));

        assertTrue(isAsSafe("aab", "abb"));
        assertTrue(isAsSafe("aaab", "aabb"));
    }

    @Test
    void shouldLetAnyRackReplaceABrokerThatIsDown() {
        assertTrue(isAsSafe("aab", "aaab"));
        assertFalse(isAsSafe("aab", "aaaa"));
    }

    private static boolean isAsSafe(String before, String after) {
        return Racks.isAsSafe(
                before.chars().boxed().toList(), after.chars().boxed().toList());
    }
}
