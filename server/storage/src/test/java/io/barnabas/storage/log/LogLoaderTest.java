package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.files.SimFileSystem;
import io.barnabas.common.files.SimVolume;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.EmptiedBatch;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.encryption.KeyUnavailableException;
import io.barnabas.storage.log.checkpoint.LeaderEpochCheckpointFile;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.log.index.AbortedTxn;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.log.segment.LogSegment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files are those of a log with one record in each of the segments 0 to 3. Each record has its offset as leader epoch. */
class LogLoaderTest {
    private static final Map<String, String> CONFIG = Map.of("segment.bytes", "1000", "segment.index.bytes", "120");

    private final SimVolume volume = new SimVolume(Time.SYSTEM);
    private final LogFixture fixture = new LogFixture(new SimFileSystem(volume).getPath("/logs"));
    private UnifiedLog log;

    @BeforeEach
    void write() throws IOException {
        log = fixture.create(CONFIG);
        for (int epoch = 0; epoch < 4; epoch++) {
            log.appendAsLeader(fixture.batch(1, 600), epoch);
        }
        log.flush();
        log.close();
    }

    @AfterEach
    void close() {
        log.lifecycle().closeHandlers();
    }

    private Path file(long offset, String suffix) {
        return LogFileNames.file(fixture.directory(), offset, suffix);
    }

    private void load(long recoveryPoint, long logStartOffset, boolean clean) throws IOException {
        log = fixture.load(CONFIG, new LogLoader.Checkpoint(recoveryPoint, logStartOffset, 0, clean));
    }

    private LogLoader loaderAfterACrash(long recoveryPoint) {
        LogLoader.Checkpoint checkpoint = new LogLoader.Checkpoint(recoveryPoint, 0, 0, false);
        return new LogLoader(fixture.context(), fixture.directory(), LogConfig.of(CONFIG), checkpoint);
    }

    private List<Long> offsetsOf(String suffix) throws IOException {
        return fixture.files().stream()
                .filter(name -> name.endsWith(suffix))
                .map(LogFileNames::offset)
                .toList();
    }

    @Test
    void shouldTellHowMuchItHasToRecover() throws IOException {
        // Given
        long bytes = Files.size(file(0, LogFileNames.LOG));
        LogLoader loader = loaderAfterACrash(1);
        List<Integer> remaining = new ArrayList<>();
        loader.setProgressListener(remaining::add);

        // When, then
        log = loader.load();
        assertEquals(List.of(3, 2, 1), remaining);
        assertEquals(3 * bytes, log.flusher().unflushedBytes());
    }

    @Test
    void shouldChangeNoFileAfterACleanStop() throws IOException {
        // Given a segment that a compaction has emptied. It needs neither an index nor the next snapshot
        Files.write(file(1, LogFileNames.LOG), new byte[0]);
        Files.write(file(1, LogFileNames.TIME_INDEX), new byte[0]);
        load(4, 0, true);
        log.close();
        Files.deleteIfExists(file(1, LogFileNames.INDEX));
        Files.delete(file(2, LogFileNames.SNAPSHOT));
        long changes = volume.changes();

        // When
        load(4, 0, true);

        // Then
        assertEquals(changes, volume.changes());
    }

    @Test
    void shouldLeaveNothingToReadForTheFirstAppend() throws IOException {
        load(4, 0, true);
        List<String> reads = new ArrayList<>();
        volume.emptyPageCache();
        volume.setDeviceReadListener(reads::add);

        log.appendAsLeader(fixture.batch(1, 1), 3);

        assertEquals(List.of(), reads);
    }

    @Test
    void shouldCloseTheSegmentsOfALoadThatIsAbandoned() throws IOException {
        LogLoader loader = loaderAfterACrash(0);
        log = loader.load();
        assertTrue(log.logSegments().stream().allMatch(LogSegment::isOpen));

        loader.abandon();

        assertFalse(log.logSegments().stream().anyMatch(LogSegment::isOpen));
    }

    @Test
    void shouldRecoverAllEpochsAndSnapshotsIfTheRecoveryPointIsNegative() throws IOException {
        Files.delete(fixture.directory().resolve("leader-epoch-checkpoint"));

        load(-1, 0, false);

        assertEquals(0, log.recoveryPoint());
        assertEquals(
                List.of(new EpochEntry(0, 0), new EpochEntry(1, 1), new EpochEntry(2, 2), new EpochEntry(3, 3)),
                log.leaderEpochCache().epochEntries());
        assertEquals(List.of(1L, 2L, 3L), offsetsOf(LogFileNames.SNAPSHOT));
    }

    @Test
    void shouldKeepOnlyTheSnapshotsOfItsSegmentsAndOfTheLastStop() throws IOException {
        Files.delete(file(1, LogFileNames.LOG));
        Files.delete(file(2, LogFileNames.SNAPSHOT));

        load(4, 0, true);

        assertEquals(List.of(3L, 4L), offsetsOf(LogFileNames.SNAPSHOT));
        LogFixture.locked(
                log,
                () -> assertEquals(Optional.empty(), log.producers.snapshots().file(2)));
    }

