package io.barnabas.sql;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.IdentityHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import org.apache.flink.metrics.Counter;
import org.apache.flink.metrics.Metric;
import org.apache.flink.metrics.MetricConfig;
import org.apache.flink.metrics.MetricGroup;
import org.apache.flink.metrics.reporter.MetricReporter;
import org.apache.flink.metrics.reporter.MetricReporterFactory;
import org.apache.flink.metrics.reporter.Scheduled;

/** Reports the events that Flink's operators in this process have dropped as late. Flink calls it every 10 seconds. */
public final class LateEvents implements MetricReporterFactory, MetricReporter, Scheduled {
    /** Each counter with its value at the last report. */
    @GuardedBy("LateEvents.class")
    private static final IdentityHashMap<Counter, Long> REPORTED = new IdentityHashMap<>();

    /** Prints the number since the last call, unless it is zero. */
    static synchronized void print() {
        long late = 0;
        for (Map.Entry<Counter, Long> counter : REPORTED.entrySet()) {
            long count = counter.getKey().getCount();
            late += count - counter.setValue(count);
        }
        if (late > 0) {
            System.err.println("Late events that are missing in the results: " + late
                    + ". A larger --max-delay waits longer for them.");
        }
    }

    @Override
    public void notifyOfAddedMetric(Metric metric, String name, MetricGroup group) {
        // A join of windows has one counter for each side.
        if (metric instanceof Counter counter && name.toLowerCase(Locale.ROOT).endsWith("numlaterecordsdropped")) {
            synchronized (LateEvents.class) {
                REPORTED.put(counter, 0L);
            }
        }
    }

    @Override
    public void notifyOfRemovedMetric(Metric metric, String name, MetricGroup group) {
        synchronized (LateEvents.class) {
            if (metric instanceof Counter counter && REPORTED.containsKey(counter)) {
                print();
                REPORTED.remove(counter);
            }
        }
    }

    @Override
    public void report() {
        print();
    }

    @Override
    public MetricReporter createMetricReporter(Properties properties) {
        return new LateEvents();
    }

    @Override
    public void open(MetricConfig config) {
        // There are no settings.
    }

    @Override
    public void close() {
        // There are no resources.
    }
}
