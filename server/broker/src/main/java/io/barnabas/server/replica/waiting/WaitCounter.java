package io.barnabas.server.replica.waiting;

import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.server.metrics.PurgatoryMetrics;
import java.util.concurrent.atomic.LongAdder;

/** Counts the requests of one kind that wait for partitions, and those whose time was up. */
public final class WaitCounter {
    private final LongAdder waiting = new LongAdder();
    private final Meter expired;

    /** @param expired what counts the time-outs */
    private WaitCounter(Meter expired) {
        this.expired = expired;
    }

    /** The counters of all kinds. */
    public record All(
            WaitCounter produce, WaitCounter consumerFetch, WaitCounter followerFetch, WaitCounter deleteRecords) {
        public static All register(Metrics metrics) {
            MetricName fetches = expires("DelayedFetchMetrics");
            All all = new All(
                    create(metrics, expires("DelayedProduceMetrics")),
                    create(metrics, fetches.with("fetcherType", "consumer")),
                    create(metrics, fetches.with("fetcherType", "follower")),
                    create(metrics, expires("DelayedDeleteRecordsMetrics")));
            PurgatoryMetrics.register(metrics, "Produce", all.produce::waiting);
            PurgatoryMetrics.register(
                    metrics, "Fetch", () -> all.consumerFetch.waiting() + all.followerFetch.waiting());
            PurgatoryMetrics.register(metrics, "DeleteRecords", all.deleteRecords::waiting);
            return all;
        }

        private static MetricName expires(String type) {
            return MetricName.of("kafka.server", type, "ExpiresPerSec");
        }

        private static WaitCounter create(Metrics metrics, MetricName expires) {
            return new WaitCounter(metrics.meter(expires, "requests"));
        }
    }

    void onBegin() {
        waiting.increment();
    }

    void onEnd() {
        waiting.decrement();
    }

    void onExpired() {
        expired.mark();
    }

    int waiting() {
        return waiting.intValue();
    }
}
