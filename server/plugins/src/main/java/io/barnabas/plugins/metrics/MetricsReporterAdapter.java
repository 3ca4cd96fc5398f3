package io.barnabas.plugins.metrics;

import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.Metric;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Readings;
import io.barnabas.plugins.LoadedPlugin;
import io.barnabas.plugins.PluginConfigs;
import io.barnabas.plugins.PluginLoader;
import io.barnabas.server.config.PluginSetting;
import io.barnabas.server.metrics.ReporterAdapter;
import io.barnabas.server.plugin.PluginHost;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.KafkaMetricsContext;
import org.apache.kafka.common.metrics.Measurable;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.MetricValueProvider;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.apache.kafka.common.utils.Time;

/** Runs one class of {@code metric.reporters}. Each attribute of {@link Readings} is one of its metrics. */
final class MetricsReporterAdapter implements ReporterAdapter.Reporter {
    private static final String SETTING = PluginSetting.Kind.METRICS_REPORTER.key();
    /** The prefix of the settings that are labels of the context (KIP-606). */
    private static final String LABEL_PREFIX = "metrics.context.";

    private final PluginHost host;
    private final String className;
    private final MetricConfig metricConfig = new MetricConfig();
    /** The metrics in Apache's form, by name and attribute. */
    private final Map<MetricName, Map<String, KafkaMetric>> known = new HashMap<>();

    private LoadedPlugin<MetricsReporter> plugin;
    private Notifier notifier;
    /** The reporter to notify; null before the start and after the end. */
    private volatile MetricsReporter open;

    private final Runnable mute = () -> open = null;

    MetricsReporterAdapter(PluginHost host, String className) {
        PluginLoader.constructor(SETTING, className, MetricsReporter.class);
        this.host = host;
        this.className = className;
    }

    @Override
    public void start() {
        List<KafkaMetric> initial = new ArrayList<>();
        known.values().forEach(attributes -> initial.addAll(attributes.values()));
        notifier = new Notifier(host.plugin(className));
        plugin = PluginLoader.load(host, SETTING, className, MetricsReporter.class, reporter -> {
            reporter.configure(PluginConfigs.originals(host));
            reporter.contextChange(new KafkaMetricsContext("kafka.server", labels()));
            reporter.init(initial);
            if (reporter instanceof ClusterResourceListener listener) {
                listener.onUpdate(new ClusterResource(host.clusterId()));
            }
            open = reporter;
        });
        // Runs before the closer of the plugin. A refresh may still be running then.
        host.addCloser(mute);
    }

    private Map<String, String> labels() {
        Map<String, String> labels = new HashMap<>();
        labels.put("kafka.cluster.id", host.clusterId());
        labels.put("kafka.broker.id", Integer.toString(host.brokerId()));
        host.config().originals().forEach((name, value) -> {
            if (name.startsWith(LABEL_PREFIX)) {
                labels.put(name.substring(LABEL_PREFIX.length()), value);
            }
        });
        return labels;
    }

    @Override
    public boolean wantsPartitions() {
        return false;
    }

    @Override
    public void onAdded(MetricName name, Metric metric) {
        if (metric instanceof Readings readings) {
            Map<String, KafkaMetric> attributes = known.computeIfAbsent(name, absent -> new HashMap<>());
            readings.attributes().forEach((attribute, gauge) -> {
                KafkaMetric added = toApache(name, attribute, gauge);
                if (attributes.putIfAbsent(attribute, added) == null) {
                    notifyReporter(MetricsReporter::metricChange, added);
                }
            });
        }
    }

    @Override
    public void onRemoved(MetricName name) {
        Map<String, KafkaMetric> attributes = known.getOrDefault(name, Map.of());
        for (String attribute : List.copyOf(attributes.keySet())) {
            notifyReporter(MetricsReporter::metricRemoval, attributes.remove(attribute));
        }
        known.remove(name);
    }

    private void notifyReporter(BiConsumer<MetricsReporter, KafkaMetric> method, KafkaMetric metric) {
        MetricsReporter reporter = open;
        if (reporter != null) {
            notifier.submit(metric.metricName(), () -> method.accept(reporter, metric));
        }
    }

    private KafkaMetric toApache(MetricName name, String attribute, Gauge gauge) {
        MetricValueProvider<?> value = gauge.value() instanceof Double
                ? (Measurable) (config, nowMs) -> ((Number) gauge.value()).doubleValue()
                : (org.apache.kafka.common.metrics.Gauge<Object>) (config, nowMs) -> gauge.value();
        var apacheName = new org.apache.kafka.common.MetricName(attribute, name.type(), "", name.tags());
        return new KafkaMetric(new Object(), apacheName, value, metricConfig, Time.SYSTEM);
    }

    @Override
    public void close() {
        host.removeCloser(mute);
        mute.run();
        plugin.close();
    }
}
