package io.barnabas.server.replica.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.manager.LogManager;
import io.barnabas.storage.manager.LogManagers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TieredTopicsTest {
    @TempDir
    Path dir;

    @Test
    void shouldCreateNoLogForATieredTopic() throws IOException {
        // Given
        TopicOverrides overrides = new TopicOverrides(null, 1);
        overrides.onConfigChange(ConfigEntity.topic("tiered"), Map.of("remote.storage.enable", "TRUE"));
        overrides.onConfigChange(ConfigEntity.topic("local"), Map.of("remote.storage.enable", "false"));
        ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
        try (LogManager manager =
                new LogManager(LogManagers.settings(List.of(dir)), LogConfig.of(Map.of()), scheduler, Time.SYSTEM)) {
            LogManagers.start(manager, overrides);
            LogManagerLogs logs = new LogManagerLogs(manager, overrides);

            // When
            logs.getOrCreate(new TopicPartition("local", 0), Uuid.ZERO_UUID, true);
            ApiException refusal = assertThrows(
                    ApiException.class, () -> logs.getOrCreate(new TopicPartition("tiered", 0), Uuid.ZERO_UUID, true));

            // Then
            assertEquals(Errors.KAFKA_STORAGE_ERROR, refusal.error());
            assertFalse(Files.exists(dir.resolve("tiered-0")));
            assertTrue(Files.exists(dir.resolve("local-0")));
        } finally {
            scheduler.shutdownNow();
        }
    }
}
