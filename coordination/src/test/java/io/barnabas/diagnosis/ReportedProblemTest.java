package io.barnabas.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.DescribeProblemsResponseData;
import io.barnabas.common.message.DescribeProblemsResponseData.DescribedProblem;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ReportedProblemTest {
    @Test
    void shouldIdentifyAProblemByItsKindWhateverItsTitleIs() {
        // Given a broker that words a known problem differently, and has an unknown one with the old title
        var old = new DescribeProblemsResponseData().setProblems(List.of(ProblemKind.STRAY_LOGS.newProblem()));
        var newer = new DescribeProblemsResponseData()
                .setProblems(List.of(
                        ProblemKind.STRAY_LOGS.newProblem().setTitle("Reworded"),
                        new DescribedProblem().setKind("NEW_KIND").setTitle("Stray logs")));

        // When
        List<ReportedProblem> problems = ReportedProblem.of(new TreeMap<>(Map.of(1, old, 2, newer)));

        // Then
        assertEquals(
                List.of("Stray logs on brokers 1, 2", "Stray logs on broker 2"),
                problems.stream().map(ReportedProblem::title).toList());
        assertTrue(problems.get(0).is(ProblemKind.STRAY_LOGS));
        assertFalse(problems.get(1).is(ProblemKind.STRAY_LOGS));
    }
}
