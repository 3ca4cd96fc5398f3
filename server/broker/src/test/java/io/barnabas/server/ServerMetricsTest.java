package io.barnabas.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.AppInfo;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.Info;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.Readings;
import org.junit.jupiter.api.Test;

class ServerMetricsTest {
    private static final MetricName APP_INFO = MetricName.of("kafka.server", "app-info", "");

    private final Metrics metrics = new Metrics();
    private final ServerMetrics server = new ServerMetrics(metrics);

    private Object value(String name) {
        return ((Gauge) metrics.get(MetricName.of("kafka.server", "KafkaServer", name))).value();
    }

    @Test
    void shouldShowWhatTheBrokerDoes() {
        // Given
        assertEquals((byte) 1, value("BrokerState"));
        server.register(1, "a-cluster", 1_000, partitions -> {});

        // When
        server.setState(ServerMetrics.State.SHUTTING_DOWN);

        // Then
        assertEquals((byte) 7, value("BrokerState"));
        assertEquals("a-cluster", value("ClusterId"));
    }

    @Test
    void shouldShowTheVersionInBothOfApachesForms() {
        // When
        server.register(1, "a-cluster", 1_000, partitions -> {});

        // Then
        Readings readings = (Readings) metrics.get(APP_INFO);
        Info info = (Info) metrics.get(APP_INFO.with("id", "1"));
        assertEquals(AppInfo.KAFKA_VERSION, readings.attributes().get("version").value());
        assertEquals(AppInfo.KAFKA_VERSION, info.attributes().get("Version"));
        assertEquals(1_000L, info.attributes().get("StartTimeMs"));
    }
}
