package io.barnabas.storage.log;

import static io.barnabas.storage.log.FetchIsolation.HIGH_WATERMARK;
import static io.barnabas.storage.log.FetchIsolation.LOG_END;
import static io.barnabas.storage.log.FetchIsolation.TXN_COMMITTED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.EmptiedBatch;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.file.PageCache;
import io.barnabas.storage.log.index.AbortedTxn;
import io.barnabas.storage.log.segment.CachedRange;
import io.barnabas.storage.log.segment.LogSegment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link UnifiedLog#tryRead}. Preparations run when the test says so. */
@Tag("slow")
class NonBlockingReaderTest {
    private static final int ALL = Integer.MAX_VALUE;

    private LogFixture fixture;
    private UnifiedLog log;
    private int notifications;

    @BeforeEach
    void create(@TempDir Path root) throws IOException {
        fixture = new LogFixture(root);
        log = fixture.create(Map.of());
        log.setReadListener(() -> notifications++);
    }

    @AfterEach
    void close() {
        log.lifecycle().closeHandlers();
    }

    private void append(int batches, int valueSize) {
        for (int i = 0; i < batches; i++) {
            fixture.append(log, 1, valueSize);
        }
    }

    private void age() {
        fixture.now += TimeUnit.NANOSECONDS.toMillis(PageCache.LIFETIME_NS);
    }

    private FetchDataInfo tryRead(long offset, int maxBytes) {
        return log.tryRead(offset, maxBytes, HIGH_WATERMARK, true, ALL);
    }

    private FetchDataInfo readWhenReady(long offset, int maxBytes, FetchIsolation isolation) {
        for (int attempt = 0; attempt < 10; attempt++) {
            FetchDataInfo read = log.tryRead(offset, maxBytes, isolation, true, ALL);
            if (read.pending() == null) {
                return read;
            }
            fixture.readers.runAll();
        }
        throw new AssertionError("Offset " + offset + " does not become ready");
    }

    private void assertLikeBlockingRead(long offset, int maxBytes, FetchDataInfo read) throws IOException {
        assertNull(read.pending());
        assertEquals(
                LogFixture.memory(log.read(offset, maxBytes, HIGH_WATERMARK, true))
                        .buffer(),
                LogFixture.memory(read).buffer());
    }

    @Test
    void shouldReadNewRecordsDirectlyAlsoAfterAnIdleTime() throws IOException {
        append(100, 1_000);
        assertLikeBlockingRead(3, 10_000, tryRead(3, 10_000));

        age();
        append(2, 10);
        log.updateHighWatermark(101);

        assertLikeBlockingRead(100, 10_000, tryRead(100, 10_000));
        assertEquals(0, tryRead(101, 10_000).records().sizeInBytes());
        assertEquals(0, fixture.readers.waiting());
    }

    @Test
    void shouldSayThatWaitingAddsNothingToAReadAtItsByteLimit() {
        append(10, 1_000);

        for (int i = 0; i < 2; i++) {
            assertTrue(readWhenReady(0, 5_000, HIGH_WATERMARK).endsEarly());
            assertTrue(log.tryRead(0, 500, HIGH_WATERMARK, false, ALL).endsEarly(), "the first batch does not fit");
            assertFalse(readWhenReady(7, 5_000, HIGH_WATERMARK).endsEarly());
            assertFalse(log.tryRead(0, 0, LOG_END, false, ALL).endsEarly(), "a throttled follower");
            age();
        }
    }

    @Test
    void shouldSayThatWaitingAddsNothingToAReadBeforeAnotherVisibleSegment() {
        // Given two segments
        log.updateConfig(LogConfig.of(Map.of("segment.bytes", "1500")));
        append(2, 1_000);

        // When only followers may read the second
        log.updateHighWatermark(1);

        // Then
        assertTrue(readWhenReady(0, 5_000, LOG_END).endsEarly());
        assertFalse(readWhenReady(1, 5_000, LOG_END).endsEarly());
        assertFalse(readWhenReady(0, 5_000, HIGH_WATERMARK).endsEarly());
    }

    @Test
    void shouldEndAPreparationWhoseAssertionFails() {
        // Given
        append(3, 10);
        age();
        tryRead(1, 1_000);

        // When
        assertThrows(AssertionError.class, () -> ThreadRules.runAsEventLoop(fixture.readers::runAll));

        // Then
        assertEquals(1, notifications);
        assertThrows(IllegalStateException.class, () -> tryRead(1, 1_000));
    }

