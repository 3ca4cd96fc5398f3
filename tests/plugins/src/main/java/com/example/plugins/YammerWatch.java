package com.example.plugins;

import com.yammer.metrics.core.Gauge;
import com.yammer.metrics.core.Histogram;
import com.yammer.metrics.core.Meter;
import com.yammer.metrics.core.Metric;
import com.yammer.metrics.core.MetricName;
import com.yammer.metrics.core.MetricsRegistryListener;
import com.yammer.metrics.core.Timer;
import java.util.Set;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;

/** Prints some metrics of Yammer's registry. */
final class YammerWatch implements MetricsRegistryListener {
    private final Watch watch;
    private final Set<String> names;

    private YammerWatch(Watch watch, Set<String> names) {
        this.watch = watch;
        this.names = names;
    }

    static void start(Watch watch, String... names) {
        KafkaYammerMetrics.defaultRegistry().addListener(new YammerWatch(watch, Set.of(names)));
    }

    @Override
    public void onMetricAdded(MetricName name, Metric metric) {
        if (names.contains(name.getName())) {
            watch.add(text(name), () -> value(metric));
        }
    }

    @Override
    public void onMetricRemoved(MetricName name) {
        if (names.contains(name.getName())) {
            watch.remove(text(name));
        }
    }

    private static String text(MetricName name) {
        return String.join(" ", name.getGroup(), name.getType(), name.getName(), name.getScope());
    }

    private static String value(Metric metric) {
        if (metric instanceof Meter meter) {
            return "Meter " + meter.count() + " " + meter.eventType() + ", has a rate: " + (meter.oneMinuteRate() > 0);
        }
        if (metric instanceof Histogram histogram) {
            boolean isInRange = histogram.min() <= histogram.getSnapshot().getMedian()
                    && histogram.getSnapshot().get999thPercentile() <= histogram.max()
                    && histogram.max() <= histogram.sum();
            return "Histogram " + histogram.count() + ", is in range: " + isInRange;
        }
        if (metric instanceof Timer timer) {
            return "Timer " + timer.durationUnit() + ", has times: " + (timer.count() > 0 && timer.max() > 0);
        }
        Object value = ((Gauge<?>) metric).value();
        return value.getClass().getSimpleName() + " " + value;
    }
}
