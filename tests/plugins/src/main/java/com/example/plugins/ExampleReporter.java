package com.example.plugins;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.MetricsContext;
import org.apache.kafka.common.metrics.MetricsReporter;

/** Prints each call. Its setting {@code example.reporter.interval} is dynamic, and must be a number. It fails on the metrics of the listener {@code FAILING}. */
public final class ExampleReporter implements MetricsReporter, ClusterResourceListener {
    private static final String INTERVAL = "example.reporter.interval";

    private final Watch watch = new Watch("reporter");

    @Override
    public void configure(Map<String, ?> configs) {
        watch.print("configure " + (String) configs.get("broker.id") + " " + configs.get(INTERVAL));
    }

    @Override
    public void contextChange(MetricsContext context) {
        watch.print("contextChange " + new TreeMap<>(context.contextLabels()));
    }

    @Override
    public void init(List<KafkaMetric> metrics) {
        watch.print("init");
        metrics.forEach(this::add);
    }

    @Override
    public void onUpdate(ClusterResource cluster) {
        watch.print("onUpdate " + cluster.clusterId());
    }

    @Override
    public void metricChange(KafkaMetric metric) {
        add(metric);
        if ("FAILING".equals(metric.metricName().tags().get("listener"))) {
            throw new IllegalStateException("This reporter has a bug");
        }
    }

    private void add(KafkaMetric metric) {
        if (metric.metricName().name().equals("connection-count")) {
            watch.add(name(metric), () -> (double) metric.metricValue() > 0 && metric.isMeasurable());
        } else if (metric.metricName().name().equals("connections")) {
            watch.print("added " + name(metric));
        }
    }

    @Override
    public void metricRemoval(KafkaMetric metric) {
        watch.remove(name(metric));
    }

    private static String name(KafkaMetric metric) {
        return metric.metricName().group() + " " + metric.metricName().name() + " "
                + new TreeMap<>(metric.metricName().tags());
    }

    @Override
    public Set<String> reconfigurableConfigs() {
        return Set.of(INTERVAL);
    }

    @Override
    public void validateReconfiguration(Map<String, ?> configs) {
        if (configs.get(INTERVAL) instanceof String interval && !interval.matches("\\d+")) {
            throw new ConfigException("The interval is not a number");
        }
    }

    @Override
    public void reconfigure(Map<String, ?> configs) {
        watch.print("reconfigure " + configs.get(INTERVAL));
    }

    @Override
    public void close() {
        watch.close();
        watch.print("close");
    }
}
