package io.barnabas.feature.encryption;

import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import java.util.Map;

/** Keeps one gauge for each encrypted topic of this broker. Other topics have none. Not thread-safe. */
final class TopicGauges {
    private final Metrics metrics;
    private Map<String, Boolean> shown = Map.of();

    TopicGauges(Metrics metrics) {
        this.metrics = metrics;
    }

    /**
     * Adds, updates and removes the gauges.
     *
     * @param topics whether all logs of each encrypted topic on this broker are settled
     */
    void show(Map<String, Boolean> topics) {
        shown.keySet().stream()
                .filter(topic -> !topics.containsKey(topic))
                .forEach(topic -> metrics.remove(name(topic)));
        topics.forEach((topic, settled) -> {
            // Each registration makes JMX and the reporters look at all metrics.
            if (!settled.equals(shown.get(topic))) {
                metrics.gauge(name(topic), () -> settled ? 1 : 0);
            }
        });
        shown = topics;
    }

    private static MetricName name(String topic) {
        return MetricName.of("kafka.server", "Encryption", "TopicEncrypted").with("topic", topic);
    }
}
