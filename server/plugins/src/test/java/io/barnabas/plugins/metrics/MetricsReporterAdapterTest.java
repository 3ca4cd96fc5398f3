package io.barnabas.plugins.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.Readings;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.metrics.MetricsFeeds;
import io.barnabas.server.metrics.Reporters;
import io.barnabas.server.plugin.PluginHost;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.junit.jupiter.api.Test;

class MetricsReporterAdapterTest {
    private static final List<String> CALLS = new CopyOnWriteArrayList<>();

    public static final class Recorder implements MetricsReporter {
        @Override
        public void configure(Map<String, ?> configs) {}

        @Override
        public void init(List<KafkaMetric> metrics) {
            CALLS.add("init " + metrics.stream().map(Recorder::text).toList());
        }

        @Override
        public void metricChange(KafkaMetric metric) {
            CALLS.add("change " + text(metric));
        }

        @Override
        public void metricRemoval(KafkaMetric metric) {
            CALLS.add("removal " + text(metric));
        }

        @Override
        public void close() {
            CALLS.add("close");
        }

        private static String text(KafkaMetric metric) {
            return metric.metricName().group() + "=" + metric.metricValue();
        }
    }

    private static KafkaConfig config(String reporters) {
        return KafkaConfig.of(Map.of("zookeeper.connect", "localhost:2181", "metric.reporters", reporters));
    }

    @Test
    void shouldRefuseToAddAClassThatIsMissing() {
        // Given
        KafkaConfig without = config("");
        Metrics metrics = new Metrics();
        try (PluginHost host = new PluginHost(0, "a-cluster", without, metrics, Time.SYSTEM)) {
            new Reporters(host, new MetricsFeeds(metrics, (task, delayNs) -> {}, () -> 0), () -> {}).start(without);

            // When
            host.validate(without, config(Recorder.class.getName())).join();
            Throwable refusal = assertThrows(CompletionException.class, host.validate(without, config("a.B"))::join)
                    .getCause();

            // Then
            assertInstanceOf(ConfigException.class, refusal);
            assertTrue(refusal.getMessage().contains("a.B, which was not found"), refusal::getMessage);
        }
    }

    @Test
    void shouldTellEachChangeOnceBetweenStartAndClose() {
        // Given
        MetricName early = MetricName.of("kafka.server", "early", "");
        MetricName late = MetricName.of("kafka.server", "late", "");
        Readings version = new Readings(Map.of("version", () -> "3.9"));
        try (PluginHost host = new PluginHost(0, "a-cluster", config(""), new Metrics(), Time.SYSTEM)) {
            MetricsReporterAdapter adapter = new MetricsReporterAdapter(host, Recorder.class.getName());

            // When
            host.start(() -> {
                adapter.onAdded(early, new Readings(Map.of("rate", () -> 1.5)));
                adapter.start();
                adapter.onAdded(late, version);
                adapter.onAdded(late, version);
                adapter.onRemoved(early);
                adapter.onRemoved(early);
                adapter.close();
                adapter.onRemoved(late);
                return null;
            });
        }

        // Then
        assertEquals(List.of("init [early=1.5]", "change late=3.9", "removal early=1.5", "close"), CALLS);
    }
}
