package io.barnabas.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.consumer.Consumer;
import io.barnabas.clients.producer.Producer;
import io.barnabas.clients.producer.ProducerRecord;
import io.barnabas.clients.serialization.Deserializers;
import io.barnabas.clients.serialization.Serializers;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.message.FindCoordinatorResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A name that no request can hold fails its call at once, and the client keeps working. */
@Timeout(30)
class LongNamesTest {
    private static final String LONG = "x".repeat(40_000);

    private FakeBroker broker;
    private Map<String, String> settings;

    @BeforeEach
    void start() throws IOException {
        broker = new FakeBroker().topic("orders", 2);
        broker.serve(ApiKeys.FIND_COORDINATOR, request -> new FindCoordinatorResponseData());
        settings = Map.of("bootstrap.servers", broker.address(), "group.id", "g");
    }

    @AfterEach
    void stop() throws IOException {
        broker.close();
    }

    private static void assertFails(Class<? extends Exception> type, String text, Executable call) {
        String message = assertThrows(type, call).getMessage();
        assertTrue(message.contains(text), message);
    }

    @Test
    void shouldFailOnlyTheCallOfTheAdminClient() throws Exception {
        try (Admin admin = Admin.create(settings)) {
            assertFails(ExecutionException.class, "has 40000 bytes", () -> admin.describeConsumerGroups(List.of(LONG))
                    .get(LONG)
                    .get());

            assertEquals(
                    2,
                    admin.describeTopics(List.of("orders"))
                            .get("orders")
                            .get()
                            .partitions()
                            .size());
        }
    }

    @Test
    void shouldFailOnlyTheRecordOfTheProducer() throws InterruptedException {
        try (Producer<String, String> producer = new Producer<>(settings, Serializers.string(), Serializers.string())) {
            assertFails(ExecutionException.class, "has 40000 characters", () -> producer.send(
                            new ProducerRecord<>(LONG, "v"))
                    .get());

            assertEquals(2, producer.partitionsFor("orders").size());
        }
    }

    @Test
    void shouldFailOnlyTheCallOfTheConsumer() {
        try (Consumer<String, String> consumer =
                new Consumer<>(settings, Deserializers.string(), Deserializers.string())) {
            assertFails(ApiException.class, "has 40000 characters", () -> consumer.subscribe(List.of(LONG)));
            assertFails(ApiException.class, "has 40000 bytes", () -> consumer.partitionsFor(LONG));

            assertEquals(2, consumer.partitionsFor("orders").size());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"group.id", "client.id", "client.rack"})
    void shouldRefuseTheSetting(String key) {
        Map<String, String> wrong = Map.of("bootstrap.servers", broker.address(), key, LONG);

        assertFails(ConfigException.class, key + " is longer", () -> new Consumer<>(
                        wrong, Deserializers.string(), Deserializers.string())
                .close());
    }
}
