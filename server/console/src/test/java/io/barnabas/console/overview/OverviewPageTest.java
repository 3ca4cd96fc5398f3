package io.barnabas.console.overview;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.message.DescribeBalancerResponseData.BalancerMove;
import io.barnabas.common.protocol.Errors;
import io.barnabas.console.cluster.FakeMetadata;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Problem;
import io.barnabas.diagnosis.LeaderProbe.Failure;
import java.util.List;
import java.util.Set;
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

    @Test
    void shouldReportASilentBrokerOnlyIfItIsNotReportedAsALeader() {
        var leader = new Failure(2, Errors.REQUEST_TIMED_OUT, List.of());

        List<Problem> problems = OverviewPage.silentFollowers(
                new FakeMetadata(1, 1, 2, 3).image(), Set.of(1), List.of(leader), new Commands("b:9092", false));

        assertEquals(
                List.of("Broker 3 does not answer this broker"),
                problems.stream().map(Problem::title).toList());
    }

    @Test
    void shouldReportInternalTopicsThatLackBrokersOrReplicas() {
        FakeMetadata metadata = new FakeMetadata(1, 1, 2);
        assertEquals(List.of(), OverviewPage.internalReplicas(metadata.image(), 2));
        assertEquals(
                "Consumer groups cannot work",
                OverviewPage.internalReplicas(metadata.image(), 3).get(0).title());

        metadata.with("__consumer_offsets", 0, 1, List.of(1, 2), List.of(1, 2))
                .with("__remote_log_metadata", 0, 1, List.of(1), List.of(1));
        assertEquals(
                List.of("Add replicas with kafka-balance.sh --replication-factor 2 --topic __remote_log_metadata."
                        + " It shows the plan, and --execute starts it."),
                OverviewPage.internalReplicas(metadata.image(), 3).stream()
                        .map(Problem::explanation)
                        .toList());
    }
}