    @Test
    void shouldPrepareEvenNewRecordsWhileTheDiskIsStalled() throws IOException {
        // Given
        append(3, 10);
        DiskWatch watch = log.logDir().watch();
        watch.begin();
        while (!watch.state().isStalled()) {
            watch.tick(30_000, probe -> {}, () -> {});
        }
        watch.end();

        // When
        FetchDataInfo first = tryRead(1, 1_000);
        fixture.readers.runAll();

        // Then
        assertNotNull(first.pending());
        assertLikeBlockingRead(1, 1_000, tryRead(1, 1_000));
    }

    @Test
    void shouldPrepareOldRecordsOnceAndNotify() throws IOException {
        append(3, 10);
        age();

        assertTrue(tryRead(1, 1_000).pending().isNew());
        assertFalse(tryRead(1, 1_000).pending().isNew());
        assertEquals(0, notifications);
        fixture.readers.runAll();

        assertEquals(1, notifications);
        assertLikeBlockingRead(1, 1_000, tryRead(1, 1_000));
        assertLikeBlockingRead(2, 1_000, tryRead(2, 1_000));
    }

    @Test
    void shouldPrepareAgainWhatMayHaveLeftThePageCache() {
        append(3, 10);
        age();
        readWhenReady(0, 1_000, HIGH_WATERMARK);

        age();

        assertTrue(tryRead(0, 1_000).pending().isNew());
    }

    @Test
    void shouldTreatTheTailAsColdAfterARestart() throws IOException {
        append(3, 10);
        log.close();

        log = fixture.loadClean(Map.of(), 3);

        assertNotNull(tryRead(2, 1_000).pending());
    }

    @Test
    void shouldAddNewRecordsToPreparedOnes() throws IOException {
        append(3, 10);
        age();
        readWhenReady(0, 1_000, HIGH_WATERMARK);

        append(2, 10);

        assertLikeBlockingRead(0, 1_000, tryRead(0, 1_000));
    }

    @Test
    void shouldReadAheadOfASequentialReader() throws IOException {
        append(400, 1_000);
        age();
        readWhenReady(0, 10_000, HIGH_WATERMARK);

        int fetches = 0;
        for (long offset = 0; offset < 400; fetches++) {
            FetchDataInfo read = tryRead(offset, 10_000);
            assertLikeBlockingRead(offset, 10_000, read);
            offset = endOf(read);
            fixture.readers.runAll();
        }

        assertTrue(notifications < fetches / 2, notifications + " preparations for " + fetches + " fetches");
    }

    @Test
    void shouldNotReadFarAheadOfAReaderThatStays() {
        append(400, 1_000);
        age();

        for (int i = 0; i < 10; i++) {
            readWhenReady(0, 10_000, HIGH_WATERMARK);
            fixture.readers.runAll();
        }

        assertNotNull(tryRead(20, 1).pending());
    }

    @Test
    void shouldKeepOldRecordsAndTheirReadAheadWithinTheLimitForPreparations() {
        append(400, 1_000);
        age();

        for (int i = 0; i < 10; i++) {
            log.tryRead(0, ALL, HIGH_WATERMARK, true, 10_000);
            fixture.readers.runAll();
        }

        FetchDataInfo read = log.tryRead(0, ALL, HIGH_WATERMARK, true, 10_000);
        assertEquals(10_000, read.records().sizeInBytes());
        assertTrue(read.endsEarly());
        assertNotNull(tryRead(20, 1).pending());
    }

    @Test
    void shouldLimitTheUnfinishedPreparationsOfALog() {
        append(100, 10);
        age();

        assertEquals(0, log.tryRead(0, 100, HIGH_WATERMARK, true, 0).pending().bytes());
        assertEquals(0, fixture.readers.waiting());
        for (int offset = 0; offset < 100; offset++) {
            assertNotNull(tryRead(offset, 100).pending());
        }

        assertEquals(NonBlockingReader.MAX_UNFINISHED, fixture.readers.waiting());
    }

    @Test
    void shouldAllowOnePreparationPerLogInABusyDirectory() {
        append(3, 10);
        age();
        fixture.dir.readers(HIGH_WATERMARK).execute((int) DiskReaders.BUSY_BYTES, () -> {});

        assertTrue(tryRead(0, 1).pending().isNew());
        assertFalse(tryRead(2, 1).pending().isNew());
    }

    @Test
    void shouldPrepareForAFollowerWhileConsumersAreAtTheirLimits() {
        append(100, 10);
        age();
        for (int offset = 0; offset < NonBlockingReader.MAX_UNFINISHED; offset++) {
            tryRead(offset, 100);
        }
        fixture.dir.readers(HIGH_WATERMARK).execute((int) DiskReaders.BUSY_BYTES, () -> {});

        assertTrue(log.tryRead(98, 100, LOG_END, true, ALL).pending().isNew());
        assertTrue(log.tryRead(99, 100, LOG_END, true, ALL).pending().isNew());
    }

