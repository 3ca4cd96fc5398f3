package io.barnabas.console.overview;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.message.DescribeBalancerResponseData.BalancerMove;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;

class OverviewPageTest {
    @Test
    void shouldReportMovesWithoutProgressForAMinute() {
        // Given
        Commands commands = new Commands("b:9092", false);
        BalancerMove slow = new BalancerMove().setStalledMs(59_000);
        BalancerMove stalled = new BalancerMove().setStalledMs(60_000);

        // When
        List<Problem> problems = OverviewPage.stalledMoves(List.of(slow, stalled), commands);

        // Then
        assertEquals("No progress in 1 move of the balancer", problems.get(0).title());
        assertEquals(List.of(), OverviewPage.stalledMoves(List.of(slow), commands));
    }
}
