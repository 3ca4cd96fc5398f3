package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.clients.Negotiation;
import io.barnabas.clients.producer.Producer;
import io.barnabas.clients.producer.ProducerRecord;
import io.barnabas.clients.serialization.Serializers;
import io.barnabas.common.message.ApiVersionsRequestData;
import io.barnabas.testkit.BootstrapServers;
import io.barnabas.testkit.Topic;
import io.barnabas.testkit.WithKafka;
import java.util.Map;
import org.junit.jupiter.api.Test;

@WithKafka(topics = @Topic("orders"))
class OrdersTest {
    @Test
    void shouldSendACompressedOrder(@BootstrapServers String servers) {
        var settings = Map.of("bootstrap.servers", servers, "compression.type", "zstd");
        try (var producer = new Producer<>(settings, Serializers.string(), Serializers.string())) {
            var sent = producer.send(new ProducerRecord<>("orders", "three apples"));
            assertEquals(0, sent.join().offset());
        }
    }

    @Test
    void shouldTellBrokersTheVersionOfTheLibrary() {
        var request = (ApiVersionsRequestData) Negotiation.request((short) 3);
        assertEquals(System.getProperty("barnabas.version"), request.clientSoftwareVersion());
    }
}
