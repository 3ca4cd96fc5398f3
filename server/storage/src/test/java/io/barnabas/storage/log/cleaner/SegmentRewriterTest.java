package io.barnabas.storage.log.cleaner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.EmptiedBatch;
import io.barnabas.common.record.KeyHashes;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.storage.log.DiskFullException;
import io.barnabas.storage.log.ReplacementAbortedException;
import io.barnabas.storage.log.RewrittenLogs;
import io.barnabas.storage.log.SegmentReplacement;
import io.barnabas.storage.log.index.AbortedTxn;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.log.segment.LogSegment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class SegmentRewriterTest {
    private static final KeyHashes A = KeyHashes.of(new byte[KeyHashes.SECRET_BYTES], List.of("a".getBytes(UTF_8)));
    private static final int SMALL = 10;

    private final List<Long> removed = new ArrayList<>();
    private KeyedLog keyed;
    private SegmentRewriter rewriter;

    @BeforeEach
    void create(@TempDir Path root) throws IOException {
        keyed = new KeyedLog(root);
        rewriter = new SegmentRewriter(Double.MAX_VALUE, keyed.fixture.time);
    }

    @AfterEach
    void close() {
        keyed.close();
    }

    private SegmentRewriter.Erased erase(long endOffset) throws IOException {
        return rewriter.erase(keyed.log, A, endOffset, () -> false, removed::add);
    }

    private void appendSmall(String... keys) {
        for (String key : keys) {
            keyed.append(new RecordBatchBuilder(Compression.NONE), key, SMALL);
        }
    }

    /** Overwrites a byte of a batch in the first segment. */
    private void damage(long offset, int position, int value) throws IOException {
        LogSegment segment = keyed.segment(0);
        byte[] bytes = Files.readAllBytes(segment.logFile());
        bytes[segment.translateOffset(offset).position() + position] = (byte) value;
        Files.write(segment.logFile(), bytes);
    }

    @Test
    void shouldReadAndReplaceOnlyWhatTheErasureNeeds() throws IOException {
        // Given
        keyed.appendSegments("a", "b", "a", "a");
        LogSegment withoutKey = keyed.segment(1);

        // When
        SegmentRewriter.Erased erased = erase(3);

        // Then
        assertEquals(List.of("1:b", "3:a"), keyed.records());
        assertEquals(List.of(1L, 1L), removed);
        assertSame(withoutKey, keyed.segment(1));
        assertEquals(
                new SegmentRewriter.Erased(keyed.log.size() - keyed.segment(3).size(), false, null), erased);
    }

    @Test
    void shouldAbortACompactionSoThatTheNextAttemptSucceeds() throws IOException {
        keyed.appendSegments("a", "b");

        try (SegmentReplacement compaction = keyed.log.replacements().begin()) {
            assertThrows(ReplacementAbortedException.class, () -> erase(2));
            assertThrows(ReplacementAbortedException.class, compaction::throwIfAborted);
        }
        erase(2);

        assertEquals(List.of("1:b"), keyed.records());
    }

    @Test
    void shouldStopWhenItIsCancelledOrClosed() throws IOException {
        keyed.appendSegments("a", "b");

        assertThrows(
                ReplacementAbortedException.class, () -> rewriter.erase(keyed.log, A, 2, () -> true, removed::add));
        rewriter.close();
        assertThrows(ReplacementAbortedException.class, () -> erase(2));

        assertEquals(List.of("0:a", "1:b"), keyed.records());
    }

    @Test
    @Timeout(60)
    void shouldNotWaitAfterTheRateLimitIsLifted() throws IOException {
        keyed.appendSegments("a", "b");
        rewriter = new SegmentRewriter(1, keyed.fixture.time);

        rewriter.updateRate(Double.MAX_VALUE);
        erase(2);

        assertEquals(List.of("1:b"), keyed.records());
    }

    @Test
    void shouldStopWhenItIsInterruptedDuringAPause() {
        // Given
        keyed.appendSegments("b", "b");
        rewriter = new SegmentRewriter(1, keyed.fixture.time);
        FutureTask<SegmentRewriter.Erased> erasure = new FutureTask<>(() -> erase(2));
        Thread thread = new Thread(erasure);
        thread.start();
        Await.until("the pause", () -> thread.getState() == Thread.State.TIMED_WAITING);
        rewriter.updateRate(Double.MAX_VALUE);

        // When
        thread.interrupt();

        // Then
        ExecutionException failure = assertThrows(ExecutionException.class, erasure::get);
        assertInstanceOf(ClosedByInterruptException.class, failure.getCause());
    }

    @Test
    void shouldNeedRoomForTheCopyOfASegment() throws IOException {
        keyed.appendSegments("a", "b");

        keyed.usableBytes = keyed.segment(0).size() - 1L;
        assertThrows(IOException.class, () -> erase(2));
        keyed.usableBytes++;
        erase(2);

        assertEquals(List.of(1L), removed);
    }

    @Test
    void shouldAbortACopyWhenOthersTakeTheRoom() throws IOException {
        // Given
        appendSmall("a", "b");
        Path copy = LogFileNames.file(keyed.log.directory(), 0, LogFileNames.LOG + LogFileNames.CLEANED);
        BooleanSupplier fillsDuringCopy = () -> {
            if (Files.exists(copy)) {
                keyed.usableBytes = SMALL;
            }
            return false;
        };

        // When
        assertThrows(DiskFullException.class, () -> rewriter.erase(keyed.log, A, 2, fillsDuringCopy, removed::add));

        // Then
        assertFalse(Files.exists(copy));
        keyed.usableBytes = keyed.log.size();
        erase(2);
        assertEquals(List.of(1L), removed);
    }

    @Test
    void shouldFlushTheLogOnlyIfTheSegmentIsUnflushed() throws IOException {
        keyed.appendSegments("a", "a");
        erase(1);
        assertEquals(2, keyed.log.recoveryPoint());

        keyed.appendSegments("b");
        erase(2);
        assertEquals(2, keyed.log.recoveryPoint());
    }

    @Test
    void shouldRemoveNothingFromALogThatCannotBeFlushed() throws IOException {
        keyed.appendSegments("a", "b");

        keyed.whileFlushesFail(() -> assertThrows(ReplacementAbortedException.class, () -> erase(2)));

        assertEquals(List.of("0:a", "1:b"), keyed.records());
    }

    @Test
    void shouldMarkALogWhoseEmptyBatchesHaveLostTheirMark() throws IOException {
        // Given
        keyed.appendSegments("b");
        erase(1);
        Path mark = keyed.log.directory().resolve(LogFileNames.EMPTY_BATCHES);
        assertFalse(Files.exists(mark));
        RecordBatch batch = new RecordBatchBuilder(Compression.NONE)
                .baseOffset(1)
                .append(1, "a".getBytes(UTF_8), null)
                .build()
                .firstBatch();
        keyed.log.appendAsFollower(new MemoryRecords(EmptiedBatch.of(batch).buffer()));

        // When
        erase(2);

        // Then
        assertTrue(Files.exists(mark));
    }

    @Test
    void shouldEraseAroundABatchWithAWrongChecksum() throws IOException {
        // Given that the damaged batch has the largest timestamp of its segment
        appendSmall("a", "b", "b");
        damage(2, RecordBatch.RECORD_BATCH_OVERHEAD + SMALL, 1);

        // When
        SegmentRewriter.Erased erased = erase(3);

        // Then
        assertEquals(List.of("1:b", "2:b"), keyed.records());
        assertEquals(2, erased.left().offset());
    }

    /** The damages: a lower offset, an offset of the next segment, a negative number of offsets, and a time in the future. */
    @ParameterizedTest
    @CsvSource({"7, 1", "7, 3", "23, 128", "35, 1"})
    void shouldLeaveOnlyTheSegmentWithADamagedHeaderAsItIs(int position, int value) throws IOException {
        // Given
        keyed.appendSegments("a");
        appendSmall("b", "b");
        keyed.appendSegments("a");
        damage(2, position, value);
        byte[] before = Files.readAllBytes(keyed.segment(0).logFile());

        // When
        SegmentRewriter.Erased erased = erase(4);

        // Then
        assertArrayEquals(before, Files.readAllBytes(keyed.segment(0).logFile()));
        assertEquals(List.of(1L), removed);
        assertEquals(2, erased.left().offset());
        assertEquals(keyed.segment(1).size(), erased.readBytes());
    }

    @Test
    void shouldReportDamageBehindTheLastBatchAtAnOffsetOfItsSegment() throws IOException {
        // Given that the first batch ends where the segment should
        keyed.appendSegments("b");
        appendSmall("b");
        keyed.appendSegments("b");
        damage(0, 7, 1);

        // When, then
        assertEquals(1, erase(3).left().offset());
    }

    @Test
    void shouldReportACopyInWhichItStillFindsTheKey() throws IOException {
        // Given a batch with the key that can take the place of the last one
        appendSmall("a", "b");
        MemoryRecords wrong = new RecordBatchBuilder(Compression.NONE)
                .baseOffset(1)
                .append(1, "a".getBytes(UTF_8), new byte[SMALL])
                .build();

        // When it gets into the copy
        SegmentRewriter.Erased erased = rewriter.erase(keyed.log, A, 2, () -> false, count -> overwriteEnd(wrong));

        // Then
        assertEquals(1, erased.left().offset());
        assertEquals(0, erased.readBytes());
    }

    private void overwriteEnd(MemoryRecords records) {
        try (FileChannel file = FileChannel.open(keyed.segment(0).logFile(), StandardOpenOption.WRITE)) {
            file.write(records.buffer(), file.size() - records.sizeInBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void shouldDeleteACopyThatCannotBeCompleted() throws IOException {
        // Given a transaction index that has lost its entry
        keyed.appendSegments("a", "a");
        keyed.segment(0).txnIndex().append(new AbortedTxn(7, 0, 0, 1));
        Files.write(keyed.segment(0).txnIndex().file(), new byte[0]);

        // When
        erase(2);

        // Then
        assertEquals(List.of("0:a"), keyed.records());
        assertFalse(Files.exists(LogFileNames.file(keyed.log.directory(), 0, LogFileNames.LOG + LogFileNames.CLEANED)));
    }

    @Test
    void shouldEndASearchAtTheBatchThatReachesTheLimit() throws IOException {
        keyed.appendSegments("a", "a", "b", "a");
        int bytes = keyed.segment(0).size();

        SegmentRewriter.Inspected part = SegmentRewriter.inspect(keyed.log, A, 1, 2 * bytes);

        assertEquals(new SegmentRewriter.Inspected(part.found(), 2L * bytes, 3), part);
        assertEquals(1, part.found().matches());
    }

    @Test
    void shouldNotEndASearchWhereItBegan() throws IOException {
        // Given that the batch which reaches the limit claims offset 0
        appendSmall("b", "b", "b", "b");
        damage(2, 7, 0);

        // When
        SegmentRewriter.Inspected part =
                SegmentRewriter.inspect(keyed.log, A, 1, keyed.segment(0).size() / 2);

        // Then
        assertEquals(4, part.nextOffset());
    }

    @Test
    void shouldNotLoadALargeDamagedBatchForASearch() throws IOException {
        // Given
        keyed.configure(Map.of("segment.bytes", "20000000", "max.message.bytes", "20000000"));
        keyed.append(new RecordBatchBuilder(Compression.NONE), "a", 16 << 20);
        damage(0, 1_000, 1);

        // When
        SegmentRewriter.Inspected all = SegmentRewriter.inspect(keyed.log, A, 0, Integer.MAX_VALUE);

        // Then
        assertEquals(0, all.readBytes());
        assertEquals(0, all.found().left().offset());
    }

    @Test
    void shouldSearchBehindADamagedSegment() throws IOException {
        // Given an unknown magic
        keyed.appendSegments("a", "a");
        damage(0, 16, 9);

        // When
        SegmentRewriter.Inspected all = SegmentRewriter.inspect(keyed.log, A, 0, Integer.MAX_VALUE);

        // Then
        assertEquals(-1, all.nextOffset());
        assertEquals(1, all.found().firstMatch());
        assertEquals(0, all.found().left().offset());
        assertNull(SegmentRewriter.inspect(keyed.log, A, 1, Integer.MAX_VALUE)
                .found()
                .left());
    }

    @Test
    void shouldRollTheActiveSegmentAndEncryptIt(@TempDir Path other) throws IOException {
        try (RewrittenLogs logs = new RewrittenLogs(other).start()) {
            logs.append(1, "a");
            logs.encrypt(true);

            assertTrue(rewriter.recode(logs.log()));

            assertEquals(2, logs.log().numberOfSegments());
            assertFalse(logs.isOnDisk("MARK"));
        }
    }

    @Test
    void shouldNotEncryptADamagedBatch(@TempDir Path other) throws IOException {
        try (RewrittenLogs logs = new RewrittenLogs(other).start()) {
            // Given
            logs.append(1, "a");
            Path file = logs.log().logSegments().get(0).logFile();
            byte[] bytes = Files.readAllBytes(file);
            bytes[bytes.length - 2] ^= 1;
            Files.write(file, bytes);
            logs.encrypt(true);

            // When, then
            assertThrows(CorruptRecordException.class, () -> rewriter.recode(logs.log()));
            assertArrayEquals(bytes, Files.readAllBytes(file));
        }
    }
}
