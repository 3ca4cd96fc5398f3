package io.barnabas.server.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.barnabas.common.ManualTime;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.Readings;
import io.barnabas.metadata.ConfigEntity;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class QuotaMetricsTest {
    private final ManualTime time = new ManualTime();
    private final ClientQuotas quotas = new ClientQuotas(QuotaWindows.DEFAULT, QuotaWindows.DEFAULT, time);
    private final Metrics metrics = new Metrics();
    private final QuotaMetrics quotaMetrics = new QuotaMetrics(metrics, quotas);

    private void set(String path, Map<String, String> limits) {
        quotas.update(new ConfigEntity(path), limits);
    }

    private static MetricName name(String type) {
        return MetricName.of("kafka.server", type, "");
    }

    private Object value(MetricName name, String attribute) {
        Readings readings = (Readings) metrics.get(name);
        assertNotNull(readings, name.toString());
        return readings.attributes().get(attribute).value();
    }

    @Test
    void shouldShowWhatClientsUseWhileTheyHaveAQuota() {
        // Given
        set("users/CN%3Dalice", Map.of("producer_byte_rate", "1000"));
        set("clients/app", Map.of("consumer_byte_rate", "500", "controller_mutation_rate", "1"));
        quotas.produce().of("CN=alice", "app").record(15_000);
        quotas.produce().of("bob", "app").record(1);
        quotas.fetch().of("bob", "app").record(1_000);
        quotas.mutations().of("bob", "app").admit(4, false);

        // When
        quotaMetrics.update();

        // Then
        MetricName alice = name("Produce").with("user", "CN%3Dalice");
        assertEquals(1_500.0, value(alice, "byte-rate"));
        assertEquals(5_000.0, value(alice, "throttle-time"));
        assertEquals(1.0, value(name("Produce"), "queue-size"));
        assertEquals(100.0, value(name("Fetch").with("client-id", "app"), "byte-rate"));
        assertEquals(7.0, value(name("ControllerMutation").with("client-id", "app"), "tokens"));
        assertNull(metrics.get(name("Produce").with("client-id", "app")), "no quota");

        // When the quota is removed
        set("users/CN%3Dalice", Map.of());
        quotaMetrics.update();

        // Then
        assertNull(metrics.get(alice));
        assertEquals(0.0, value(name("Produce"), "queue-size"));
    }

    @Test
    void shouldShowTheAverageDelayOfThrottledRequests() {
        // Given
        set("clients/app", Map.of("producer_byte_rate", "1000", "controller_mutation_rate", "1"));
        assertEquals(0, quotas.produce().of("", "app").record(10_000));
        assertEquals(2_000, quotas.produce().of("", "app").record(2_000));
        assertEquals(6_000, quotas.produce().of("", "app").record(4_000));
        assertEquals(3_000, quotas.mutations().of("", "app").admit(14, false).delayMs());
        quotaMetrics.update();
        MetricName produce = name("Produce").with("client-id", "app");

        // When the delays are over
        time.pass(20, TimeUnit.SECONDS);

        // Then
        assertEquals(4_000.0, value(produce, "throttle-time"));
        assertEquals(3_000.0, value(name("ControllerMutation").with("client-id", "app"), "throttle-time"));
        time.pass(40, TimeUnit.SECONDS);
        assertEquals(0.0, value(produce, "throttle-time"));
    }

    @Test
    void shouldShowHowFastAddressesWithAQuotaConnect() throws UnknownHostException {
        // Given
        InetAddress address = InetAddress.getByName("10.0.0.1");
        set("ips/10.0.0.1", Map.of("connection_creation_rate", "5"));
        for (int i = 0; i < 20; i++) {
            quotas.connections().admit(address);
        }

        // When
        quotaMetrics.update();

        // Then
        assertEquals(2.0, value(name("socket-server-metrics").with("ip", "10.0.0.1"), "connection-accept-rate"));
    }

    @Test
    void shouldShowALimitedNumberOfClients() {
        // Given
        set("clients/<default>", Map.of("producer_byte_rate", "1000"));
        for (int i = 0; i <= QuotaMetrics.MAX_CLIENTS; i++) {
            quotas.produce().of("", "app-" + i).record(1);
        }

        // When
        quotaMetrics.update();

        // Then
        int[] shown = {0};
        metrics.forEach((name, metric) -> shown[0] += name.tags().isEmpty() ? 0 : 1);
        assertEquals(QuotaMetrics.MAX_CLIENTS, shown[0]);
    }
}
