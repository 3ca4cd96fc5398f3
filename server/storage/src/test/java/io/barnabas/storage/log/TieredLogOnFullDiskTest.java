package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Time;
import io.barnabas.common.files.SimFileSystem;
import io.barnabas.common.files.SimVolume;
import io.barnabas.storage.log.epoch.EpochEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TieredLogOnFullDiskTest {
    private final SimVolume volume = new SimVolume(Time.SYSTEM);
    private final LogFixture fixture = new LogFixture(new SimFileSystem(volume).getPath("/logs"));

    private UnifiedLog load() throws IOException {
        LogConfig config = LogConfig.of(Map.of("remote.log.storage.system.enable", "true"))
                .withOverrides(Map.of("remote.storage.enable", "true", "segment.bytes", "100"));
        return new LogLoader(fixture.context(), fixture.directory(), config, new LogLoader.Checkpoint(0, 0, 0, false))
                .load();
    }

    @Test
    void shouldNotGetTheEpochsOfDeletedRecordsBackAfterAKill() throws IOException {
        // Given three segments that the tier does not have
        Files.createDirectories(fixture.directory());
        UnifiedLog log = load();
        for (int offset = 0; offset < 3; offset++) {
            log.appendAsLeader(fixture.batch(1, 10), offset);
        }
        log.updateHighWatermark(3);

        // When two are deleted on a full disk, and the broker is killed
        volume.fill(0);
        log.maybeIncrementLogStartOffset(2);
        assertEquals(2, log.deleteOldSegments());
        log.lifecycle().closeHandlers();
        volume.makeRoom();
        UnifiedLog restarted = load();

        // Then tiered storage can tell that the log starts at offset 2
        assertEquals(List.of(new EpochEntry(2, 2)), restarted.tier().epochs());
        restarted.lifecycle().closeHandlers();
    }
}