    @Test
    void shouldMarkTheLogAgainIfTheRecoveryFindsAnErasedBatch() throws IOException {
        // Given
        Path mark = fixture.directory().resolve(LogFileNames.EMPTY_BATCHES);
        loaderAfterACrash(0).load().close();
        assertFalse(Files.exists(mark));
        RecordBatch batch = new RecordBatch(ByteBuffer.wrap(Files.readAllBytes(file(1, LogFileNames.LOG))), 0);
        byte[] erased = new byte[RecordBatch.RECORD_BATCH_OVERHEAD];
        EmptiedBatch.erased(batch).buffer().get(erased);
        Files.write(file(1, LogFileNames.LOG), erased);

        // When
        load(0, 0, false);

        // Then
        assertTrue(Files.exists(mark));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldBuildATransactionIndexAgainThatDoesNotFitItsChecksum(boolean crashesAgain) throws IOException {
        // Given a flushed index that names another producer
        load(4, 0, true);
        log.appendAsLeader(LogFixture.producer(9, 0, true, 1, fixture.now), 3);
        EndTransactionMarker abort = new EndTransactionMarker(ControlRecordType.ABORT, 0);
        MemoryRecords marker = MemoryRecords.withEndTransactionMarker(0, fixture.now, 9, (short) 0, abort);
        log.appendAsLeader(marker, 3, AppendContext.COORDINATOR);
        log.flush();
        log.close();
        byte[] index = Files.readAllBytes(file(3, LogFileNames.TXN_INDEX));
        index[9] ^= 1;
        Files.write(file(3, LogFileNames.TXN_INDEX), index);

        // When
        if (crashesAgain) {
            loaderAfterACrash(6).begin();
            // The checksums are never flushed.
            Files.delete(fixture.directory().resolve("txnindex-checkpoint"));
        }
        load(6, 0, false);

        // Then
        assertEquals(
                List.of(new AbortedTxn(9, 4, 5, 6)),
                log.logSegments().get(3).txnIndex().allAbortedTxns());
    }

    @Test
    void shouldDropZerosFromATransactionIndexEvenAfterACleanStop() throws IOException {
        Files.write(file(3, LogFileNames.TXN_INDEX), new byte[AbortedTxn.SIZE]);

        load(4, 0, true);

        assertEquals(List.of(), log.logSegments().get(3).txnIndex().allAbortedTxns());
    }

    @Test
    void shouldDeleteAllSegmentsIfTheyEndBelowTheLogStart() throws IOException {
        Files.delete(fixture.directory().resolve("leader-epoch-checkpoint"));

        load(4, 5, true);

        assertEquals(List.of(5L), offsetsOf(LogFileNames.LOG));
        assertEquals(List.of(), log.leaderEpochCache().epochEntries());
        assertEquals(5, fixture.append(log, 1, 1).firstOffset());
        assertEquals(List.of(5L), LogFixture.offsets(log, 5));
    }

    @Test
    void shouldKeepNoEpochsAndSnapshotsOfSegmentsThatEndBelowTheLogStart() throws IOException {
        // Given snapshots at the offsets 0 to 4
        Files.write(file(0, LogFileNames.SNAPSHOT), Files.readAllBytes(file(1, LogFileNames.SNAPSHOT)));
        Files.delete(fixture.directory().resolve("leader-epoch-checkpoint"));
        Files.delete(file(3, LogFileNames.LOG));

        // When
        load(3, 4, true);

        // Then
        assertEquals(List.of(), new LeaderEpochCheckpointFile(fixture.directory()).read());
        assertEquals(List.of(), offsetsOf(LogFileNames.SNAPSHOT));
    }

    @Test
    void shouldKeepTheSegmentsIfTheyEndAtTheLogStart() throws IOException {
        Files.delete(fixture.directory().resolve("leader-epoch-checkpoint"));

        load(4, 4, true);

        assertEquals(4, log.logStartOffset());
        assertEquals(List.of(0L, 1L, 2L, 3L), offsetsOf(LogFileNames.LOG));
    }

    @ParameterizedTest
    @CsvSource({"2, 2", "4, 0"})
    void shouldAcceptALogStartAboveTheFirstEpochOnlyWhereAnotherBegins(long checkpointed, long start)
            throws IOException {
        load(4, checkpointed, true);

        assertEquals(start, log.logStartOffset());
        assertEquals(start, log.leaderEpochCache().epochEntries().get(0).startOffset());
    }

    @ParameterizedTest
    @CsvSource({"1, 2, true", "1, 1, false", "0, 4, false", "3, 4, false"})
    void shouldTakeAnIndexWithoutItsSegmentForAGapOnlyBetweenFlushedSegments(
            long removed, long recoveryPoint, boolean gap) throws IOException {
        Files.delete(fixture.directory().resolve(SegmentList.NAME));
        Files.delete(file(removed, LogFileNames.LOG));
        Files.write(file(removed, LogFileNames.TXN_INDEX), new byte[0]);

        load(recoveryPoint, 0, false);

        assertEquals(gap, log.repair().hasGaps());
        for (String index : List.of(LogFileNames.INDEX, LogFileNames.TIME_INDEX, LogFileNames.TXN_INDEX)) {
            assertFalse(Files.exists(file(removed, index)), index);
        }
    }

    @Test
    void shouldForgetAGapBelowTheLogStart() throws IOException {
        Files.delete(file(1, LogFileNames.LOG));

        load(4, 2, true);

        assertFalse(log.repair().hasGaps());
    }

    @Test
    void shouldDeleteTheFilesBehindADamagedBatch() throws IOException {
        Files.write(file(1, LogFileNames.LOG), new byte[100]);
        Files.write(file(3, LogFileNames.UNFLUSHED), new byte[0]);

        load(0, 0, false);

        assertEquals(1, log.logEndOffset());
        assertEquals(
                List.of(),
                fixture.files().stream()
                        .filter(name -> LogFileNames.offset(name) > 1)
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1})
    void shouldBuildTheIndexesOfAFlushedSegmentAgain(long offset) throws IOException {
        byte[] times = Files.readAllBytes(file(offset, LogFileNames.TIME_INDEX));
        Files.delete(file(offset, LogFileNames.INDEX));
        Files.delete(file(offset, LogFileNames.TIME_INDEX));
        Files.delete(file(2, LogFileNames.SNAPSHOT));

        load(4, 0, true);
        log.close();

        assertArrayEquals(times, Files.readAllBytes(file(offset, LogFileNames.TIME_INDEX)));
    }

    @Test
    void shouldBuildTheIndexesAgainIfAnEarlierLoadHasEndedDuringThat(@TempDir Path root) throws IOException {
        // Given a segment with so many batches that its index files are written while they are built
        Map<String, String> config = Map.of("index.interval.bytes", "1");
        LogFixture large = new LogFixture(root);
        log = large.create(config);
        for (int i = 0; i < 1000; i++) {
            large.now++;
            large.append(log, 1, 1);
        }
        log.close();
        Files.delete(LogFileNames.file(large.directory(), 0, LogFileNames.INDEX));
        LogLoader.Checkpoint clean = new LogLoader.Checkpoint(1000, 0, 0, true);
        int[] batches = {0};
        LogLoader stopped = new LogLoader(
                large.context(), large.directory(), LogConfig.of(config), clean, () -> batches[0]++ > 900);
        assertThrows(LoadCancelledException.class, stopped::load);
        stopped.abandon();

        // When
        log = large.load(config, clean);

        // Then
        assertEquals(large.now, log.logSegments().get(0).largestTimestamp());
        assertEquals(Set.of(), LogFileNames.offsets(large.files(), LogFileNames.INDEXING));
    }

    @Test
    void shouldLoadAPlainSegmentWithHighOffsetsInALogThatHasAKey(@TempDir Path other) throws IOException {
        try (RewrittenLogs logs = new RewrittenLogs(other).start()) {
            // Given
            logs.log().truncateFullyAndStartAt(5_000_000_000L);
            logs.append(1, "plain");
            logs.encrypt(true);
            logs.log().encryption().updateKey();
            logs.close();

            // When, then
            assertEquals(List.of("5000000000:plain"), logs.start().records());
        }
    }

    @ParameterizedTest
    @CsvSource({"-2147483649, false", "-2147483648, true", "2147483647, true", "2147483648, false"})
    void shouldTakeASegmentForPlainOnlyIfItsFirstOffsetIsNearItsBase(long distance, boolean plain, @TempDir Path other)
            throws IOException {
        try (RewrittenLogs logs = new RewrittenLogs(other).start()) {
            // Given a flushed segment in a log that has a key
            long base = 5_000_000_000L;
            logs.log().truncateFullyAndStartAt(base);
            logs.append(1, "plain");
            logs.encrypt(true);
            logs.log().encryption().updateKey();
            Path segment = LogFileNames.file(logs.log().directory(), base, LogFileNames.LOG);
            ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(segment));
            Files.write(segment, bytes.putLong(0, base + distance).array());

            // When, then
            LogLoader.Checkpoint flushed = new LogLoader.Checkpoint(base + 1, base, base, true);
            LogLoader loader =
                    new LogLoader(logs.log().local.context(), segment.getParent(), LogConfig.of(CONFIG), flushed);
            if (plain) {
                assertDoesNotThrow(loader::begin);
            } else {
                assertThrows(KeyUnavailableException.class, loader::begin);
            }
        }
    }
}
