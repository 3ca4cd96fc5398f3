package io.barnabas.console.metrics;

import io.barnabas.common.metrics.Distribution;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.Histogram;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.Metric;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.NamedGauge;
import io.barnabas.common.metrics.Readings;
import io.barnabas.common.metrics.Timer;
import io.barnabas.console.metrics.MetricFamily.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** The metric families for the metrics that the broker's components have registered. */
final class RegistryFamilies {
    /** The quantiles of Apache Kafka's MBeans, as the JMX exporter writes them. */
    private static final List<String> QUANTILES = List.of("0.50", "0.75", "0.95", "0.98", "0.99", "0.999");

    private final Map<String, MetricFamily<Series>> byName = new TreeMap<>();

    /** A metric with its labels. */
    private record Series(Map<String, String> labels, Metric metric) {}

    private RegistryFamilies() {}

    /**
     * All metrics by name. Distributions with tags that have had no value yet are left out, because there are hundreds.
     *
     * @param allPartitions whether to show gauges of partitions if there are more than
     *     {@value PartitionFamilies#MAX_PARTITIONS}
     */
    static Collection<MetricFamily<Series>> of(Metrics metrics, boolean allPartitions) {
        RegistryFamilies families = new RegistryFamilies();
        Map<MetricName, Metric> ofShares = new HashMap<>();
        metrics.forEach((name, metric) -> {
            if (name.type().equals("SharePartitionMetrics")) {
                ofShares.put(name, metric);
            } else {
                families.add(name, metric);
            }
        });
        // Clients choose how many groups there are.
        boolean fit = ofShares.size() <= PartitionFamilies.MAX_PARTITIONS;
        ofShares.entrySet().stream()
                .filter(each -> allPartitions || fit || hasWaitingDeadLetters(each.getKey(), each.getValue()))
                .limit(allPartitions ? Long.MAX_VALUE : PartitionFamilies.MAX_PARTITIONS)
                .forEach(each -> families.add(each.getKey(), each.getValue()));
        List<NamedGauge> ofPartitions = new ArrayList<>();
        metrics.forEachOfSources(ofPartitions::add);
        if (allPartitions || ofPartitions.size() <= PartitionFamilies.MAX_PARTITIONS) {
            ofPartitions.forEach(gauge -> families.add(gauge.name(), gauge));
        }
        return families.byName.values();
    }

    private static boolean hasWaitingDeadLetters(MetricName name, Metric metric) {
        return name.name().equals("ArchivingMessageCount") && ((Number) ((Gauge) metric).value()).longValue() > 0;
    }

    private void add(MetricName name, Metric metric) {
        if (metric instanceof Gauge) {
            add(FamilyNames.ofGauge(name), Type.GAUGE, name, metric, RegistryFamilies::writeGauge);
        } else if (metric instanceof Meter && name.name().contains("Percent")) {
            add(FamilyNames.ofGauge(name), Type.GAUGE, name, metric, RegistryFamilies::writeRate);
        } else if (metric instanceof Meter) {
            add(FamilyNames.ofCounter(name), Type.COUNTER, name, metric, RegistryFamilies::writeCount);
        } else if (metric instanceof Readings readings) {
            readings.attributes()
                    .forEach((attribute, gauge) -> add(
                            FamilyNames.ofAttribute(name, attribute),
                            Type.GAUGE,
                            name,
                            gauge,
                            RegistryFamilies::writeGauge));
        } else if (metric instanceof Timer timer) {
            addDistribution(name, timer.durations());
        } else if (metric instanceof Histogram histogram) {
            addDistribution(name, histogram);
        }
    }

    private void addDistribution(MetricName name, Histogram histogram) {
        if (name.tags().isEmpty() || histogram.count() > 0) {
            add(FamilyNames.ofGauge(name), Type.SUMMARY, name, histogram, RegistryFamilies::writeDistribution);
        }
    }

    private void add(
            String family, Type type, MetricName name, Metric metric, BiConsumer<Series, SampleBuffer> writer) {
        byName.computeIfAbsent(
                        family, missing -> new MetricFamily<>(family, type, help(name), new ArrayList<>(), writer))
                .items()
                .add(new Series(name.tags(), metric));
    }

    private static String help(MetricName name) {
        return "MBean " + name.domain() + ":type=" + name.type()
                + (name.name().isEmpty() ? "" : ",name=" + name.name());
    }

    /** Skips gauges whose value is a string. */
    private static void writeGauge(Series series, SampleBuffer out) {
        Object value = ((Gauge) series.metric()).value();
        if (value instanceof Number number) {
            out.sample().labels(series.labels()).value(number.doubleValue());
        } else if (value instanceof Boolean condition) {
            out.sample().labels(series.labels()).value(condition ? 1 : 0);
        }
    }

    private static void writeCount(Series series, SampleBuffer out) {
        out.sample().labels(series.labels()).value(((Meter) series.metric()).count());
    }

    private static void writeRate(Series series, SampleBuffer out) {
        out.sample().labels(series.labels()).value(((Meter) series.metric()).rate(1));
    }

    private static void writeDistribution(Series series, SampleBuffer out) {
        Histogram histogram = (Histogram) series.metric();
        Distribution distribution = histogram.distribution();
        for (String quantile : QUANTILES) {
            out.sample()
                    .labels(series.labels())
                    .label("quantile", quantile)
                    .value(distribution.quantile(Double.parseDouble(quantile)));
        }
        out.sample("_count").labels(series.labels()).value(histogram.count());
    }
}
