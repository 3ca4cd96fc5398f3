package com.example.plugins;

import com.yammer.metrics.core.Metric;
import com.yammer.metrics.core.MetricName;
import com.yammer.metrics.core.MetricsRegistryListener;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;

/** Never returns from a notification or from closing, and ignores interrupts. It can also fail at its start. */
public final class HangingReporter implements MetricsReporter, MetricsRegistryListener {
    private volatile boolean isHanging;

    @Override
    public void configure(Map<String, ?> configs) {
        if (configs.containsKey("example.reporter.fail")) {
            throw new IllegalStateException("No collector is configured");
        }
    }

    @Override
    public void init(List<KafkaMetric> metrics) {
        KafkaYammerMetrics.defaultRegistry().addListener(this);
    }

    @Override
    public void onMetricAdded(MetricName name, Metric metric) {
        if (name.getMBeanName().contains("topic=")) {
            hang();
        }
    }

    @Override
    public void onMetricRemoved(MetricName name) {}

    @Override
    public void metricChange(KafkaMetric metric) {
        hang();
    }

    @Override
    public void metricRemoval(KafkaMetric metric) {
        hang();
    }

    /** As if its methods were synchronized. */
    @Override
    public Set<String> reconfigurableConfigs() {
        if (isHanging) {
            hang();
        }
        return Set.of();
    }

    @Override
    public void close() {
        hang();
    }

    private void hang() {
        isHanging = true;
        new Semaphore(0).acquireUninterruptibly();
    }
}
