package io.barnabas.tests.mutation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class ScoresTest {
    @Test
    void shouldHideHarmlessSurvivorsWithoutRaisingTheScore() {
        // Given
        Scores scores = new Scores("log", List.of("Log | removed call to Log::trim | trim();"));

        // When
        scores.addKilled();
        scores.add(new Scores.Survivor("Log", 7, "removed call to io/log/Log::trim", "    trim();", true));
        scores.add(
                new Scores.Survivor("Log", 12, "replaced int return with 0 for io/log/Log::size", "return n;", false));

        // Then
        assertEquals(List.of("not run  line  12: Log | replaced int return with 0 | return n;"), scores.unexplained());
        assertEquals("log: 33 % (1 of 3 mutants killed, 1 harmless, 1 unexplained)", scores.summary());
    }

    @Test
    void shouldExplainOnlyOneSurvivorWithEachEntry() {
        // Given
        Scores scores = new Scores("log", List.of("Log | negated conditional | if (a) {"));

        // When
        scores.add(new Scores.Survivor("Log", 1, "negated conditional", "if (a) {", true));
        scores.add(new Scores.Survivor("Log", 2, "negated conditional", "if (a) {", true));

        // Then
        assertEquals(2, scores.unexplained().size());
    }
}
