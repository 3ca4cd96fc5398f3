package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.checkpoint.PartitionMetadataFile;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.manager.LogManager;
import io.barnabas.storage.manager.LogManagers;
import io.barnabas.storage.validation.AppendOrigin;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Another program removes or empties files of a log that has one record in each of the segments 0 to 3. */
class MissingFilesTest {
    private static final Uuid ID = new Uuid(1, 2);

    @TempDir
    Path root;

    private LogFixture fixture;
    private LogManager manager;
    private TopicPartition tp = LogFixture.TP;
    private UnifiedLog log;

    @BeforeEach
    void setUp() throws IOException {
        fixture = new LogFixture(root);
        start();
        fill();
    }

    @AfterEach
    void close() {
        manager.close();
    }

    private void start() throws IOException {
        manager = new LogManager(
                LogManagers.settings(List.of(root)), LogConfig.of(Map.of()), fixture.scheduler, fixture.time);
        LogManagers.start(manager, topic -> Map.of("segment.bytes", "1000"));
        log = manager.getOrCreateLog(tp, Optional.of(ID), true);
    }

    private void restart() throws IOException {
        fixture.scheduler.runAll();
        manager.close();
        start();
    }

    private void fill() throws IOException {
        for (int i = 0; i < 4; i++) {
            fixture.append(log, 1, 600);
            fixture.now += 10;
        }
        restart();
    }

    private void remove(long baseOffset, String... suffixes) throws IOException {
        for (String suffix : suffixes) {
            Files.delete(LogFileNames.file(log.directory(), baseOffset, suffix));
        }
    }

    private void overwrite(long baseOffset, int bytes, String... suffixes) throws IOException {
        for (String suffix : suffixes) {
            Files.write(LogFileNames.file(log.directory(), baseOffset, suffix), new byte[bytes]);
        }
    }

    private void expectReadFails(long offset, FetchIsolation isolation) {
        ApiException e = assertThrows(ApiException.class, () -> log.read(offset, 1, isolation, true));
        assertEquals(Errors.KAFKA_STORAGE_ERROR, e.error());
        fixture.scheduler.runAll();
    }