    @Test
    void shouldDropTheOldestPreparationsAtTheMemoryLimit() {
        append(3, 10);
        age();
        readWhenReady(0, 1_000, HIGH_WATERMARK);

        fixture.dir
                .readers(HIGH_WATERMARK)
                .keep(fixture.time.nanoseconds(), (int) DiskReaders.MAX_HEAP_BYTES, () -> {});

        assertNotNull(tryRead(0, 1_000).pending());
    }

    @Test
    void shouldNotServePreparedRecordsAfterATruncation() throws IOException {
        append(5, 100);
        age();
        readWhenReady(0, 10_000, HIGH_WATERMARK);

        log.truncateTo(2);
        append(5, 7);

        assertLikeBlockingRead(0, 10_000, readWhenReady(0, 10_000, HIGH_WATERMARK));
    }

    @Test
    void shouldNotServePreparedRecordsAboveALoweredHighWatermark() throws IOException {
        append(5, 100);
        age();
        readWhenReady(0, 10_000, HIGH_WATERMARK);

        log.updateHighWatermark(2);

        assertEquals(2, endOf(readWhenReady(0, 10_000, HIGH_WATERMARK)));
    }

    @Test
    void shouldPassALongRunOfErasedBatchesWhileTheLogGrows() throws IOException {
        RecordBatch erased = EmptiedBatch.erased(fixture.batch(1, 1).firstBatch());
        ByteBuffer run = ByteBuffer.allocate(100_001 * erased.sizeInBytes());
        for (int offset = 0; run.hasRemaining(); offset++) {
            erased.setBaseOffset(offset);
            run.put(erased.buffer());
        }
        log.appendAsFollower(new MemoryRecords(run.flip()));
        append(1, 10);
        tryRead(0, 1_000);
        fixture.readers.runAll();

        append(1, 10);

        assertEquals(100_000, endOf(tryRead(0, 1_000)));
    }

    @Test
    void shouldReportDamageAndTryAgainLater() throws IOException {
        append(3, 10);
        age();
        LogSegment segment = log.logSegments().get(0);
        byte[] whole = Files.readAllBytes(segment.logFile());
        byte[] damaged = whole.clone();
        damaged[segment.positionOf(1) + RecordBatch.HEADER_SIZE_UP_TO_MAGIC - 1] = 9;
        Files.write(segment.logFile(), damaged);

        assertEquals(
                whole.length, readWhenReady(0, 1_000, HIGH_WATERMARK).records().sizeInBytes());
        assertThrows(CorruptRecordException.class, () -> readWhenReady(1, 1_000, HIGH_WATERMARK));

        Files.write(segment.logFile(), whole);
        fixture.now += TimeUnit.NANOSECONDS.toMillis(PreparedRead.FAILURE_LIFETIME_NS);
        assertLikeBlockingRead(1, 1_000, readWhenReady(1, 1_000, HIGH_WATERMARK));
    }

    @Test
    void shouldServeASegmentWithADamagedIndexEntry() throws IOException {
        append(400, 1_000);
        log.close();
        Path index = log.logSegments().get(0).offsetIndex().file();
        ByteBuffer entries = ByteBuffer.wrap(Files.readAllBytes(index));
        // A range keeps only some entries, so one of these is its last but one.
        for (int position = entries.limit() - 12; position > entries.limit() - 48; position -= 8) {
            entries.putInt(position, entries.getInt(position) + 1);
        }
        Files.write(index, entries.array());
        log = fixture.loadClean(Map.of(), 400);

        assertEquals(400, endOf(readWhenReady(0, ALL, LOG_END)));
    }

    @Test
    void shouldServeRecordsWhoseIndexIsDeletedAfterTheLookup() throws IOException {
        append(30, 1_000);
        LogFixture.inNewSegment(log, Map.of(), () -> append(1, 10));
        LogSegment segment = log.logSegments().get(0);
        FileRecords found =
                (FileRecords) log.read(10, 10_000, HIGH_WATERMARK, true).records();
        int position = segment.positionOf(15);

        Files.delete(segment.offsetIndex().file());
        CachedRange range = new CachedRange(segment, found, 30);

        assertEquals(10_000, range.read(10, 10_000, true).records().sizeInBytes());
        assertEquals(position, range.read(15, 10_000, true).position());
    }

