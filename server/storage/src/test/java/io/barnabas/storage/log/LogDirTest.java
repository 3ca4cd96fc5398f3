package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.Time;
import io.barnabas.common.files.SimFileSystem;
import io.barnabas.common.files.SimVolume;
import io.barnabas.storage.space.DiskSpace;
import io.barnabas.storage.space.Volume;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Tests the stamp of a log directory on a simulated volume. */
class LogDirTest {
    @Test
    void shouldCountAsHangingIfAFailedDiskBlocksTheErasureOfTheStamp() throws IOException {
        // Given
        SimVolume volume = new SimVolume(Time.SYSTEM);
        Path path = new SimFileSystem(volume).getPath("/logs");
        LogDir dir = new LogDir(
                path, new DiskSpace("", Volume.of(path), 0, Time.SYSTEM), (name, threads) -> new ManualLoop());
        dir.create();
        dir.lock();
        dir.stamp("run");

        // When the write lasts for five ticks, in which a failed directory is not probed for being idle
        volume.setStepListener(() -> {
            for (int i = 0; i < 5; i++) {
                dir.watch().onProgress();
                dir.watch().tick(2 * DiskWatch.TICK_MS, probe -> {}, dir::probe);
            }
        });
        dir.takeOffline("Error while flushing", new IOException("Input/output error"));

        // Then
        assertEquals(DiskState.HANGING, dir.watch().state());
    }
}
