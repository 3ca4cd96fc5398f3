package io.barnabas.feature.balancer;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.feature.balancer.WriteRate.Sample;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.server.link.PartitionOffsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Samples the logs of all leaders, and keeps the {@link WriteRate} of each partition. */
final class WriteRates {
    private static final long MIN_SPAN_MS = 2_000;
    /** The rates are means over about this many intervals between plans. */
    private static final int INTERVALS = 5;

    private final ClusterCalls calls;
    private final Loop loop;
    private final long memoryMs;
    private Map<TopicPartition, WriteRate> rates = Map.of();
    private long begunMs;
    private long sampledMs;
    private @Nullable CompletableFuture<Map<Integer, LogDirs>> measurement;

    WriteRates(ClusterCalls calls, Loop loop, long intervalMs) {
        this.calls = calls;
        this.loop = loop;
        this.memoryMs = INTERVALS * Math.max(MIN_SPAN_MS, intervalMs);
    }

    /**
     * Updates the rates, and returns the log directories that it saw last. It takes two seconds, unless there is an earlier sample of the
     * right age.
     */
    CompletableFuture<Map<Integer, LogDirs>> measure() {
        if (measurement == null || measurement.isDone()) {
            boolean recent = !rates.isEmpty() && loop.nowMs() - sampledMs < memoryMs;
            measurement = (recent ? CompletableFuture.<Void>completedFuture(null) : begin())
                    .thenCompose(nothing -> loop.delay(sampledMs + MIN_SPAN_MS - loop.nowMs()))
                    .thenCompose(nothing -> sample());
        }
        return measurement;
    }

    /** A partition's write rate in bytes per second; 0 if unknown. */
    long of(TopicPartition partition) {
        WriteRate known = rates.get(partition);
        return known == null ? 0 : (long) known.bytesPerSecond();
    }

    /** Whether no leader has returned an offset. */
    boolean isBlind() {
        return rates.isEmpty();
    }

    /** Whether it has measured for so long that a short burst, as after a failover, has little weight. */
    boolean isSettled() {
        return sampledMs - begunMs >= memoryMs;
    }

    private CompletableFuture<Void> begin() {
        rates = Map.of();
        return sample().thenRun(() -> begunMs = sampledMs);
    }

    private CompletableFuture<Map<Integer, LogDirs>> sample() {
        Map<TopicPartition, PartitionImage> all = new HashMap<>();
        calls.metadata().forEachTopic(topic -> topic.partitions()
                .forEach(each -> all.put(new TopicPartition(topic.name(), each.partitionIndex()), each)));
        return calls.offsets(all.keySet(), PartitionOffsets.EARLIEST_LOCAL)
                .thenCompose(starts -> calls.offsets(starts.keySet(), PartitionOffsets.LATEST)
                        .thenCompose(ends -> calls.allLogDirs().thenApply(logDirs -> {
                            update(all, starts, ends, logDirs);
                            return logDirs;
                        })));
    }

    /** Adds a sample to each rate. A partition whose leader has not responded keeps its rate. */
    private void update(
            Map<TopicPartition, PartitionImage> all,
            Map<TopicPartition, Long> starts,
            Map<TopicPartition, Long> ends,
            Map<Integer, LogDirs> logDirs) {
        sampledMs = loop.nowMs();
        Map<TopicPartition, WriteRate> next = new HashMap<>();
        all.forEach((name, partition) -> {
            WriteRate rate = rates.get(name);
            Long start = starts.get(name);
            Long end = ends.get(name);
            LogDirs dirs = logDirs.get(partition.leader());
            if (start != null && end != null && dirs != null && dirs.logs().containsKey(name)) {
                Sample sample = new Sample(sampledMs, partition.leader(), start, end, dirs.bytes(name));
                rate = rate == null ? new WriteRate(sample) : rate.with(sample, memoryMs);
            }
            if (rate != null) {
                next.put(name, rate);
            }
        });
        rates = next;
    }
}
