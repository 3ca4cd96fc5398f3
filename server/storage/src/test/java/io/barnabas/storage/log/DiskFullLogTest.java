package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.metrics.Timer;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.space.DiskSpace;
import io.barnabas.storage.space.NoSpace;
import io.barnabas.storage.space.Volume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log on a volume whose room the test decides on. */
class DiskFullLogTest {
    private static final long MIB = 1024 * 1024;

    @TempDir
    Path root;

    private LogFixture fixture;
    private LogDir dir;
    private UnifiedLog log;
    private LongSupplier usable = () -> 1000 * MIB;

    @BeforeEach
    void setUp() throws IOException {
        fixture = new LogFixture(root);
        Volume volume = new Volume() {
            @Override
            public long usableBytes() {
                return usable.getAsLong();
            }

            @Override
            public long totalBytes() {
                return 1000 * MIB;
            }
        };
        dir = new LogDir(
                root,
                new DiskSpace(root.toString(), volume, 64 * MIB, fixture.time),
                (name, threads) -> fixture.readers);
        Files.createDirectories(fixture.directory());
        LogContext context = new LogContext(
                LogFixture.TP, dir, fixture.scheduler, fixture.time, () -> 86_400_000, new Timer(), () -> null);
        log = new LogLoader(context, fixture.directory(), LogConfig.of(Map.of()), LogLoader.Checkpoint.NEW).load();
        append(0);
    }

    private LogAppendInfo append(int sequence) {
        return log.appendAsLeader(LogFixture.idempotent(7L, sequence, 1, fixture.now), 0, AppendContext.CLIENT);
    }

    private void room(long bytes) {
        usable = () -> bytes;
        dir.space().look();
    }

    @Test
    void shouldRefuseProducersRetriablyAndLeaveNoTrace() throws IOException {
        // Given
        room(60 * MIB);

        // When
        ApiException refusal = assertThrows(ApiException.class, () -> append(1));

        // Then
        assertInstanceOf(DiskFullException.class, refusal);
        assertEquals(Errors.KAFKA_STORAGE_ERROR, refusal.error());
        assertTrue(refusal.getMessage().contains(root + " is full"), refusal.getMessage());
        assertTrue(log.isFull());
        assertEquals(1L, log.logEndOffset());
        assertTrue(append(0).duplicate(), "what is there already is acknowledged");
        assertEquals(LongStream.range(0, 1).boxed().toList(), LogFixture.offsets(log, 0));
        assertFalse(dir.isOffline());
        room(500 * MIB);
        assertEquals(1L, append(1).firstOffset());
    }

    @Test
    void shouldNotBeginToSetRecordsAsideThatDoNotFit() {
        // Given
        log.doubtTail();
        room(16 * MIB + log.size() - 1);

        // When / Then
        assertThrows(DiskFullException.class, () -> log.setAsideFrom(0));
        assertEquals(1L, log.logEndOffset());
        room(16 * MIB + log.size());
        log.setAsideFrom(0);
        assertEquals(0L, log.logEndOffset());
    }

    @Test
    void shouldStopSettingRecordsAsideWhenOthersTakeTheRoom() throws IOException {
        // Given room for one copy, and another writer that is as fast
        log.appendAsLeader(fixture.batch(1, 900_000), 0, AppendContext.CLIENT);
        log.doubtTail();
        Path partial = partialCopy();
        long before = 16 * MIB + log.size();
        usable = () -> before - 2 * partial.toFile().length();

        // When
        assertThrows(DiskFullException.class, () -> log.setAsideFrom(0));

        // Then
        assertEquals(2L, log.logEndOffset());
        assertFalse(Files.exists(partial.getParent()));
        assertFalse(dir.space().isExhausted());
        usable = () -> before - partial.toFile().length();
        log.setAsideFrom(0);
        assertEquals(0L, log.logEndOffset(), "alone, the copy fits");
    }

    @Test
    void shouldReuseTheRoomOfACopyThatWasKilled() throws IOException {
        // Given
        log.doubtTail();
        Path partial = partialCopy();
        Files.createDirectory(partial.getParent());
        Files.write(partial, new byte[10]);
        long before = 16 * MIB + log.size();
        usable = () -> before - partial.toFile().length();

        // When
        log.setAsideFrom(0);

        // Then
        assertEquals(0L, log.logEndOffset());
    }

    private Path partialCopy() throws IOException {
        Path stray = new StrayTail(log.local, log.topicId(), 0).directory();
        return LogFileNames.file(stray, 0, LogFileNames.LOG + LogFileNames.CLEANED);
    }

    @Test
    void shouldCheckTheVolumeAgainWhenAppendsHaveUsedTheSpaceAboveTheReserve() {
        // Given space for one batch at the last check
        room(64 * MIB + log.size());
        usable = () -> 60 * MIB;

        // When / Then
        assertEquals(1L, append(1).firstOffset());
        assertThrows(DiskFullException.class, () -> append(2));
    }

    @Test
    void shouldLetCoordinatorsUseTheReserveButNotItsEnd() {
        // Given
        room(60 * MIB);

        // When / Then
        log.appendAsLeader(fixture.batch(1, 10), 0, AppendContext.COORDINATOR);
        room(10 * MIB);
        assertThrows(
                DiskFullException.class, () -> log.appendAsLeader(fixture.batch(1, 10), 0, AppendContext.COORDINATOR));
        assertEquals(2L, log.logEndOffset());
    }

    @Test
    void shouldLetTheMetadataOfTheTierUseTheReserveOnLeadersAndFollowers() throws IOException {
        // Given
        var partition = new TopicPartition("__remote_log_metadata", 0);
        var context = new LogContext(
                partition, dir, fixture.scheduler, fixture.time, () -> 86_400_000, new Timer(), () -> null);
        Path folder = Files.createDirectory(root.resolve(partition.toString()));
        UnifiedLog metadata = new LogLoader(context, folder, LogConfig.of(Map.of()), LogLoader.Checkpoint.NEW).load();
        room(60 * MIB);

        // When
        metadata.appendAsFollower(fixture.batch(1, 10));
        metadata.appendAsLeader(fixture.batch(1, 10), 0, AppendContext.CLIENT);

        // Then
        assertEquals(2L, metadata.logEndOffset());
        assertFalse(metadata.isFull());
        room(10 * MIB);
        assertTrue(metadata.isFull());
        assertThrows(
                DiskFullException.class, () -> metadata.appendAsLeader(fixture.batch(1, 10), 0, AppendContext.CLIENT));
    }

    @Test
    void shouldTakeAnErrorOfRoomForNoFailureOfTheDisk() {
        // When
        ApiException full = dir.failed("Error while appending", new IOException("No space left on device"));

        // Then
        assertInstanceOf(DiskFullException.class, full);
        assertFalse(dir.isOffline());
        assertThrows(DiskFullException.class, () -> append(1));
        fixture.now += 10_000;
        room(500 * MIB);
        assertEquals(1L, append(1).firstOffset());
        dir.failed("Error", new NoSpace.ForceFailedException("fsync", new IOException("No space left on device")));
        assertTrue(dir.isOffline(), "what an fsync lost is lost");
    }
}
