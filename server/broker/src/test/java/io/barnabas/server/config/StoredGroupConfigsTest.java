package io.barnabas.server.config;

import static io.barnabas.server.config.GroupConfigKey.CONSUMER_ASSIGNMENT_INTERVAL_MS;
import static io.barnabas.server.config.GroupConfigKey.CONSUMER_HEARTBEAT_INTERVAL_MS;
import static io.barnabas.server.config.GroupConfigKey.CONSUMER_SESSION_TIMEOUT_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.coordination.ConfigStore;
import io.barnabas.metadata.ConfigEntity;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class StoredGroupConfigsTest {
    private static final String SESSION = "consumer.session.timeout.ms";
    private static final String HEARTBEAT = "consumer.heartbeat.interval.ms";
    private static final ConfigEntity A = ConfigEntity.group("a/.");
    private static final ConfigEntity B = ConfigEntity.group("b");

    private CompletableFuture<Map<ConfigEntity, Map<String, String>>> read = new CompletableFuture<>();
    private final ConfigStore store = (ConfigStore) Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ConfigStore.class},
            (proxy, method, args) -> method.getName().equals("readAll") ? read : null);
    private final StoredGroupConfigs configs = new StoredGroupConfigs(
            KafkaConfig.of(Map.of(
                    "zookeeper.connect", "localhost:2181",
                    "group.consumer.min.session.timeout.ms", "6000",
                    "group.consumer.session.timeout.ms", "30000")),
            store);

    @Test
    void shouldPreferChangesDuringTheFirstReadToItsResult() {
        // Given
        configs.start();
        configs.onConfigChange(A, Map.of(SESSION, "20000"));
        configs.onConfigChange(B, Map.of());
        configs.onConfigChange(ConfigEntity.topic("t"), Map.of(SESSION, "20000"));
        assertFalse(configs.loaded().isDone());

        // When
        read.complete(Map.of(A, Map.of(SESSION, "10000"), B, Map.of(SESSION, "10000")));

        // Then
        assertTrue(configs.loaded().isDone());
        assertEquals(List.of("a/."), configs.groupIds());
        assertEquals(20_000, configs.get("a/.", CONSUMER_SESSION_TIMEOUT_MS));
        assertEquals(5000, configs.get("a/.", CONSUMER_HEARTBEAT_INTERVAL_MS));
        assertEquals(30_000, configs.get("b", CONSUMER_SESSION_TIMEOUT_MS));
    }

    @Test
    void shouldCatchUpWithMissedChangesAfterAFailedRead() {
        // Given
        read.completeExceptionally(new IllegalStateException("no connection"));
        configs.start();
        configs.onConfigChange(A, Map.of(SESSION, "20000"));

        // When
        read = CompletableFuture.completedFuture(Map.of(B, Map.of(SESSION, "10000")));
        configs.onMissedChanges().join();

        // Then
        assertTrue(configs.loaded().isCompletedExceptionally());
        assertEquals(30_000, configs.get("a/.", CONSUMER_SESSION_TIMEOUT_MS));
        assertEquals(10_000, configs.get("b", CONSUMER_SESSION_TIMEOUT_MS));
    }

    @Test
    void shouldClampValuesAndIgnoreWhatItCannotRead() {
        configs.onConfigChange(
                B, Map.of(SESSION, "90000", HEARTBEAT, "1", "consumer.assignment.interval.ms", "x", "newer", "1"));

        assertEquals(60_000, configs.get("b", CONSUMER_SESSION_TIMEOUT_MS));
        assertEquals(5000, configs.get("b", CONSUMER_HEARTBEAT_INTERVAL_MS));
        assertEquals(1000, configs.get("b", CONSUMER_ASSIGNMENT_INTERVAL_MS));
    }

    @Test
    void shouldNotLetASessionEndBeforeTheNextHeartbeat() {
        configs.onConfigChange(B, Map.of(SESSION, "7000", HEARTBEAT, "7000"));

        assertEquals(30_000, configs.get("b", CONSUMER_SESSION_TIMEOUT_MS));
        assertEquals(5000, configs.get("b", CONSUMER_HEARTBEAT_INTERVAL_MS));
    }
}
