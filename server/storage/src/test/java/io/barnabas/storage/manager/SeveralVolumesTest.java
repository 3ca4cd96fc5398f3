package io.barnabas.storage.manager;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.files.SimFileSystem;
import io.barnabas.common.files.SimVolume;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.UnifiedLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SeveralVolumesTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldKeepAppendsOffEventLoopsOnlyIfAnotherVolumeHasClients(boolean hasTwoVolumes, @TempDir Path root)
            throws IOException {
        // Given
        Path second = hasTwoVolumes ? new SimFileSystem(new SimVolume(Time.SYSTEM)).getPath("/b") : root.resolve("b");
        LogManagerSettings settings = LogManagers.settings(List.of(root.resolve("a"), second));
        try (LogManager logs = new LogManager(settings, LogConfig.of(Map.of()), new ManualLoop(), Time.SYSTEM)) {
            LogManagers.start(logs, topic -> Map.of());

            // When
            UnifiedLog log = logs.getOrCreateLog(new TopicPartition("orders", 0), Optional.empty(), true);

            // Then
            assertEquals(hasTwoVolumes, log.appendsMayBlock());
        }
    }
}
