package io.barnabas.storage.manager;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.checkpoint.CleanShutdownFile;
import io.barnabas.storage.log.checkpoint.OffsetCheckpointFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a start tells a kill from a loss of records. A kill leaves the files of a running manager, here in another folder. */
class KilledProcessTest {
    @TempDir
    Path root;

    private ManagedLogs logs;
    private int kills;

    @BeforeEach
    void startWithTwoBatches() throws IOException {
        logs = new ManagedLogs(root);
        logs.settings.put("segment.bytes", "10000");
        logs.mount = "first";
        logs.append(start().log(), 0, 0);
    }

    @AfterEach
    void stop() {
        logs.close();
    }

    private Path dir() {
        return root.resolve("d" + kills);
    }

    private Path segment() {
        return dir().resolve("orders-0/00000000000000000000.log");
    }

    private ManagedLogs start() throws IOException {
        return logs.start("d" + kills);
    }

    private void kill() throws IOException {
        Path from = dir();
        kills++;
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, dir().resolve(from.relativize(file)));
            }
        }
    }

    private LogDirAtStart atStart() {
        return logs.manager.atStart().get(0);
    }

    private boolean isIntactAfterItsFlush() {
        logs.log().repair().confirmIntact();
        logs.fixture.scheduler.run();
        return logs.log().repair().confirmIntact();
    }

    private void damageLastBatch() throws IOException {
        byte[] bytes = Files.readAllBytes(segment());
        bytes[bytes.length - 1] ^= 1;
        Files.write(segment(), bytes);
    }

    private void resize(long bytes) throws IOException {
        Files.write(segment(), Arrays.copyOf(Files.readAllBytes(segment()), (int) bytes));
    }

    @Test
    void shouldNameTheKilledRunAfterEachKill() throws IOException {
        for (int i = 0; i < 2; i++) {
            String run = atStart().run();
            assertNotNull(run);

            kill();
            start();

            assertEquals(run, atStart().killedRun());
            assertTrue(atStart().mayHaveLost());
        }
    }

    @Test
    void shouldConfirmALogOnlyWhenItIsFlushed() throws IOException {
        kill();
        start();
        assertFalse(logs.log().repair().confirmIntact());

        logs.fixture.scheduler.run();

        assertTrue(logs.log().repair().confirmIntact());
        assertEquals(2, logs.log().recoveryPoint());
    }

    @Test
    void shouldNotConfirmALogThatWasCreatedAfterTheStart() {
        assertFalse(isIntactAfterItsFlush());
    }

    @Test
    void shouldProveNothingOnAnotherOrAnUnknownMount() throws IOException {
        for (String mount : new String[] {"second", null, null}) {
            kill();
            logs.mount = mount;

            start();

            assertNull(atStart().killedRun());
        }
    }

    @Test
    void shouldProveNothingAfterADiskFailure() throws IOException {
        logs.dir("d0").takeOffline("Error while flushing", new IOException("Input/output error"));
        kill();

        start();

        assertNull(atStart().killedRun());
    }

    @Test
    void shouldProveNothingIfTheMarkOfACleanStopWasDeleted() throws IOException {
        logs.close();
        new CleanShutdownFile(dir()).delete();

        start();

        assertNull(atStart().killedRun());
    }

    @Test
    void shouldProveNothingIfALogIsMissing() throws IOException {
        kill();
        new OffsetCheckpointFile(dir(), OffsetCheckpointFile.RECOVERY_POINT).write(Map.of(ManagedLogs.TP, 0L));
        PlatformFiles.deleteTree(dir().resolve("orders-0"));

        start();

        assertNull(atStart().killedRun());
    }

    @Test
    void shouldProveNothingAfterAKillBeforeAllLogsAreLoaded() throws IOException {
        kill();
        logs.startPostponed("d1");
        kill();
        logs.hook = LoadHook.NONE;

        start();

        assertNull(atStart().killedRun());
    }

    @Test
    void shouldAcceptAnAppendThatTheKillHasInterrupted() throws IOException {
        long batchBytes = Files.size(segment()) / 2;
        for (long written : new long[] {11, 12, batchBytes - 1}) {
            kill();
            resize(batchBytes + written);

            start();

            assertTrue(isIntactAfterItsFlush(), written + " bytes");
            logs.append(logs.log(), 0);
        }
    }

    @Test
    void shouldAcceptZerosAtTheEndOnlyInAPreallocatedSegment() throws IOException {
        for (boolean preallocate : new boolean[] {true, false}) {
            kill();
            resize(10_000);
            logs.settings.put("preallocate", Boolean.toString(preallocate));

            start();

            assertEquals(preallocate, isIntactAfterItsFlush());
        }
    }

    @Test
    void shouldNotConfirmALogThatEndsBelowItsHighWatermark() throws IOException {
        kill();
        new OffsetCheckpointFile(dir(), OffsetCheckpointFile.HIGH_WATERMARK).write(Map.of(ManagedLogs.TP, 2L));
        resize(Files.size(segment()) / 2);

        start();

        assertFalse(isIntactAfterItsFlush());
    }

    @Test
    void shouldNotLetAnotherKillHideThatAWholeBatchWasCut() throws IOException {
        kill();
        damageLastBatch();
        start();
        assertFalse(isIntactAfterItsFlush());

        kill();
        start();

        assertNull(atStart().killedRun());
    }

    @Test
    void shouldNotLetACleanStopHideThatAWholeBatchWasCut() throws IOException {
        kill();
        damageLastBatch();
        start();

        start();

        assertTrue(atStart().mayHaveLost());
        assertNull(atStart().killedRun());
    }

    @Test
    void shouldReportALossInACleanDirectoryAlsoAfterAStopBeforeTheRegistration() throws IOException {
        logs.close();
        resize(Files.size(segment()) / 2);

        start();
        assertTrue(atStart().mayHaveLost());
        assertEquals(Set.of(), atStart().intact());

        logs.manager.loading().keepUnclean();
        start();
        assertTrue(atStart().mayHaveLost());
        assertEquals(Set.of(), atStart().intact());
    }
}
