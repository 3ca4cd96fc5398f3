package io.barnabas.coordination.zookeeper;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.metrics.Distribution;
import io.barnabas.common.metrics.Histogram;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordination.zookeeper.MetricsEndpoint.Metric;
import io.barnabas.coordination.zookeeper.MetricsEndpoint.Sample;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.apache.zookeeper.metrics.Counter;
import org.apache.zookeeper.metrics.CounterSet;
import org.apache.zookeeper.metrics.Gauge;
import org.apache.zookeeper.metrics.GaugeSet;
import org.apache.zookeeper.metrics.MetricsContext;
import org.apache.zookeeper.metrics.Summary;
import org.apache.zookeeper.metrics.SummarySet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The values that a ZooKeeper server reports, with the names and labels of ZooKeeper's Prometheus provider. */
final class RecordedMetrics implements MetricsContext {
    /** The most keys of one metric. Clients choose some keys, such as the names of top-level znodes. Further ones are not recorded. */
    static final int MAX_KEYS = 200;

    private static final Logger LOG = LoggerFactory.getLogger(RecordedMetrics.class);
    private static final int MAX_KEY_CHARS = 255;
    private static final String NO_KEY = "";

    private final Metrics histograms = new Metrics();
    private final Map<String, Recorder> recorders = new ConcurrentHashMap<>();
    private final Map<String, GaugeSet> gauges = new ConcurrentHashMap<>();

    /**
     * The values of a metric under one key.
     *
     * @param histogram null for a counter
     */
    private record Series(LongAdder sum, @Nullable Histogram histogram) {}

    /** A counter or a summary, with or without keys. */
    private final class Recorder implements Counter, CounterSet, Summary, SummarySet {
        private final Map<String, Series> series = new ConcurrentHashMap<>();
        /** The quantiles of a summary; empty for a counter. */
        private final List<Double> quantiles;

        Recorder(List<Double> quantiles) {
            this.quantiles = quantiles;
        }

        /** Creates the only series of a metric without keys, so that it is shown before its first value. */
        Recorder withoutKeys() {
            series.computeIfAbsent(NO_KEY, this::newSeries);
            return this;
        }

        private @Nullable Series newSeries(String key) {
            if (series.size() >= MAX_KEYS || key.length() > MAX_KEY_CHARS) {
                return null;
            }
            return new Series(new LongAdder(), quantiles.isEmpty() ? null : histograms.attribute(new Histogram(1)));
        }

        @Override
        public void add(long value) {
            add(NO_KEY, value);
        }

        @Override
        public void add(String key, long value) {
            Series found = series.computeIfAbsent(key, this::newSeries);
            if (found != null) {
                found.sum().add(value);
                if (found.histogram() != null) {
                    found.histogram().update(value);
                }
            }
        }

        @Override
        public long get() {
            return requireNonNull(series.get(NO_KEY)).sum().sum();
        }

        Metric read(String name) {
            List<Sample> samples = new ArrayList<>();
            series.forEach((key, each) -> {
                if (each.histogram() == null) {
                    samples.add(new Sample("", labels(key), each.sum().doubleValue()));
                    return;
                }
                Distribution recent = each.histogram().distribution();
                for (double quantile : quantiles) {
                    Map<String, String> labels = new LinkedHashMap<>(labels(key));
                    labels.put("quantile", Double.toString(quantile));
                    samples.add(new Sample("", labels, recent.quantile(quantile)));
                }
                samples.add(new Sample(
                        "_count", labels(key), (double) each.histogram().count()));
                samples.add(new Sample("_sum", labels(key), each.sum().doubleValue()));
            });
            return new Metric(name, quantiles.isEmpty() ? "counter" : "summary", samples);
        }
    }

    private static Map<String, String> labels(String key) {
        return key.equals(NO_KEY) ? Map.of() : Map.of("key", key);
    }

    /** All metrics, sorted by name. It may block, because gauges take locks of the server. */
    List<Metric> read() {
        List<Metric> metrics = new ArrayList<>();
        recorders.forEach((name, recorder) -> metrics.add(recorder.read(name)));
        gauges.forEach((name, gauge) -> {
            try {
                List<Sample> samples = gauge.values().entrySet().stream()
                        .filter(each -> each.getValue() != null)
                        .limit(MAX_KEYS)
                        .map(each -> new Sample(
                                "", labels(each.getKey()), each.getValue().doubleValue()))
                        .toList();
                metrics.add(new Metric(name, "gauge", samples));
            } catch (RuntimeException e) {
                LOG.debug("Leaving out the gauge {}, which cannot be read", name, e);
            }
        });
        metrics.sort(Comparator.comparing(Metric::name));
        return metrics;
    }

    /** Lets the quantiles forget old values. See {@link Metrics#tick}. */
    void tick() {
        histograms.tick();
    }

    private Recorder recorder(String name, List<Double> quantiles) {
        return recorders.computeIfAbsent(name, same -> new Recorder(quantiles));
    }

    private static List<Double> quantiles(DetailLevel level) {
        return level == DetailLevel.BASIC ? List.of(0.5) : List.of(0.5, 0.9, 0.99);
    }

    @Override
    public MetricsContext getContext(String name) {
        return this;
    }

    @Override
    public Counter getCounter(String name) {
        return recorder(name, List.of()).withoutKeys();
    }

    @Override
    public CounterSet getCounterSet(String name) {
        return recorder(name, List.of());
    }

    @Override
    public Summary getSummary(String name, DetailLevel level) {
        return recorder(name, quantiles(level)).withoutKeys();
    }

    @Override
    public SummarySet getSummarySet(String name, DetailLevel level) {
        return recorder(name, quantiles(level));
    }

    @Override
    public void registerGauge(String name, Gauge gauge) {
        gauges.put(name, () -> Collections.singletonMap(NO_KEY, gauge.get()));
    }

    @Override
    public void registerGaugeSet(String name, GaugeSet gauge) {
        gauges.put(name, gauge);
    }

    @Override
    public void unregisterGauge(String name) {
        gauges.remove(name);
    }

    @Override
    public void unregisterGaugeSet(String name) {
        gauges.remove(name);
    }
}
