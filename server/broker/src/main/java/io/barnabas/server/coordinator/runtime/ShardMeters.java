package io.barnabas.server.coordinator.runtime;

import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.Histogram;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.Readings;
import io.barnabas.coordinator.common.CoordinatorRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Counts what the shards of one kind of coordinator do.
 *
 * @param loadTimesMs how long partitions took to load, milliseconds
 * @param onAppended receives all records that are appended, in an event of the partition's owner
 */
public record ShardMeters(Histogram loadTimesMs, Consumer<List<CoordinatorRecord>> onAppended) {
    /**
     * Publishes the load times.
     *
     * @param type the MBean's type, such as {@code group-coordinator-metrics}
     * @param others more attributes of the MBean
     */
    public static ShardMeters register(
            Metrics metrics, String type, Map<String, Gauge> others, Consumer<List<CoordinatorRecord>> onAppended) {
        Histogram loadTimes = metrics.attribute(new Histogram(1));
        Map<String, Gauge> attributes = new LinkedHashMap<>(others);
        attributes.put("partition-load-time-max", () -> loadTimes.distribution().quantile(1));
        attributes.put("partition-load-time-avg", () -> loadTimes.distribution().mean());
        metrics.readings(MetricName.of("kafka.server", type, ""), new Readings(attributes));
        return new ShardMeters(loadTimes, onAppended);
    }
}
