package io.barnabas.storage.log.cleaner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.record.Compression;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.LegacyBatchBuilder;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.common.record.TimestampType;
import io.barnabas.common.record.compression.BufferSupplier;
import io.barnabas.storage.compaction.CleanedTransactions;
import io.barnabas.storage.compaction.CleanerStats;
import io.barnabas.storage.compaction.CleaningRun;
import io.barnabas.storage.compaction.OffsetMap;
import io.barnabas.storage.compaction.OffsetMapBuilder;
import io.barnabas.storage.log.AppendContext;
import io.barnabas.storage.log.FetchIsolation;
import io.barnabas.storage.log.LogFixture;
import io.barnabas.storage.log.ReplacementAbortedException;
import io.barnabas.storage.log.SegmentReplacement;
import io.barnabas.storage.log.index.AbortedTxn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CleaningTest {
    private static final long RESERVE = 100_000;

    private KeyedLog keyed;
    private LongSupplier replicatedOffset = () -> Long.MAX_VALUE;
    private OffsetMap map = mapFor(10);

    @BeforeEach
    void create(@TempDir Path root) throws IOException {
        keyed = new KeyedLog(root, RESERVE);
    }

    @AfterEach
    void close() {
        keyed.close();
    }

    /** A map that is half full with this number of keys. */
    private static OffsetMap mapFor(int keys) {
        return new OffsetMap(Math.max(1, 2L * keys) * OffsetMap.BYTES_PER_ENTRY, 0.5, 1, 2);
    }

    /** Each byte that is read or written takes a millisecond. */
    private Cleaning.Result clean(long firstDirtyOffset) throws IOException {
        LogFixture clock = keyed.fixture;
        return clean(firstDirtyOffset, new Throttler(1000, clock.time, ns -> clock.now += Math.round(ns / 1e6)));
    }

    private Cleaning.Result clean(long firstDirtyOffset, Throttler throttler) throws IOException {
        LogFixture clock = keyed.fixture;
        try (SegmentReplacement replacement = keyed.log.replacements().begin()) {
            return new Cleaning(
                            0,
                            CleanableLog.of(keyed.log, firstDirtyOffset, clock.now),
                            replacement,
                            new CleaningGuard(replacement, () -> false, throttler),
                            new Cleaning.CleanerMemory(map, 1000, new BufferSupplier(1)),
                            replicatedOffset,
                            clock.time)
                    .clean();
        }
    }

    @Test
    void shouldMapOnlyTheDirtySegmentsAndReportTheWork() throws IOException {
        // Given
        keyed.appendSegments("a", "b", "a", "c", "b");
        long bytes = keyed.segment(0).size();

        // When
        Cleaning.Result result = clean(2);

        // Then it has read two segments for the map, read four again, and written three
        assertEquals(List.of("1:b", "2:a", "3:c", "4:b"), keyed.records());
        assertEquals(new Cleaning.Result(4, result.stats(), 0.1, 2 * bytes, 9 * bytes), result);
        assertEquals(2 * bytes, result.stats().mapBytesRead());
        assertEquals(4 * bytes, result.stats().bytesRead());
        assertEquals(3 * bytes, result.stats().bytesWritten());
        assertEquals(0, map.memoryBytes());
    }

    @ParameterizedTest
    @CsvSource({"1, 60000, 3", "3, 60000, 1", "5, 60000, 0", "1, 900000, 0"})
    void shouldWaitForTheDeletionOfReplacedSegmentsWhileRoomIsShort(int freeSegments, String delayMs, int waits)
            throws IOException {
        // Given
        keyed.configure(Map.of("file.delete.delay.ms", delayMs));
        keyed.appendSegments("a", "b", "c", "d", "e");
        keyed.usableBytes =
                RESERVE * 5 / 4 + (long) freeSegments * keyed.segment(0).size();
        AtomicInteger pauses = new AtomicInteger();

        // When
        Cleaning.Result result = cleanWithPauses(() -> {
            pauses.incrementAndGet();
            keyed.fixture.scheduler.runAll();
        });

        // Then
        assertEquals(4, result.endOffset());
        assertEquals(waits, pauses.get());
    }

    @ParameterizedTest
    @CsvSource({"aaaaa, 1, 0, 0", "aaaaa, 1, 1, 1", "abacd, 1, 0, 2", "abcde, 5, 0, 0", "abcde, 5, 1, 1"})
    void shouldUseTheReserveOfAFullVolumeBeforeItWaits(String keys, long freeSegments, int missingBytes, int waits)
            throws IOException {
        // Given
        keyed.appendSegments(keys.split(""));
        keyed.usableBytes =
                RESERVE / 4 * 5 / 4 + freeSegments * keyed.segment(0).size() - missingBytes;
        keyed.log.logDir().space().look();
        AtomicInteger pauses = new AtomicInteger();

        // When
        Cleaning.Result result = cleanWithPauses(() -> {
            pauses.incrementAndGet();
            keyed.fixture.scheduler.runAll();
            keyed.usableBytes += missingBytes;
        });

        // Then
        assertEquals(4, result.endOffset());
        assertEquals(waits, pauses.get());
    }

    @Test
    void shouldEndTheWaitForRoomAtAnAbortOrAtItsLimit() throws IOException {
        // Given replaced segments that are never deleted
        keyed.appendSegments("a", "b", "c", "d");
        keyed.usableBytes = RESERVE * 5 / 4 + keyed.segment(0).size();
        AtomicInteger pauses = new AtomicInteger();
        Runnable abort = () -> {
            assertEquals(1, pauses.incrementAndGet());
            keyed.log.replacements().abort();
        };

        // When / Then
        assertThrows(ReplacementAbortedException.class, () -> cleanWithPauses(abort));
        pauses.set(0);
        assertEquals(3, cleanWithPauses(pauses::incrementAndGet).endOffset());
        assertEquals(15 * 60, pauses.get(), "only the first copy waits in vain");
    }

    private Cleaning.Result cleanWithPauses(Runnable pause) throws IOException {
        return clean(0, new Throttler(Double.MAX_VALUE, keyed.fixture.time, ns -> pause.run()));
    }

    @ParameterizedTest
    @CsvSource({"-1, 4, true", "9, 3, true", "9, 4, false"})
    void shouldRemoveTheMarkOnceNoHiddenBatchCanBeLeft(long replicated, long end, boolean isMarked) throws IOException {
        // Given a mark for the offsets below 4
        keyed.leaderEpoch = 1;
        keyed.appendSegments("a", "a", "b", "c");
        replicatedOffset = () -> CleaningRun.HELD;
        clean(0);
        keyed.appendSegments("d");

        // When
        replicatedOffset = () -> replicated;
        keyed.log.updateHighWatermark(end);
        clean(3);

        // Then
        assertEquals(isMarked, Files.exists(keyed.log.directory().resolve("empty-batches")));
    }

    @ParameterizedTest
    @CsvSource({"-1, true", "1, true", "2, false"})
    void shouldKeepTheStartOfALeaderEpochUntilAllReplicasHaveIt(long replicated, boolean stays) throws IOException {
        // Given
        keyed.appendSegments("a");
        keyed.leaderEpoch = 1;
        keyed.appendSegments("a", "a", "a", "b");
        replicatedOffset = () -> replicated;

        // When
        clean(0);

        // Then a follower gets it, and a consumer does not
        assertEquals(List.of("3:a", "4:b"), keyed.records());
        assertEquals(stays ? 1 : 3, firstOffset(0, FetchIsolation.LOG_END));
        assertEquals(3, firstOffset(2, FetchIsolation.LOG_END));
        assertEquals(3, firstOffset(0, FetchIsolation.HIGH_WATERMARK));
        assertEquals(stays, Files.exists(keyed.log.directory().resolve("empty-batches")));
    }

    private long firstOffset(long from, FetchIsolation isolation) throws IOException {
        var records = (FileRecords) keyed.log.read(from, 1000, isolation, true).records();
        return records.toMemory().firstBatch().baseOffset();
    }

    @Test
    void shouldNotSwapInASegmentWithoutItsTombstoneAfterAReplicaWasAdded() throws IOException {
        // Given
        keyed.configure(Map.of("delete.retention.ms", "0"));
        keyed.appendTombstone("a");
        keyed.appendSegments("b");
        clean(0);

        // When
        replicatedOffset = List.of(1L, CleaningRun.HELD).iterator()::next;

        // Then
        assertThrows(ReplacementAbortedException.class, () -> clean(1));
        assertEquals(2, keyed.records().size());
    }

    @Test
    void shouldHoldUntilItsEndOnceAReplicaWasOutOfSync() throws IOException {
        // Given
        keyed.configure(Map.of("delete.retention.ms", "0"));
        List.of("a", "b", "c", "d").forEach(keyed::appendTombstone);
        clean(0);

        // When a replica is out of sync only as the second segment begins
        replicatedOffset = List.of(3L, 3L, CleaningRun.HELD, 3L, 3L, 3L).iterator()::next;
        Cleaning.Result result = clean(3);

        // Then
        assertEquals(3, result.endOffset());
        assertEquals(
                List.of("1:b", "2:c", "3:d"),
                keyed.records().stream().map(each -> each.substring(0, 3)).toList());
    }

    @Test
    void shouldIgnoreWhatAnAbortedCleaningHasLeftInTheMap() throws IOException {
        // Given a key of the clean part, with an offset from another log
        keyed.appendSegments("a", "b", "c");
        RecordBatchBuilder other = new RecordBatchBuilder(Compression.NONE).baseOffset(1);
        other.append(0, "a".getBytes(UTF_8), new byte[1]);
        new OffsetMapBuilder(map, 0, new CleanedTransactions(), new CleanerStats(), BufferSupplier.NO_CACHING)
                .add(other.build().firstBatch());

        // When
        clean(1);

        // Then
        assertEquals(List.of("0:a", "1:b", "2:c"), keyed.records());
    }

    @Test
    void shouldKeepTheValueThatAnAbortedTransactionWouldHaveReplaced() throws IOException {
        // Given
        keyed.appendSegments("a");
        RecordBatchBuilder transactional = new RecordBatchBuilder(Compression.NONE)
                .producerState(7, (short) 0, 0)
                .transactional(true);
        keyed.append(transactional, "a", KeyedLog.LARGE);
        MemoryRecords abort = MemoryRecords.withEndTransactionMarker(
                0, keyed.fixture.now, 7, (short) 0, new EndTransactionMarker(ControlRecordType.ABORT, 0));
        keyed.log.appendAsLeader(abort, 0, AppendContext.COORDINATOR);
        keyed.appendSegments("b");

        // When
        clean(0);

        // Then
        assertEquals(List.of("0:a", "3:b"), keyed.records());
        assertEquals(List.of(new AbortedTxn(7, 1, 2, 3)), keyed.log.abortedTransactions(0, 3));
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "2, 4"})
    void shouldCountTheOffsetsOfAnEmptySegmentAsClean(int keys, long end) throws IOException {
        keyed.appendSegments("a", "gone", "b", "gone", "c");
        keyed.segment(1).truncateTo(1);
        keyed.segment(3).truncateTo(3);
        map = mapFor(keys);

        assertEquals(end, clean(0).endOffset());
    }

    @Test
    void shouldNeedRoomForOneKey() throws IOException {
        keyed.appendSegments("a", "b", "c");

        map = mapFor(0);
        assertThrows(IllegalStateException.class, () -> clean(0));
        map = mapFor(1);
        assertEquals(1, clean(0).endOffset());
    }

    @Test
    void shouldFlushTheLogOnlyIfACleanableSegmentIsUnflushed() throws IOException {
        keyed.appendSegments("a", "b");
        clean(0);
        assertEquals(2, keyed.log.recoveryPoint());

        keyed.appendSegments("c");
        clean(1);
        assertEquals(2, keyed.log.recoveryPoint());
    }

    @Test
    void shouldRemoveNothingFromALogThatCannotBeFlushed() throws IOException {
        keyed.appendSegments("a", "a", "b");

        keyed.whileFlushesFail(() -> assertThrows(ReplacementAbortedException.class, () -> clean(0)));

        assertEquals(List.of("0:a", "1:a", "2:b"), keyed.records());
    }

    @Test
    void shouldRemoveOldFormatTombstonesByTheAgeOfTheirSegment() throws IOException {
        // Given two tombstones whose segments are 1000 and 999 ms older than the last clean one
        keyed.configure(Map.of("delete.retention.ms", "1000"));
        for (String key : List.of("a", "b")) {
            Record tombstone = new Record(
                    keyed.log.logEndOffset(), 1, UTF_8.encode(key.repeat(KeyedLog.LARGE)), null, new Header[0]);
            keyed.log.appendAsFollower(new LegacyBatchBuilder((byte) 1, Compression.NONE, TimestampType.CREATE_TIME)
                    .append(tombstone)
                    .build());
        }
        keyed.appendSegments("c", "d", "e");
        keyed.segment(0).setLastModified(5_000);
        keyed.segment(1).setLastModified(5_001);
        keyed.segment(2).setLastModified(6_000);

        // When, then: the first cleaning keeps both, and the ages of their segments
        clean(0);
        assertEquals(5, keyed.records().size());
        clean(3);
        assertEquals(List.of("1:" + "b".repeat(KeyedLog.LARGE), "2:c", "3:d", "4:e"), keyed.records());
    }
}