    @Test
    void shouldFailOnlyTheReadsOfAGapAlsoAfterARestart() throws IOException {
        // Given
        long timestamp = log.offsetForTimestamp(fixture.now - 30).timestamp();
        restart();
        remove(1, ".log", ".index", ".timeindex");

        // When
        expectReadFails(1, FetchIsolation.LOG_END);
        fixture.append(log, 1, 10);
        restart();

        // Then
        expectReadFails(1, FetchIsolation.LOG_END);
        assertThrows(ApiException.class, () -> log.offsetForTimestamp(timestamp));
        assertTrue(log.read(0, 1, FetchIsolation.TXN_COMMITTED, true).records().sizeInBytes() > 0);
        assertEquals(List.of(2L, 3L, 4L), LogFixture.offsets(log, 2));
        log.maybeIncrementLogStartOffset(2);
        assertFalse(log.repair().hasGaps());
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "__consumer_offsets"})
    void shouldKeepTheLogStartUntilItIsToldAndAlwaysForACoordinator(String topic) throws IOException {
        // Given
        tp = new TopicPartition(topic, 1);
        log = manager.getOrCreateLog(tp, Optional.of(ID), true);
        fill();
        remove(0, ".log");

        // When: nobody reads it before the stop
        restart();
        assertEquals(0, log.logStartOffset());
        expectReadFails(0, FetchIsolation.LOG_END);
        log.repair().skipGaps();

        // Then
        assertEquals(topic.equals("orders") ? 1 : 0, log.logStartOffset());
        assertEquals(!topic.equals("orders"), log.repair().hasGaps());
    }

    /** One byte is what {@code echo > FILE} leaves. */
    @ParameterizedTest
    @CsvSource({"orders, 0, 2", "orders, 1, 2", "__consumer_offsets, 0, 0"})
    void shouldTakeSegmentsThatWereEmptiedDuringAStopForMissing(String topic, int bytes, long start)
            throws IOException {
        // Given
        tp = new TopicPartition(topic, 1);
        log = manager.getOrCreateLog(tp, Optional.of(ID), true);
        fill();
        manager.close();
        overwrite(0, bytes, ".log");
        overwrite(1, bytes, ".log");

        // When
        start();
        assertTrue(log.repair().hasGaps());
        assertEquals(0, log.logStartOffset());
        log.repair().skipGaps();

        // Then
        assertEquals(start, log.logStartOffset());
        assertEquals(start == 0, log.repair().hasGaps());
        assertEquals(List.of(2L, 3L), LogFixture.offsets(log, 2));
    }

    @ParameterizedTest
    @CsvSource({"0, .log, 1", "0, .log .index .timeindex, 1", "1, .log, 0"})
    void shouldKeepTheDirectoryOnlineWhenAnOpenSegmentIsEmptied(long offset, String suffixes, long start)
            throws IOException {
        // Given
        log.read(offset, 1, FetchIsolation.LOG_END, true);
        overwrite(offset, 0, suffixes.split(" "));

        // When
        expectReadFails(offset, FetchIsolation.LOG_END);
        log.repair().skipGaps();

        // Then: only a gap in the middle stays
        assertFalse(log.logDir().isOffline());
        assertEquals(start, log.logStartOffset());
        assertEquals(offset == 1, log.repair().hasGaps());
    }

    @Test
    void shouldNotPassForWholeWithAnEmptiedSegmentThatNobodyHasRead() throws IOException {
        // Given
        overwrite(0, 0, ".log");

        // When / Then
        assertThrows(ApiException.class, () -> log.offsetForTimestamp(OffsetQuery.MAX_TIMESTAMP));
        assertThrows(ApiException.class, () -> log.offsetForTimestamp(OffsetQuery.EARLIEST));
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "true, 2"})
    void shouldPassASegmentThatCompactionHasEmptiedOnlyTogetherWithAGap(boolean gap, long start) throws IOException {
        // Given
        manager.close();
        overwrite(0, 0, ".log", ".index", ".timeindex");
        if (gap) {
            overwrite(1, 0, ".log");
        }

        // When
        start();
        assertEquals(gap, log.repair().hasGaps());
        log.repair().skipGaps();

        // Then
        assertEquals(start, log.logStartOffset());
        assertFalse(log.repair().hasGaps());
    }

    @Test
    void shouldNotReadOverAGapToAnEmptyLastSegment() throws IOException {
        // Given a follower's segment 3 whose end compaction has removed, a gap from 9 to 10, and an empty segment 10
        MemoryRecords fetched = fixture.batch(1, 10);
        fetched.batches().forEach(batch -> batch.setLastOffset(8));
        log.appendAsFollower(fetched);
        fixture.append(log, 1, 600);
        fixture.append(log, 1, 600);
        log.truncateTo(10);
        log.logSegments().get(3).truncateTo(8);
        restart();
        remove(9, ".log");
        restart();

        // When / Then
        expectReadFails(4, FetchIsolation.LOG_END);
    }

    @Test
    void shouldNotGiveAConsumerAStartThatIsMissing() throws IOException {
        // Given
        remove(0, ".log");

        // When / Then: before the repair, and after it
        assertThrows(ApiException.class, () -> log.offsetForTimestamp(OffsetQuery.EARLIEST));
        fixture.scheduler.runAll();
        assertThrows(ApiException.class, () -> log.offsetForTimestamp(OffsetQuery.EARLIEST));
        log.repair().skipGaps();
        assertEquals(1, log.offsetForTimestamp(OffsetQuery.EARLIEST).offset());
    }

    @Test
    void shouldNotNameTheLargestTimestampOfALogWithAGap() throws IOException {
        // Given
        remove(1, ".log");

        // When / Then: before the repair, and after it
        assertThrows(ApiException.class, () -> log.offsetForTimestamp(OffsetQuery.MAX_TIMESTAMP));
        fixture.scheduler.runAll();
        assertThrows(ApiException.class, () -> log.offsetForTimestamp(OffsetQuery.MAX_TIMESTAMP));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 2, 9})
    void shouldForgetAGapThatIsTruncated(long offset) throws IOException {
        // Given a gap from 1 to 2
        remove(1, ".log");
        remove(2, ".log");
        restart();

        // When
        if (offset < log.logEndOffset()) {
            log.truncateTo(offset);
        } else {
            log.truncateFullyAndStartAt(offset);
        }

        // Then
        assertFalse(log.repair().hasGaps());
        assertEquals(offset == 2 ? 1 : offset, log.logEndOffset());
        restart();
        assertFalse(log.repair().hasGaps());
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 2})
    void shouldSetATailAsideThatLacksASegment(long missing) throws IOException {
        // Given
        remove(missing, ".log");
        log.doubtTail();

        // When
        log.setAsideFrom(0);

        // Then
        assertFalse(log.logDir().isOffline());
        List<String> saved = LogFileNames.list(manager.strays().all().get(0).path());
        assertEquals(3, saved.stream().filter(name -> name.endsWith(".log")).count());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReportALossAtTheNextStartIfNoLogHasReplacedADamagedOne(boolean replaced) throws IOException {
        // Given
        remove(1, ".log");
        restart();
        manager.setAside(log);
        if (replaced) {
            manager.getOrCreateLog(tp, Optional.of(ID), true);
            manager.advanceRecoveryPoints();
            manager.asyncDelete(tp);
        }

        // When
        restart();

        // Then
        assertEquals(!replaced, manager.atStart().get(0).mayHaveLost());
    }

    @Test
    void shouldWriteARolledSegmentAgainThatIsStillOpen() throws IOException {
        // Given
        log.read(1, 1, FetchIsolation.LOG_END, true);
        remove(1, ".log", ".index", ".timeindex");

        // When
        restart();

        // Then
        assertFalse(log.repair().hasGaps());
        assertEquals(List.of(0L, 1L, 2L, 3L), LogFixture.offsets(log, 0));
    }

    @Test
    void shouldDeleteASegmentThatIsMissing() throws IOException {
        // Given
        remove(0, ".log", ".index", ".timeindex");
        log.maybeIncrementLogStartOffset(2);

        // When / Then
        log.updateConfig(LogConfig.of(Map.of("retention.ms", "-1")));
        assertEquals(2, log.deleteOldSegments());
        assertFalse(log.logDir().isOffline());
    }

    @Test
    void shouldRestoreTheDirectoryWithItsTopicIdAndActiveSegment() throws IOException {
        // Given
        PlatformFiles.deleteTree(log.directory());

        // When
        expectReadFails(0, FetchIsolation.LOG_END);
        log.repair().skipGaps();
        assertEquals(Optional.of(ID), new PartitionMetadataFile(log.directory()).read());
        fixture.append(log, 1, 10);
        restart();

        // Then
        assertEquals(List.of(3L, 4L), LogFixture.offsets(log, log.logStartOffset()));
    }

    @Test
    void shouldTreatAMissingLogDirectoryAsAFailedDisk() throws IOException {
        // Given
        Files.delete(root.resolve(".lock"));
        PlatformFiles.deleteTree(log.directory());

        // When
        expectReadFails(0, FetchIsolation.LOG_END);

        // Then
        assertTrue(log.logDir().isOffline());
    }

    @Test
    void shouldNotCutADamagedSegmentToBuildItsIndex() throws IOException {
        // Given
        Path segment = LogFileNames.file(log.directory(), 1, ".log");
        byte[] bytes = Files.readAllBytes(segment);
        bytes[100] ^= 1;
        Files.write(segment, bytes);
        remove(1, ".index");

        // When it is noticed while the broker runs, and at its start
        log.repair().check();
        assertEquals(4, fixture.append(log, 1, 600).firstOffset());
        ApiException offline = assertThrows(ApiException.class, this::restart);

        // Then
        assertEquals(Errors.KAFKA_STORAGE_ERROR, offline.error());
        assertFalse(manager.areAllOffline());
        assertArrayEquals(bytes, Files.readAllBytes(segment));
    }

    @Test
    void shouldFindATimeWithoutTheTimeIndex() throws IOException {
        // Given
        remove(1, ".timeindex");

        // When / Then
        assertEquals(1, log.offsetForTimestamp(fixture.now - 30).offset());
    }

    @Test
    void shouldRebuildATransactionIndexInsteadOfServingAbortedRecords() throws IOException {
        // Given
        log.appendAsLeader(LogFixture.producer(7, 0, true, 1, fixture.now), 0, AppendContext.CLIENT);
        RecordBatchBuilder marker = new RecordBatchBuilder(Compression.NONE)
                .producerState(7, (short) 0, RecordBatch.NO_SEQUENCE)
                .transactional(true)
                .control(true);
        marker.appendControlRecord(fixture.now, ControlRecordType.ABORT, ByteBuffer.allocate(6));
        log.appendAsLeader(marker.build(), 0, new AppendContext(AppendOrigin.COORDINATOR, null));
        fixture.append(log, 1, 600);
        restart();
        remove(3, ".txnindex");

        // When
        expectReadFails(4, FetchIsolation.TXN_COMMITTED);

        // Then
        FetchDataInfo read = log.read(4, 1000, FetchIsolation.TXN_COMMITTED, true);
        assertEquals(1, read.abortedTransactions().size());
        assertFalse(log.repair().hasGaps());
    }
}
