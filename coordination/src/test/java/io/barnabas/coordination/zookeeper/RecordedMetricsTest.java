package io.barnabas.coordination.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.TreeMap;
import org.apache.zookeeper.metrics.MetricsContext;
import org.apache.zookeeper.metrics.MetricsContext.DetailLevel;
import org.junit.jupiter.api.Test;

class RecordedMetricsTest {
    private final PrometheusProvider provider = new PrometheusProvider();
    private final MetricsContext metrics = provider.getRootContext();

    private Map<String, Object> values() {
        Map<String, Object> values = new TreeMap<>();
        provider.dump(values::put);
        return values;
    }

    @Test
    void shouldUseTheNamesOfZooKeepersProvider() {
        // When
        metrics.getCounter("commits").add(2);
        metrics.getCounter("commits").inc();
        metrics.getCounterSet("errors").inc("kafka");
        metrics.getSummary("latency", DetailLevel.ADVANCED).add(1);
        metrics.getSummary("latency", DetailLevel.ADVANCED).add(1);
        metrics.getSummary("latency", DetailLevel.ADVANCED).add(9);
        metrics.getSummarySet("writes", DetailLevel.BASIC).add("kafka", 7);
        metrics.registerGauge("znodes", () -> 5);

        // Then
        assertEquals(
                "{commits=3.0, errors{key=\"kafka\"}=1.0, latency_count=3.0, latency_sum=11.0,"
                        + " latency{quantile=\"0.5\"}=1.0, latency{quantile=\"0.9\"}=9.0, latency{quantile=\"0.99\"}=9.0,"
                        + " writes_count{key=\"kafka\"}=1.0, writes_sum{key=\"kafka\"}=7.0,"
                        + " writes{key=\"kafka\",quantile=\"0.5\"}=7.0, znodes=5.0}",
                values().toString());
    }

    @Test
    void shouldLeaveOutGaugesWithoutAValue() {
        // When
        metrics.registerGauge("good", () -> 1);
        metrics.registerGauge("null", () -> null);
        metrics.registerGauge("broken", () -> {
            throw new IllegalStateException();
        });
        metrics.registerGauge("gone", () -> 1);
        metrics.unregisterGauge("gone");

        // Then
        assertEquals(Map.of("good", 1.0), values());
    }

    @Test
    void shouldLimitTheKeysThatClientsChoose() {
        // When
        for (int i = 0; i < 2 * RecordedMetrics.MAX_KEYS; i++) {
            metrics.getCounterSet("errors").inc("znode-" + i);
        }
        metrics.getCounterSet("errors").inc("znode-0");

        // Then
        assertEquals(RecordedMetrics.MAX_KEYS, values().size());
        assertEquals(2.0, values().get("errors{key=\"znode-0\"}"));
    }
}
