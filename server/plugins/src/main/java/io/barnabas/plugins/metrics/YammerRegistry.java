package io.barnabas.plugins.metrics;

import com.yammer.metrics.core.BarnabasMetrics;
import com.yammer.metrics.core.MetricsRegistry;
import io.barnabas.common.metrics.Metric;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.server.metrics.MetricsListener;
import io.barnabas.server.plugin.PluginHost;
import java.util.Map;
import org.apache.kafka.server.metrics.KafkaMetricsGroup;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;

/**
 * Keeps the broker's metrics in the Yammer registry of Apache Kafka. The registry calls its listeners on the thread that changes it, so
 * each change is a call into plugins.
 */
final class YammerRegistry implements MetricsListener {
    private final Notifier notifier;
    private MetricsRegistry registry;

    YammerRegistry(PluginHost host) {
        this.notifier = new Notifier(host.plugin("com.yammer.metrics.core.MetricsRegistryListener"));
    }

    /** Returns the registry. It is created lazily on the pool, because it starts JMX. */
    private MetricsRegistry registry() {
        if (registry == null) {
            // Apache's class would replace our MBeans with its own. Those of plugins have other domains.
            KafkaYammerMetrics.INSTANCE.configure(Map.of("metrics.jmx.exclude", "kafka\\..*"));
            registry = KafkaYammerMetrics.defaultRegistry();
        }
        return registry;
    }

    @Override
    public void onAdded(MetricName name, Metric metric) {
        if (isYammers(name)) {
            notifier.submit(name, () -> BarnabasMetrics.add(registry(), toYammer(name), metric));
        }
    }

    @Override
    public void onRemoved(MetricName name) {
        if (isYammers(name)) {
            notifier.submit(name, () -> registry().removeMetric(toYammer(name)));
        }
    }

    /** Whether Apache Kafka keeps this metric in Yammer's registry. The other metrics share an MBean, which has no name. */
    private static boolean isYammers(MetricName name) {
        return !name.name().isEmpty();
    }

    private static com.yammer.metrics.core.MetricName toYammer(MetricName name) {
        return KafkaMetricsGroup.explicitMetricName(name.domain(), name.type(), name.name(), name.tags());
    }
}
