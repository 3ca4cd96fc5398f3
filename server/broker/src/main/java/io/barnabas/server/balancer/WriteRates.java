package io.barnabas.server.balancer;

import io.barnabas.common.TopicPartition;
import io.barnabas.server.link.PartitionOffsets;
import io.barnabas.server.loop.Loop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Measures how fast partitions are written: the growth of the end offset, times the bytes per offset. The growth of the size would
 * mislead, because retention shrinks it.
 */
final class WriteRates {
    private static final long MIN_SPAN_MS = 2_000;
    /** The rates are means over about this time, once it has measured for that long. */
    private static final long MEMORY_MS = 300_000;

    private final ClusterCalls calls;
    private final Loop loop;
    private Map<TopicPartition, Long> ends = Map.of();
    private long sampledMs;
    private long observedMs;
    /** Only partitions that are written. */
    private Map<TopicPartition, Growth> growth = Map.of();

    private @Nullable CompletableFuture<Void> measurement;

    /** @param offsets how many the log has */
    private record Growth(double offsetsPerSecond, long offsets) {}

    WriteRates(ClusterCalls calls, Loop loop) {
        this.calls = calls;
        this.loop = loop;
    }

    /** Takes two seconds, unless there is an earlier sample of the right age. */
    CompletableFuture<Void> measure() {
        if (measurement == null || measurement.isDone()) {
            boolean recent = !ends.isEmpty() && loop.nowMs() - sampledMs < MEMORY_MS;
            measurement = (recent ? CompletableFuture.<Void>completedFuture(null) : begin())
                    .thenCompose(nothing -> loop.pause(sampledMs + MIN_SPAN_MS - loop.nowMs()))
                    .thenCompose(nothing -> endOffsets())
                    .thenCompose(this::update);
        }
        return measurement;
    }

    /** Bytes per second; 0 if unknown. */
    long of(TopicPartition partition, long logBytes) {
        Growth known = growth.get(partition);
        return known == null ? 0 : (long) (known.offsetsPerSecond() * logBytes / known.offsets());
    }

    /** Whether no leader has told an offset. */
    boolean isBlind() {
        return ends.isEmpty();
    }

    private CompletableFuture<Void> begin() {
        return endOffsets().thenAccept(first -> {
            ends = first;
            sampledMs = loop.nowMs();
            observedMs = 0;
        });
    }

    private CompletableFuture<Map<TopicPartition, Long>> endOffsets() {
        List<TopicPartition> all = new ArrayList<>();
        calls.metadata().forEachTopic(topic -> topic.partitions()
                .forEach(partition -> all.add(new TopicPartition(topic.name(), partition.partitionIndex()))));
        return calls.offsets(all, PartitionOffsets.LATEST);
    }

    private CompletableFuture<Void> update(Map<TopicPartition, Long> newEnds) {
        long spanMs = Math.max(1, loop.nowMs() - sampledMs);
        double weight = (double) spanMs / (spanMs + observedMs);
        Map<TopicPartition, Double> rates = new HashMap<>();
        newEnds.forEach((partition, end) -> {
            Growth known = growth.get(partition);
            double before = known == null ? 0 : known.offsetsPerSecond();
            double recent = Math.max(0, end - ends.getOrDefault(partition, end)) * 1000.0 / spanMs;
            double rate = weight * recent + (1 - weight) * before;
            if (rate * MEMORY_MS >= 1000) {
                rates.put(partition, rate);
            }
        });
        ends = newEnds;
        sampledMs += spanMs;
        observedMs = Math.min(MEMORY_MS, observedMs + spanMs);
        return calls.offsets(rates.keySet(), PartitionOffsets.EARLIEST).thenAccept(starts -> {
            Map<TopicPartition, Growth> measured = new HashMap<>();
            starts.forEach((partition, start) -> measured.put(
                    partition,
                    new Growth(
                            rates.getOrDefault(partition, 0.0),
                            Math.max(1, newEnds.getOrDefault(partition, start) - start))));
            growth = measured;
        });
    }
}
