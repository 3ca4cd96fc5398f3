package io.barnabas.feature.balancer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerHandover;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerMove;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.Metrics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class BalancerMetricsTest {
    private final Metrics metrics = new Metrics();
    private final AtomicReference<DescribeBalancerResponseData> status = new AtomicReference<>();
    private final BalancerMetrics balancer = new BalancerMetrics(metrics, status::get);

    private Map<String, Long> valuesAboveZero() {
        Map<String, Long> values = new HashMap<>();
        metrics.forEach((name, metric) -> values.put(
                name.name() + (name.tags().isEmpty() ? "" : name.tags()),
                metric instanceof Meter meter ? meter.count() : (Long) ((Gauge) metric).value()));
        values.values().removeIf(value -> value == 0);
        return values;
    }

    @Test
    void shouldShowTheLatestStatus() {
        // When
        status.set(new DescribeBalancerResponseData()
                .setMode("on")
                .setPaused(true)
                .setDrained(List.of(4, 5, 6))
                .setRunning(List.of(new BalancerMove().setStalledMs(30), new BalancerMove().setStalledMs(9_000)))
                .setDemoted(List.of(1))
                .setHandovers(List.of(new BalancerHandover().setBlocked(5)))
                .setRemainingMoves(7)
                .setRemainingBytes(800));

        // Then
        assertEquals(
                Map.of(
                        "Active", 1L,
                        "Mode{mode=on}", 1L,
                        "Paused", 1L,
                        "DrainedBrokers", 3L,
                        "DemotedBrokers", 1L,
                        "BlockedHandovers", 5L,
                        "RunningMoves", 2L,
                        "MaxStalledMs", 9_000L,
                        "RemainingMoves", 7L,
                        "RemainingBytes", 800L),
                valuesAboveZero());
    }

    @Test
    void shouldKeepOnlyTheCountersWhenAnotherBrokerTakesOver() {
        // Given
        status.set(new DescribeBalancerResponseData().setMode("suggest"));
        assertEquals(Map.of("Active", 1L, "Mode{mode=suggest}", 1L), valuesAboveZero());
        balancer.onMoveEnded(100, true);
        balancer.onMoveEnded(20, true);
        balancer.onMoveEnded(3, false);

        // When
        status.set(null);

        // Then
        assertEquals(
                Map.of("CompletedMovesPerSec", 2L, "CancelledMovesPerSec", 1L, "CopiedBytesPerSec", 123L),
                valuesAboveZero());
    }
}
