package io.barnabas.server.problems;

import io.barnabas.common.Quantities;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.partition.Leader;
import io.barnabas.server.replica.ReplicaManager;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Finds the leaders whose high watermark stands still below their log end. It compares samples, so appends cost nothing. Thread-safe. */
final class StalledLeaders {
    /** Longer than the session of a follower whose machine has failed. */
    private static final long STALLED_MS = 30_000;

    private final ReplicaManager replicas;
    private final Time time;
    private volatile Map<TopicPartition, Sample> samples = Map.of();

    private record Sample(long highWatermark, long sinceNs) {}

    StalledLeaders(ReplicaManager replicas, Time time) {
        this.replicas = replicas;
        this.time = time;
    }

    void sample() {
        samples = uncommitted();
    }

    /** Returns a clause about each stalled partition. */
    Map<TopicPartition, String> find() {
        Map<TopicPartition, String> stalled = new LinkedHashMap<>();
        uncommitted().forEach((tp, sample) -> {
            long ms = TimeUnit.NANOSECONDS.toMillis(time.nanoseconds() - sample.sinceNs());
            if (ms >= STALLED_MS) {
                stalled.put(
                        tp,
                        "has had its high watermark at " + sample.highWatermark() + ", below its log end, for "
                                + Quantities.duration(ms));
            }
        });
        return stalled;
    }

    private Map<TopicPartition, Sample> uncommitted() {
        Map<TopicPartition, Sample> next = new LinkedHashMap<>();
        replicas.forEachPartition(partition -> {
            // Fenced leaders and too small ISRs have their own reports.
            if (partition.state() instanceof Leader
                    && !partition.isFenced()
                    && !partition.inSyncSet().isUnderMinIsr()) {
                long highWatermark = partition.log().highWatermark();
                if (highWatermark < partition.log().logEndOffset()) {
                    Sample last = samples.get(partition.topicPartition());
                    next.put(
                            partition.topicPartition(),
                            last != null && last.highWatermark() == highWatermark
                                    ? last
                                    : new Sample(highWatermark, time.nanoseconds()));
                }
            }
        });
        return next;
    }
}
