package io.barnabas.tests.architecture;

import static io.barnabas.tests.architecture.Markdown.code;
import static io.barnabas.tests.architecture.Markdown.row;
import static io.barnabas.tests.architecture.Markdown.table;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.Histogram;
import io.barnabas.common.metrics.Info;
import io.barnabas.common.metrics.Metric;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.Readings;
import io.barnabas.common.metrics.Timer;
import io.barnabas.http.Body;
import io.barnabas.server.metrics.PartitionMetric;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Lists the metrics of a broker. The names in Prometheus are those that the code of /metrics writes. */
final class MetricsReference {
    private static final String HEAD =
            """
            # Metrics reference

            These are all metrics of a broker. [Monitoring](../operate/monitoring.md) says how to read them, and explains those that Apache Kafka
            does not have. The metrics of a feature, a topic or a client appear when it is used.

            A heading is the beginning of the MBeans' names. The first column has the rest, or an attribute of an MBean without `name=`.
            Labels are further keys of the MBean's name, and have `_` for `-` in Prometheus. A label in parentheses is on only some
            series, so a sum over all series may count twice. A summary also has the label `quantile`, and a series `_count`.
            """;
    private static final String PACKAGE = "io.barnabas.console.metrics.";
    private static final Comparator<Row> BY_NAMES =
            Comparator.comparing(Row::jmx).thenComparing(Row::prometheus);
    private static final Pattern LABEL = Pattern.compile("[{,](\\w+)=\"(?:[^\"\\\\]|\\\\.)*+\"");

    /** A family as Prometheus reads it. All is empty for a metric without a number. */
    private record Scraped(String name, String type, String help, Set<String> labels) {}

    private record Row(String jmx, String prometheus, String type) {}

    /** By MBean and by the text of the row: the labels of each series. */
    private final Map<String, Map<Row, Set<Set<String>>>> beans = new TreeMap<>();

    private MetricsReference() {}

    static String page(MetricsCluster cluster) throws Exception {
        MetricsReference reference = new MetricsReference();
        for (Map.Entry<MetricName, Metric> each : cluster.run().entrySet()) {
            reference.add(each.getKey(), each.getValue());
        }
        for (PartitionMetric metric : PartitionMetric.ALL) {
            reference.add(metric.name().with("topic", "").with("partition", ""), (Gauge) () -> 0);
        }
        return HEAD + onlyInPrometheus(cluster) + reference.tables();
    }

    private void add(MetricName name, Metric metric) throws Exception {
        if (metric instanceof Readings readings) {
            for (Map.Entry<String, Gauge> each : readings.attributes().entrySet()) {
                add(name, each.getKey(), new Readings(Map.of(each.getKey(), each.getValue())));
            }
        } else if (metric instanceof Info info) {
            for (String attribute : info.attributes().keySet()) {
                add(name, attribute, info);
            }
        } else if (metric instanceof Histogram || metric instanceof Timer) {
            // An empty one may be left out.
            Histogram used = new Histogram(1);
            used.update(1);
            add(name, "name=" + name.name(), used);
        } else {
            add(name, "name=" + name.name(), metric);
        }
    }

    private void add(MetricName name, String jmx, Metric metric) throws Exception {
        Metrics alone = new Metrics();
        alone.register(name, metric);
        Scraped scraped = scrape(Internals.call(Class.forName(PACKAGE + "RegistryFamilies"), "of", alone, true));
        Row row = scraped.name().isEmpty()
                ? new Row(code(jmx), "", "only in JMX")
                : new Row(code(jmx), code(scraped.name()), scraped.type());
        beans.computeIfAbsent(name.domain() + ":type=" + name.type(), first -> new TreeMap<>(BY_NAMES))
                .computeIfAbsent(row, first -> new HashSet<>())
                .add(name.tags().keySet());
    }

    private String tables() {
        StringBuilder text = new StringBuilder();
        beans.forEach((bean, rows) -> {
            text.append(table(bean, "JMX", "Prometheus", "type", "labels"));
            rows.forEach((row, series) -> text.append(row(row.jmx(), row.prometheus(), row.type(), labels(series))));
        });
        return text.toString();
    }

    private static String labels(Set<Set<String>> series) {
        return series.stream()
                .flatMap(Set::stream)
                .distinct()
                .sorted()
                .map(label -> series.stream().allMatch(each -> each.contains(label)) ? label : "(" + label + ")")
                .collect(Collectors.joining(", "));
    }

    /** The page has each of these families even without values, but only a value shows the labels. */
    private static String onlyInPrometheus(MetricsCluster cluster) throws Exception {
        Map<String, String> rows = new TreeMap<>();
        MetricsCluster.await("Make MetricsCluster give these families a value", () -> {
            List<Object> missing = new ArrayList<>();
            Body text = cluster.page().response(true).join().body();
            for (Iterator<?> families = (Iterator<?>) Internals.get(text, "families"); families.hasNext(); ) {
                Object family = families.next();
                if (!Internals.get(family, "help").toString().startsWith("MBean ")) {
                    Scraped one = scrape(List.of(family));
                    rows.put(one.name(), row(code(one.name()), one.type(), labels(Set.of(one.labels())), one.help()));
                    if (one.name().isEmpty()) {
                        missing.add(Internals.get(family, "name"));
                    }
                }
            }
            return missing;
        });
        rows.remove("");
        return table("Only in Prometheus", "name", "type", "labels", "meaning") + String.join("", rows.values());
    }

    /** Writes at most one family as /metrics does, and reads the text. */
    private static Scraped scrape(Object families) throws ReflectiveOperationException, IOException {
        Body body = (Body) Internals.create(PACKAGE + "MetricsText", List.copyOf((Collection<?>) families));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        body.writePart(out);
        List<String> lines = out.toString(UTF_8).lines().toList();
        if (lines.isEmpty()) {
            return new Scraped("", "", "", Set.of());
        }
        String[] help = lines.get(0).split(" ", 4);
        Set<String> labels = new TreeSet<>();
        LABEL.matcher(lines.get(2)).results().forEach(label -> labels.add(label.group(1)));
        return new Scraped(help[2], lines.get(1).split(" ", 4)[3], help[3], labels);
    }
}
