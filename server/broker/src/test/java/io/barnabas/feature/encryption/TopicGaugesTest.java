package io.barnabas.feature.encryption;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.Metrics;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TopicGaugesTest {
    private final Metrics metrics = new Metrics();
    private final TopicGauges gauges = new TopicGauges(metrics);

    @Test
    void shouldChangeOnlyTheGaugesOfTopicsThatHaveChanged() {
        // Given
        gauges.show(Map.of("settling", false, "rewritten", false, "decrypted", true));
        AtomicInteger changes = new AtomicInteger();
        metrics.setChangeListener(changes::incrementAndGet);

        // When
        gauges.show(Map.of("settling", false, "rewritten", true));

        // Then
        Map<String, Object> values = new HashMap<>();
        metrics.forEach((name, metric) -> values.put(name.tags().get("topic"), ((Gauge) metric).value()));
        assertEquals(Map.of("settling", 0, "rewritten", 1), values);
        assertEquals(2, changes.get());
    }
}
