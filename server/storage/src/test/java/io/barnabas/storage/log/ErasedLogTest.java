package io.barnabas.storage.log;

import static io.barnabas.storage.log.RewrittenLogs.TP;
import static io.barnabas.storage.log.RewrittenLogs.batch;
import static io.barnabas.storage.log.RewrittenLogs.with;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.CompressionType;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.KeyHashes;
import io.barnabas.common.record.LegacyBatchBuilder;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.common.record.TimestampType;
import io.barnabas.storage.log.cleaner.LogRewrites;
import io.barnabas.storage.log.cleaner.SegmentRewriter;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.validation.AppendOrigin;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class ErasedLogTest {
    private static final KeyHashes ALICE =
            KeyHashes.of(new byte[KeyHashes.SECRET_BYTES], List.of("alice".getBytes(ISO_8859_1)));

    private RewrittenLogs logs;
    private long removed;

    @BeforeEach
    void start(@TempDir Path root) throws IOException {
        logs = new RewrittenLogs(root).start();
    }

    @AfterEach
    void close() {
        logs.close();
    }

    private SegmentRewriter.Erased erase(UnifiedLog log, long end) throws IOException {
        return logs.rewriter.erase(log, ALICE, end, () -> false, count -> removed += count);
    }

    private SegmentRewriter.Erased erase() throws IOException {
        return erase(logs.log(), logs.log().logEndOffset());
    }

    private static RecordBatchBuilder transactional(long producerId, int sequence) {
        return new RecordBatchBuilder(Compression.NONE)
                .producerState(producerId, (short) 0, sequence)
                .transactional(true);
    }

    private void abort(long producerId) {
        MemoryRecords marker = MemoryRecords.withEndTransactionMarker(
                0, 1_000, producerId, (short) 0, new EndTransactionMarker(ControlRecordType.ABORT, 0));
        logs.log().appendAsLeader(marker, 0, new AppendContext(AppendOrigin.COORDINATOR));
        logs.log().updateHighWatermark(logs.log().logEndOffset());
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void shouldRemoveOnlyThatKeyBelowTheEnd(CompressionType codec) throws IOException {
        logs.append(batch(Compression.of(codec), "alice", "bob", null, "alice"));
        logs.append(batch(Compression.of(codec), "alice"));
        logs.append(new RecordBatchBuilder(Compression.of(codec)).append(1_000, "bob".getBytes(ISO_8859_1), null));
        logs.append(batch(Compression.of(codec), "alice", "alice"));

        erase(logs.log(), 7);

        assertEquals(List.of("1:bob", "2:null", "5:bob", "7:alice"), logs.records());
        assertEquals(3, logs.batches(FetchIsolation.LOG_END).size());
        assertEquals(4, removed);
        assertEquals(logs.records(), logs.kill().start().records());
    }

    @Test
    void shouldLeaveNoFileWithTheKey() throws IOException {
        logs.append(40, "alice", "bob");
        logs.log().maybeIncrementLogStartOffset(15);
        logs.log().deleteOldSegments();
        Path directory = logs.log().directory();
        for (String mark : List.of("delete", "future", "stray")) {
            Path copy = Files.createDirectory(logs.root.resolve("orders-0.abc-" + mark));
            for (Path file : RewrittenLogs.files(directory).keySet()) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }

        SegmentRewriter.Erased erased = erase();
        logs.manager.copies().sweep(TP.topic(), stray -> erase(stray, Long.MAX_VALUE));

        assertFalse(logs.isOnDisk("alice"));
        assertEquals(logs.log().size(), erased.readBytes());
        assertTrue(RewrittenLogs.files(logs.root.resolve("orders-0.abc-stray"))
                .toString()
                .contains("bob"));
    }

    /** The positions are in the header of the segment or of the first batch, and in the records. */
    @ParameterizedTest
    @CsvSource({"false, 9", "false, 70", "true, 9", "true, 142"})
    void shouldNotCutADamagedStrayLog(boolean encrypted, int position) throws IOException {
        // Given
        logs.encrypt(encrypted);
        logs.append(20, "bob");
        Path stray = logs.manager.setAside(logs.log());
        Path segment = LogFileNames.file(stray, 0, LogFileNames.LOG);
        byte[] bytes = Files.readAllBytes(segment);
        bytes[position] ^= 1;
        Files.write(segment, bytes);
        Map<Path, String> before = RewrittenLogs.files(stray);

        // When
        assertThrows(
                CorruptRecordException.class,
                () -> logs.manager.copies().sweep(TP.topic(), log -> erase(log, Long.MAX_VALUE)));

        // Then
        assertEquals(before, RewrittenLogs.files(stray));
    }

    @Test
    void shouldEraseAStrayLogThatEndsInPreallocatedSpace() throws IOException {
        logs.append(2, "alice", "bob");
        Path stray = logs.manager.setAside(logs.log());
        Files.write(LogFileNames.file(stray, 0, LogFileNames.LOG), new byte[500], StandardOpenOption.APPEND);

        logs.manager.copies().sweep(TP.topic(), log -> erase(log, Long.MAX_VALUE));

        assertFalse(logs.isOnDisk("alice"));
        assertTrue(logs.isOnDisk("bob"));
    }

    @Test
    void shouldKeepTransactionsAndSequenceNumbers() throws IOException {
        logs.append(with(transactional(1, 0), "alice", "aborted"));
        abort(1);
        logs.append(1, "alice", "stable");
        logs.append(with(transactional(2, 0), "alice"));
        logs.append(with(transactional(2, 1), "open"));
        logs.append(1, "late");
        // A reader has looked up where the open transaction begins in the file.
        assertEquals(3, logs.batches(FetchIsolation.TXN_COMMITTED).size());

        erase();

        assertEquals(3, logs.batches(FetchIsolation.TXN_COMMITTED).size());
        logs.kill();
        for (Path snapshot : RewrittenLogs.files(logs.root).keySet()) {
            if (snapshot.toString().endsWith(".snapshot")) {
                Files.delete(snapshot);
            }
        }
        logs.start().log().updateHighWatermark(8);
        assertEquals(List.of("1:aborted", "2:marker", "4:stable", "6:open", "7:late"), logs.records());
        assertEquals(5, logs.log().lastStableOffset());
        assertTrue(logs.log()
                .appendAsLeader(with(transactional(2, 0), "alice").build(), 0, AppendContext.CLIENT)
                .duplicate());
    }

    private List<Long> offsetsOfBatches() throws IOException {
        return logs.batches(FetchIsolation.LOG_END).stream()
                .map(RecordBatch::baseOffset)
                .toList();
    }

    private void useOneSegment() throws IOException {
        logs.close();
        logs.settings.put("segment.bytes", "100000");
        logs.start();
    }

    @Test
    void shouldKeepOnlyTheEmptyBatchesThatAreNeeded() throws IOException {
        // Given 0-2 without a producer, 3-10 of one transaction, its marker, and 12-15 of the next leader
        useOneSegment();
        logs.append(3, "alice");
        for (int sequence = 0; sequence < 8; sequence++) {
            logs.append(with(transactional(1, sequence), "alice"));
        }
        abort(1);
        for (int i = 0; i < 4; i++) {
            logs.log().appendAsLeader(batch(Compression.NONE, "alice").build(), 1, AppendContext.CLIENT);
        }
        logs.log().updateHighWatermark(16);

        // When
        erase();

        // Then
        assertEquals(List.of(0L, 3L, 6L, 7L, 8L, 9L, 10L, 11L, 12L, 15L), offsetsOfBatches());
        assertEquals(16, logs.kill().start().log().logEndOffset());
        assertEquals(List.of(0L, 3L, 6L, 7L, 8L, 9L, 10L, 11L, 12L, 15L), offsetsOfBatches());
    }

    @Test
    void shouldKeepEveryBatchThatATruncationCanMakeTheLast() throws IOException {
        logs.append(3, "alice");
        for (int i = 0; i < 3; i++) {
            logs.log().appendAsLeader(batch(Compression.NONE, "alice").build(), 0, AppendContext.CLIENT);
        }

        erase(logs.log(), Long.MAX_VALUE);

        assertEquals(List.of(0L, 2L, 3L, 4L, 5L), offsetsOfBatches());
    }

    /** Runs of empty batches at the start, across segments and at the end. Each has its own producer, so all of them stay. */
    private void eraseRuns() throws IOException {
        for (int offset = 0; offset < 40; offset++) {
            String key = List.of(3, 5, 8, 30).contains(offset) ? "bob" : "alice";
            logs.append(with(new RecordBatchBuilder(Compression.NONE).producerState(offset, (short) 0, 0), key));
        }
        erase();
        assertEquals(40, offsetsOfBatches().size());
    }

    /** The offsets in each response, with a minus before those of empty batches. */
    private static List<List<Long>> responses(UnifiedLog log, FetchIsolation isolation) throws IOException {
        List<List<Long>> responses = new ArrayList<>();
        for (long position = 0; position < log.logEndOffset() && responses.size() < 100; ) {
            List<Long> offsets = new ArrayList<>();
            for (RecordBatch batch : LogFixture.memory(log.read(position, 100_000, isolation, true))
                    .batches()) {
                offsets.add(batch.count() == 0 ? -batch.baseOffset() : batch.baseOffset());
                position = batch.nextOffset();
            }
            responses.add(offsets);
        }
        return responses;
    }

    @ParameterizedTest
    @EnumSource(names = {"HIGH_WATERMARK", "TXN_COMMITTED"})
    void shouldGiveConsumersNoTwoEmptyBatchesInARow(FetchIsolation isolation) throws IOException {
        List<List<Long>> expected = List.of(List.of(3L, -4L, 5L), List.of(8L), List.of(30L), List.of(-39L));

        eraseRuns();

        assertEquals(expected, responses(logs.log(), isolation));
        assertTrue(logs.log().read(8, 100_000, isolation, true).endsEarly());
        logs.close();
        logs.start().log().updateHighWatermark(40);
        assertEquals(expected, responses(logs.log(), isolation));
    }

    @Test
    void shouldNotSkipDamageBehindEmptyBatches() throws IOException {
        // Given that the batch at offset 30 claims to be longer than its segment
        eraseRuns();
        damageHeader(30, Long.BYTES + 1, 1);

        // When, then
        assertThrows(
                CorruptRecordException.class, () -> logs.log().read(9, 100_000, FetchIsolation.HIGH_WATERMARK, true));
    }

    private void damageHeader(long offset, int position, int value) throws IOException {
        LogSegment segment = logs.log().local.segments().floor(offset);
        byte[] bytes = Files.readAllBytes(segment.logFile());
        bytes[segment.translateOffset(offset).position() + position] = (byte) value;
        Files.write(segment.logFile(), bytes);
    }

    @Test
    void shouldNotSkipRecordsBehindAnEmptyBatchWhoseOffsetIsTooHigh() throws IOException {
        eraseRuns();

        damageHeader(29, Long.BYTES - 1, 31);

        assertThrows(
                CorruptRecordException.class, () -> logs.log().read(9, 100_000, FetchIsolation.HIGH_WATERMARK, true));
    }

    @Test
    void shouldNotSkipTheEndOfASegmentThatWasCutBetweenTwoBatches() throws IOException {
        // Given that the next segment begins with an empty batch
        eraseRuns();
        LogSegment segment = logs.log().local.segments().floor(30);
        int size = segment.translateOffset(30).position();
        assertTrue(segment.baseOffset() < 30);
        logs.close();
        Files.write(segment.logFile(), Arrays.copyOf(Files.readAllBytes(segment.logFile()), size));
        logs.start().log().updateHighWatermark(40);

        // When, then
        assertThrows(
                CorruptRecordException.class, () -> logs.log().read(9, 100_000, FetchIsolation.HIGH_WATERMARK, true));
    }

    @Test
    void shouldNotSkipRecordsWhoseCountIsDamaged() throws IOException {
        eraseRuns();

        damageHeader(30, RecordBatch.RECORD_BATCH_OVERHEAD - 1, 0);

        FetchDataInfo read = logs.log().read(9, 100_000, FetchIsolation.HIGH_WATERMARK, true);
        assertEquals(30, LogFixture.memory(read).firstBatch().baseOffset());
    }

    @Test
    void shouldHideThemOnAReplicaThatHasCopiedThem() throws IOException {
        // Given
        eraseRuns();
        TopicPartition other = new TopicPartition("copy", 0);
        UnifiedLog copy = logs.manager.getOrCreateLog(other, Optional.empty(), true);

        // When
        for (RecordBatch batch : logs.batches(FetchIsolation.LOG_END)) {
            copy.appendAsFollower(new MemoryRecords(batch.buffer()));
        }
        copy.updateHighWatermark(40);

        // Then, also if a power failure has lost the mark
        List<Long> last = List.of(-39L);
        assertEquals(last, responses(copy, FetchIsolation.HIGH_WATERMARK).get(3));
        logs.kill();
        Files.delete(copy.directory().resolve(LogFileNames.EMPTY_BATCHES));
        copy = logs.start().manager.getLog(other).orElseThrow();
        copy.updateHighWatermark(40);
        assertEquals(last, responses(copy, FetchIsolation.HIGH_WATERMARK).get(3));
    }

    @Test
    void shouldEndAConsumersSkipAtAnOpenTransaction() throws IOException {
        logs.append(4, "alice");
        logs.append(with(transactional(1, 0), "open"));

        erase();

        RecordBatch only = LogFixture.memory(logs.log().read(0, 100_000, FetchIsolation.TXN_COMMITTED, true))
                .firstBatch();
        assertEquals(logs.log().lastStableOffset(), only.nextOffset());
    }

    @Test
    void shouldKeepTheIndexOfAbortedTransactions() throws IOException {
        logs.append(with(transactional(1, 0), "alice", "aborted"));
        abort(1);

        erase();

        assertEquals(1, logs.log().abortedTransactions(0, 3).size());
    }

    @Test
    void shouldNotMoveTheEndOfALogInAnOldFormat() throws IOException {
        for (int offset = 0; offset < 2; offset++) {
            Record record = new Record(
                    offset,
                    1_000,
                    ByteBuffer.wrap("alice".getBytes(ISO_8859_1)),
                    ByteBuffer.allocate(1),
                    new Header[0]);
            logs.log()
                    .appendAsFollower(new LegacyBatchBuilder((byte) 1, Compression.NONE, TimestampType.CREATE_TIME)
                            .append(record)
                            .build());
        }
        assertTrue(SegmentRewriter.inspect(logs.log(), ALICE, 0, 1_000).found().movesEnd());

        assertTrue(erase().movesEnd());
        assertEquals(List.of("1:alice"), logs.records());

        logs.append(1, "bob");
        assertFalse(erase().movesEnd());
        assertEquals(List.of("2:bob"), logs.kill().start().records());
    }

    @Test
    void shouldCountInParts() throws IOException {
        logs.append(40, "alice", "bob");
        long found = 0;
        int parts = 0;

        for (long from = 0; from >= 0; parts++) {
            SegmentRewriter.Inspected part = SegmentRewriter.inspect(logs.log(), ALICE, from, 1_500);
            found += part.found().matches();
            from = part.nextOffset();
        }

        assertEquals(40, found);
        assertTrue(parts > 3);
    }

    private UnifiedLog small() {
        UnifiedLog small = logs.manager.getOrCreateLog(new TopicPartition("small", 0), Optional.empty(), true);
        small.appendAsLeader(batch(Compression.NONE, "alice").build(), 0, AppendContext.CLIENT);
        return small;
    }

    @Test
    void shouldPauseTheWorkOnALogForThatOnAMuchSmallerOne() {
        // Given
        logs.append(40, "alice");
        ManualLoop thread = new ManualLoop();
        LogRewrites rewrites = new LogRewrites(logs.manager, logs.rewriter, thread, Time.SYSTEM);
        List<String> events = new ArrayList<>();
        BiConsumer<UnifiedLog, String> submit = (log, name) -> rewrites.execute(log.size(), () -> {
            assertDoesNotThrow(() -> erase(log, Long.MAX_VALUE));
            events.add(name);
        });
        submit.accept(logs.log(), "large");
        submit.accept(logs.log(), "large again");
        UnifiedLog small = small();
        rewrites.setUrgentWork(() -> {
            if (removed > 0 && events.isEmpty()) {
                events.add("arrival");
                submit.accept(small, "small");
            }
        });

        // When
        thread.runAll();

        // Then
        assertEquals(List.of("arrival", "small", "large", "large again"), events);
        assertEquals(41, removed);
    }
}
