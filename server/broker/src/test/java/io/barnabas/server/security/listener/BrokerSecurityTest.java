package io.barnabas.server.security.listener;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.server.config.KafkaConfig;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BrokerSecurityTest {
    @Test
    void shouldPreferTheListenersOwnLimitForLogins() {
        // Given
        KafkaConfig config = KafkaConfig.of(Map.of(
                "zookeeper.connect", "zk:2181",
                "listeners", "PLAINTEXT://:1,OWN://:2,OTHER://:3",
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,OWN:SASL_PLAINTEXT,OTHER:SASL_PLAINTEXT",
                "sasl.enabled.mechanisms", "SCRAM-SHA-256",
                "sasl.server.max.receive.size", "1000",
                "listener.name.own.sasl.server.max.receive.size", "2000"));

        // When
        BrokerSecurity security = new BrokerSecurity(config, (mechanism, name, isToken) -> null);

        // Then
        assertEquals(2000, security.listener("OWN").limits().maxReceiveBytes());
        assertEquals(1000, security.listener("OTHER").limits().maxReceiveBytes());
    }
}
