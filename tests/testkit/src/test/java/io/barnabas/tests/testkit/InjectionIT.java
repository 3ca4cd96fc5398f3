package io.barnabas.tests.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.barnabas.testkit.BootstrapServers;
import io.barnabas.testkit.KafkaCluster;
import io.barnabas.testkit.WithKafka;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The constructor of a class with one instance runs before all callbacks. */
@Tag("thorough")
@WithKafka(bootstrapServersProperty = "injection.servers")
@TestInstance(Lifecycle.PER_CLASS)
class InjectionIT {
    private final KafkaCluster kafka;
    private final String property = System.getProperty("injection.servers");

    InjectionIT(KafkaCluster kafka) {
        this.kafka = kafka;
    }

    @Test
    void shouldSetThePropertyBeforeTheConstructor() {
        assertEquals(kafka.getBootstrapServers(), property);
    }

    @ParameterizedTest
    @ValueSource(strings = "orders")
    void shouldLeaveOtherStringsAlone(String topic, @BootstrapServers String bootstrapServers) {
        assertEquals("orders", topic);
        assertEquals(kafka.getBootstrapServers(), bootstrapServers);
    }

    @Nested
    class Inner {
        @Test
        void shouldHaveTheClusterOfTheOuterClass(KafkaCluster inner) {
            assertSame(kafka, inner);
        }
    }
}
