package io.barnabas.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.config.ConfigException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GroupRulesTest {
    private static KafkaConfig config(String text) {
        Map<String, String> settings = new HashMap<>(Map.of("zookeeper.connect", "localhost:2181"));
        for (String each : text.split(" ", -1)) {
            settings.put("group." + each.substring(0, each.indexOf('=')), each.substring(each.indexOf('=') + 1));
        }
        return KafkaConfig.of(settings);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "consumer.assignors=range,org.apache.kafka.coordinator.group.assignor.UniformAssignor",
                "consumer.assignment.interval.ms=0 consumer.max.assignment.interval.ms=0",
                "consumer.min.session.timeout.ms=1 consumer.session.timeout.ms=5001",
                "coordinator.rebalance.protocols=classic,consumer,streams"
            })
    void shouldAcceptWithoutAWarning(String settings) {
        assertEquals(List.of(), config(settings).warnings());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "consumer.assignors=uniform,com.example.Mine | must be one of: uniform, range",
                "consumer.assignors= | must name uniform, range or both",
                "consumer.assignment.interval.ms=15001 | less than group.consumer.assignment.interval.ms",
                "consumer.min.assignment.interval.ms=1001 | less than group.consumer.min.assignment.interval.ms",
                "consumer.regex.refresh.interval.ms=9999 | at least 10000",
                "consumer.min.session.timeout.ms=1 consumer.session.timeout.ms=5000 | less than group.consumer.session"
            })
    void shouldRefuse(String settings, String reason) {
        String message =
                assertThrows(ConfigException.class, () -> config(settings)).getMessage();

        assertTrue(message.contains(reason), message);
    }
}
