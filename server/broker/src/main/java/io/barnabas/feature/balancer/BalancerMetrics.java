package io.barnabas.feature.balancer;

import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerHandover;
import io.barnabas.common.message.DescribeBalancerResponseData.BalancerMove;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The MBeans {@code kafka.server:type=Balancer}. All gauges are 0 on a broker that does not run the balancer, so that sums over
 * the brokers are right. Thread-safe.
 */
final class BalancerMetrics {
    private final Metrics metrics;
    private final Supplier<@Nullable DescribeBalancerResponseData> status;
    private final Meter completedMoves;
    private final Meter cancelledMoves;
    private final Meter copied;

    /**
     * Registers the metrics.
     *
     * @param status the latest status, or null if this broker does not run the balancer; it must not block
     */
    BalancerMetrics(Metrics metrics, Supplier<@Nullable DescribeBalancerResponseData> status) {
        this.metrics = metrics;
        this.status = status;
        completedMoves = metrics.meter(name("CompletedMovesPerSec"), "moves");
        cancelledMoves = metrics.meter(name("CancelledMovesPerSec"), "moves");
        copied = metrics.meter(name("CopiedBytesPerSec"), "bytes");
        gauge(name("Active"), now -> 1);
        for (String mode : List.of("off", "suggest", "on")) {
            gauge(name("Mode").with("mode", mode), now -> now.mode().equals(mode) ? 1 : 0);
        }
        gauge(name("Paused"), now -> now.paused() ? 1 : 0);
        gauge(name("RunningMoves"), now -> now.running().size());
        gauge(name("RemainingMoves"), DescribeBalancerResponseData::remainingMoves);
        gauge(name("RemainingBytes"), DescribeBalancerResponseData::remainingBytes);
        gauge(name("DrainedBrokers"), now -> now.drained().size());
        gauge(name("DemotedBrokers"), now -> now.demoted().size());
        gauge(name("BlockedHandovers"), now -> now.handovers().stream()
                .mapToLong(BalancerHandover::blocked)
                .sum());
        gauge(name("MaxStalledMs"), BalancerMetrics::maxStalledMs);
    }

    /**
     * Counts a move that has ended.
     *
     * @param completed false if it was cancelled or replaced
     */
    void onMoveEnded(long copiedBytes, boolean completed) {
        (completed ? completedMoves : cancelledMoves).mark();
        copied.mark(copiedBytes);
    }

    private static long maxStalledMs(DescribeBalancerResponseData now) {
        return now.running().stream().mapToLong(BalancerMove::stalledMs).max().orElse(0);
    }

    private void gauge(MetricName name, ToLongFunction<DescribeBalancerResponseData> value) {
        metrics.gauge(name, () -> {
            DescribeBalancerResponseData now = status.get();
            return now == null ? 0L : value.applyAsLong(now);
        });
    }

    private static MetricName name(String name) {
        return MetricName.of("kafka.server", "Balancer", name);
    }
}
