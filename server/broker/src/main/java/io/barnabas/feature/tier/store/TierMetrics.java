package io.barnabas.feature.tier.store;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** The metrics of tiered storage in Apache Kafka's {@code BrokerTopicMetrics}, in total and for each topic. Thread-safe. */
public final class TierMetrics {
    /**
     * The gauges of a partition that this broker leads.
     *
     * @param metadataCount its segments whose deletion has not finished
     * @param sizeComputationMs the time that it took to add them up
     */
    public record Levels(
            long copyLagBytes,
            long copyLagSegments,
            long deleteLagBytes,
            long deleteLagSegments,
            long sizeBytes,
            long metadataCount,
            long sizeComputationMs) {}

    private enum Rate {
        COPY_BYTES("RemoteCopyBytesPerSec", "bytes"),
        COPY_REQUESTS("RemoteCopyRequestsPerSec", "requests"),
        COPY_ERRORS("RemoteCopyErrorsPerSec", "requests"),
        FETCH_BYTES("RemoteFetchBytesPerSec", "bytes"),
        FETCH_REQUESTS("RemoteFetchRequestsPerSec", "requests"),
        FETCH_ERRORS("RemoteFetchErrorsPerSec", "requests"),
        DELETE_REQUESTS("RemoteDeleteRequestsPerSec", "requests"),
        DELETE_ERRORS("RemoteDeleteErrorsPerSec", "requests"),
        AUX_STATE_REQUESTS("BuildRemoteLogAuxStateRequestsPerSec", "requests"),
        AUX_STATE_ERRORS("BuildRemoteLogAuxStateErrorsPerSec", "requests");

        private final String metric;
        private final String unit;

        Rate(String metric, String unit) {
            this.metric = metric;
            this.unit = unit;
        }
    }

    private static final Map<String, ToLongFunction<Levels>> GAUGES = Map.of(
            "RemoteCopyLagBytes", Levels::copyLagBytes,
            "RemoteCopyLagSegments", Levels::copyLagSegments,
            "RemoteDeleteLagBytes", Levels::deleteLagBytes,
            "RemoteDeleteLagSegments", Levels::deleteLagSegments,
            "RemoteLogSizeBytes", Levels::sizeBytes,
            "RemoteLogMetadataCount", Levels::metadataCount,
            "RemoteLogSizeComputationTime", Levels::sizeComputationMs);

    private final Metrics metrics;
    private final Map<Rate, Meter> totals = new EnumMap<>(Rate.class);
    private final Map<String, Topic> topics = new ConcurrentHashMap<>();

    public TierMetrics(Metrics metrics) {
        this.metrics = metrics;
        for (Rate rate : Rate.values()) {
            totals.put(rate, metrics.meter(name(rate.metric), rate.unit));
        }
        GAUGES.forEach((gauge, level) -> metrics.gauge(name(gauge), () -> topics.values().stream()
                .mapToLong(topic -> topic.sum(level))
                .sum()));
    }

    /** Counts a read of remote records. */
    public void onFetch(String topic, long bytes) {
        mark(topic, Rate.FETCH_REQUESTS, 1);
        mark(topic, Rate.FETCH_BYTES, bytes);
    }

    public void onFetchError(String topic) {
        mark(topic, Rate.FETCH_ERRORS, 1);
    }

    /** Counts an attempt of a follower to start from the tier. */
    public void onBuildAuxState(String topic) {
        mark(topic, Rate.AUX_STATE_REQUESTS, 1);
    }

    public void onBuildAuxStateError(String topic) {
        mark(topic, Rate.AUX_STATE_ERRORS, 1);
    }

    /** Counts an attempt to copy a segment. */
    public void onCopy(String topic) {
        mark(topic, Rate.COPY_REQUESTS, 1);
    }

    public void onCopied(String topic, long bytes) {
        mark(topic, Rate.COPY_BYTES, bytes);
    }

    public void onCopyError(String topic) {
        mark(topic, Rate.COPY_ERRORS, 1);
    }

    /** Counts an attempt to delete a segment. */
    public void onDelete(String topic) {
        mark(topic, Rate.DELETE_REQUESTS, 1);
    }

    public void onDeleteError(String topic) {
        mark(topic, Rate.DELETE_ERRORS, 1);
    }

    public void setLevels(TopicPartition partition, Levels levels) {
        topic(partition.topic()).levels.put(partition.partition(), levels);
    }

    /** Removes a partition that this broker no longer leads from the gauges. */
    public void clearLevels(TopicPartition partition) {
        Topic topic = topics.get(partition.topic());
        if (topic != null) {
            topic.levels.remove(partition.partition());
        }
    }

    /** Removes the metrics of topics. A later event creates them again. */
    public void removeTopics(Predicate<String> gone) {
        for (String name : topics.keySet()) {
            if (gone.test(name)) {
                // Inside the map's lock, so that it does not remove the metrics that another thread has just created.
                topics.computeIfPresent(name, (same, topic) -> {
                    topic.unregister();
                    return null;
                });
            }
        }
    }

    private void mark(String topic, Rate rate, long events) {
        requireNonNull(totals.get(rate)).mark(events);
        requireNonNull(topic(topic).meters.get(rate)).mark(events);
    }

    private Topic topic(String name) {
        Topic topic = topics.get(name);
        return topic != null ? topic : topics.computeIfAbsent(name, Topic::new);
    }

    private static MetricName name(String metric) {
        return MetricName.of("kafka.server", "BrokerTopicMetrics", metric);
    }

    private final class Topic {
        private final String topic;
        private final Map<Rate, Meter> meters = new EnumMap<>(Rate.class);
        private final Map<Integer, Levels> levels = new ConcurrentHashMap<>();

        Topic(String topic) {
            this.topic = topic;
            for (Rate rate : Rate.values()) {
                meters.put(rate, metrics.meter(tagged(rate.metric), rate.unit));
            }
            GAUGES.forEach((gauge, level) -> metrics.gauge(tagged(gauge), () -> sum(level)));
        }

        long sum(ToLongFunction<Levels> level) {
            return levels.values().stream().mapToLong(level).sum();
        }

        void unregister() {
            meters.keySet().forEach(rate -> metrics.remove(tagged(rate.metric)));
            GAUGES.keySet().forEach(gauge -> metrics.remove(tagged(gauge)));
        }

        private MetricName tagged(String metric) {
            return name(metric).with("topic", topic);
        }
    }
}
