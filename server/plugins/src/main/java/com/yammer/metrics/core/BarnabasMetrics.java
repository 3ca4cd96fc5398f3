package com.yammer.metrics.core;

import com.yammer.metrics.stats.Snapshot;
import com.yammer.metrics.stats.UniformSample;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Shows our metrics as Yammer's. Reporters test for Yammer's classes, so these are subclasses that read our values. */
public final class BarnabasMetrics {
    /** The size of a histogram's sample, as in Yammer's. */
    private static final int SAMPLE_SIZE = 1_028;

    /** Drops the task with which each of Yammer's meters would update its own rates. */
    private static final ScheduledThreadPoolExecutor NO_TICKS =
            new ScheduledThreadPoolExecutor(0, new ThreadPoolExecutor.DiscardPolicy());

    static {
        NO_TICKS.shutdown();
    }

    private BarnabasMetrics() {}

    /** Adds a gauge, meter, histogram or timer unless the name is taken, and calls the registry's listeners. */
    public static void add(MetricsRegistry registry, MetricName name, io.barnabas.common.metrics.Metric metric) {
        if (metric instanceof io.barnabas.common.metrics.Gauge gauge) {
            registry.getOrAdd(name, new GaugeView(gauge));
        } else if (metric instanceof io.barnabas.common.metrics.Meter meter) {
            registry.getOrAdd(name, new MeterView(meter));
        } else if (metric instanceof io.barnabas.common.metrics.Histogram histogram) {
            registry.getOrAdd(name, new HistogramView(histogram));
        } else if (metric instanceof io.barnabas.common.metrics.Timer timer) {
            registry.getOrAdd(name, new TimerView(timer));
        }
    }

    private static final class GaugeView extends Gauge<Object> {
        private final io.barnabas.common.metrics.Gauge gauge;

        GaugeView(io.barnabas.common.metrics.Gauge gauge) {
            this.gauge = gauge;
        }

        @Override
        public Object value() {
            return gauge.value();
        }
    }

    private static final class MeterView extends Meter {
        private final io.barnabas.common.metrics.Meter meter;

        MeterView(io.barnabas.common.metrics.Meter meter) {
            super(NO_TICKS, meter.unit(), meter.rateUnit(), Clock.defaultClock());
            this.meter = meter;
        }

        @Override
        public long count() {
            return meter.count();
        }

        @Override
        public double meanRate() {
            return meter.meanRate();
        }

        @Override
        public double oneMinuteRate() {
            return meter.rate(1);
        }

        @Override
        public double fiveMinuteRate() {
            return meter.rate(5);
        }

        @Override
        public double fifteenMinuteRate() {
            return meter.rate(15);
        }
    }

    private static final class HistogramView extends Histogram {
        private final io.barnabas.common.metrics.Histogram histogram;

        HistogramView(io.barnabas.common.metrics.Histogram histogram) {
            super(new UniformSample(0));
            this.histogram = histogram;
        }

        @Override
        public long count() {
            return histogram.count();
        }

        @Override
        public double min() {
            return histogram.distribution().quantile(0);
        }

        @Override
        public double max() {
            return histogram.distribution().quantile(1);
        }

        @Override
        public double mean() {
            return histogram.distribution().mean();
        }

        @Override
        public double stdDev() {
            return histogram.distribution().standardDeviation();
        }

        @Override
        public double sum() {
            return histogram.total();
        }

        @Override
        public Snapshot getSnapshot() {
            return new Snapshot(histogram.distribution().sample(SAMPLE_SIZE));
        }
    }

    private static final class TimerView extends Timer {
        private final Meter calls;
        private final Histogram durations;

        TimerView(io.barnabas.common.metrics.Timer timer) {
            super(NO_TICKS, TimeUnit.MILLISECONDS, TimeUnit.SECONDS);
            this.calls = new MeterView(timer.calls());
            this.durations = new HistogramView(timer.durations());
        }

        @Override
        public long count() {
            return calls.count();
        }

        @Override
        public double meanRate() {
            return calls.meanRate();
        }

        @Override
        public double oneMinuteRate() {
            return calls.oneMinuteRate();
        }

        @Override
        public double fiveMinuteRate() {
            return calls.fiveMinuteRate();
        }

        @Override
        public double fifteenMinuteRate() {
            return calls.fifteenMinuteRate();
        }

        @Override
        public double min() {
            return durations.min();
        }

        @Override
        public double max() {
            return durations.max();
        }

        @Override
        public double mean() {
            return durations.mean();
        }

        @Override
        public double stdDev() {
            return durations.stdDev();
        }

        @Override
        public double sum() {
            return durations.sum();
        }

        @Override
        public Snapshot getSnapshot() {
            return durations.getSnapshot();
        }
    }
}