    @Test
    void shouldNotServeABatchWithADamagedOffsetInPlaceOfTheNextSegment() throws IOException {
        append(3, 100);
        LogFixture.inNewSegment(log, Map.of(), () -> append(1, 10));
        append(20, 10);
        age();
        LogSegment segment = log.logSegments().get(0);
        ByteBuffer damaged = ByteBuffer.wrap(Files.readAllBytes(segment.logFile()));
        Files.write(
                segment.logFile(), damaged.putLong(segment.positionOf(2), 18).array());

        readWhenReady(0, 10_000, HIGH_WATERMARK);

        assertLikeBlockingRead(5, 10_000, readWhenReady(5, 10_000, HIGH_WATERMARK));
        assertThrows(CorruptRecordException.class, () -> readWhenReady(2, 10_000, HIGH_WATERMARK));
    }

    @Test
    void shouldTakeTheDirectoryOfflineWhenALookupFails() throws IOException {
        append(30, 10);
        age();
        log.logSegments().get(0).closeHandlers();

        ApiException failure = assertThrows(ApiException.class, () -> readWhenReady(1, 1_000, HIGH_WATERMARK));

        assertEquals(Errors.KAFKA_STORAGE_ERROR, failure.error());
        assertTrue(fixture.dir.isOffline());
    }

    @Test
    void shouldFailAPreparationOfAClosedLogWithoutBlamingTheDisk() {
        append(3, 10);
        age();
        tryRead(1, 1_000);

        log.close();
        fixture.readers.runAll();

        assertEquals(
                Errors.KAFKA_STORAGE_ERROR,
                assertThrows(ApiException.class, () -> tryRead(1, 1_000)).error());
        assertFalse(fixture.dir.isOffline());
    }

    @Test
    void shouldAgreeWithBlockingReadsOfARandomLog() throws IOException {
        Random random = new Random(59);
        log.updateConfig(LogConfig.of(Map.of("segment.bytes", "300000", "index.interval.bytes", "100")));
        int[] sequences = new int[3];
        long offset = 0;
        for (int step = 0; step < 2_000; step++) {
            appendRandomly(random, sequences);
            fixture.now += random.nextInt(50) == 0 ? 4_000 : 0;
            FetchIsolation isolation = List.of(LOG_END, HIGH_WATERMARK, TXN_COMMITTED, TXN_COMMITTED)
                    .get(random.nextInt(4));
            offset = random.nextInt(4) == 0 ? random.nextLong(log.logEndOffset()) : offset;
            int maxBytes = 1 << random.nextInt(17);

            FetchDataInfo read = readWhenReady(offset, maxBytes, isolation);

            FetchDataInfo expected = log.read(offset, maxBytes, isolation, true);
            int size = read.records().sizeInBytes();
            assertEquals(size == 0, expected.records().sizeInBytes() == 0);
            assertEquals(
                    LogFixture.memory(expected).buffer().slice(0, size),
                    LogFixture.memory(read).buffer());
            if (isolation == TXN_COMMITTED) {
                assertEquals(abortedBelow(endOf(read), expected), abortedBelow(endOf(read), read));
            }
            offset = Math.max(offset, endOf(read));
        }
    }

    private void appendRandomly(Random random, int[] sequences) {
        int producer = random.nextInt(sequences.length);
        switch (random.nextInt(3)) {
            case 0 -> log.appendAsLeader(fixture.batch(1 + random.nextInt(3), random.nextInt(1_000)), 0);
            case 1 ->
                log.appendAsLeader(
                        LogFixture.producer(producer, sequences[producer]++, true, 1, fixture.now),
                        0,
                        AppendContext.COORDINATOR);
            default -> {
                ControlRecordType type = random.nextBoolean() ? ControlRecordType.ABORT : ControlRecordType.COMMIT;
                log.appendAsLeader(
                        MemoryRecords.withEndTransactionMarker(
                                0L, fixture.now, producer, (short) 0, new EndTransactionMarker(type, 0)),
                        0,
                        AppendContext.COORDINATOR);
            }
        }
        if (random.nextBoolean()) {
            log.updateHighWatermark(log.logEndOffset());
        }
    }

    private static List<AbortedTxn> abortedBelow(long offset, FetchDataInfo read) {
        return read.abortedTransactions().stream()
                .filter(txn -> txn.firstOffset() < offset)
                .toList();
    }

    /** The offset after the last whole batch, or 0. */
    private static long endOf(FetchDataInfo read) throws IOException {
        long end = 0;
        for (RecordBatch batch : LogFixture.memory(read).batches()) {
            end = batch.nextOffset();
        }
        return end;
    }
}
