package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.record.Compression;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.LegacyBatchBuilder;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.TimestampType;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.index.OffsetIndex;
import io.barnabas.storage.log.index.OffsetPosition;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.log.stopped.LastBatch;
import io.barnabas.storage.log.stopped.StoppedIndex;
import io.barnabas.storage.log.stopped.StoppedLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the end that the tools forecast with that of a real recovery of the same files. */
class StoppedLogTest {
    private static final int BATCH_BYTES = LogFixture.batch(0, 2, 10).sizeInBytes();
    private static final int PER_SEGMENT = 4;
    private static final int BATCHES = 3 * PER_SEGMENT;
    private static final long END = 2 * BATCHES;
    private static final Map<String, String> CONFIG = Map.of(
            "segment.bytes", Integer.toString(PER_SEGMENT * BATCH_BYTES),
            "index.interval.bytes", Integer.toString(BATCH_BYTES),
            "segment.index.bytes", "120");

    private static final LogLoader.Checkpoint CLEAN = new LogLoader.Checkpoint(END, 0, 0, true);

    /** Recovery points at the start, at the base of a segment, before and behind an index entry, and at the end. */
    private static final List<LogLoader.Checkpoint> STOPS =
            List.of(crash(0), crash(8), crash(10), crash(14), crash(END), CLEAN);

    private LogFixture fixture;

    /** The files of an intact log by name. Each batch has two records, and its number as leader epoch. */
    private final Map<String, byte[]> intact = new HashMap<>();

    /** A change of the files at one batch. */
    enum Damage {
        TORN((files, log, at) -> files.put(log, Arrays.copyOf(files.get(log), at + BATCH_BYTES - 1))),
        TRUNCATED((files, log, at) -> files.put(log, Arrays.copyOf(files.get(log), at))),
        ZERO_FILLED((files, log, at) -> Arrays.fill(files.get(log), at, files.get(log).length, (byte) 0)),
        CORRUPT_RECORD((files, log, at) -> files.get(log)[at + BATCH_BYTES - 2] ^= 1),
        CORRUPT_LENGTH((files, log, at) -> files.get(log)[at + 11] ^= 1),
        OFFSET_TOO_LOW((files, log, at) -> shift(files.get(log), at, -1)),
        OFFSET_TOO_HIGH((files, log, at) -> shift(files.get(log), at, 100)),
        OFFSET_FAR_TOO_HIGH((files, log, at) -> shift(files.get(log), at, 1L << 40)),
        WRONG_INDEX((files, log, at) ->
                ByteBuffer.wrap(files.get(log.replace(".log", ".index"))).putInt(4, at - 1)),
        PREALLOCATED_INDEX((files, log, at) ->
                files.compute(log.replace(".log", ".index"), (name, bytes) -> Arrays.copyOf(bytes, 120))),
        PREALLOCATED_LOG((files, log, at) -> files.put(log, Arrays.copyOf(files.get(log), 1000 + at)));

        @SuppressWarnings("ImmutableEnumChecker")
        private final Change change;

        Damage(Change change) {
            this.change = change;
        }

        private static void shift(byte[] log, int at, long by) {
            ByteBuffer.wrap(log).putLong(at, ByteBuffer.wrap(log).getLong(at) + by);
        }
    }

    private interface Change {
        void apply(Map<String, byte[]> files, String log, int position);
    }

    private static LogLoader.Checkpoint crash(long recoveryPoint) {
        return new LogLoader.Checkpoint(recoveryPoint, 0, 0, false);
    }

    @BeforeEach
    void writeLog(@TempDir Path root) throws IOException {
        fixture = new LogFixture(root);
        UnifiedLog log = fixture.create(CONFIG);
        for (int epoch = 0; epoch < BATCHES; epoch++) {
            log.appendAsLeader(fixture.batch(2, 10), epoch, AppendContext.CLIENT);
        }
        log.close();
        for (String name : fixture.files()) {
            intact.put(name, Files.readAllBytes(fixture.directory().resolve(name)));
        }
        assertTrue(intact.containsKey(name(16, LogFileNames.UNFLUSHED)), intact.keySet()::toString);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void shouldEndLikeTheRecoveryWhereverTheDamageIs(Damage damage) throws IOException {
        List<String> differences = new ArrayList<>();
        for (int batch = 0; batch < BATCHES; batch++) {
            for (LogLoader.Checkpoint stop : STOPS) {
                // Given
                Map<String, byte[]> files = copy();
                int inSegment = batch % PER_SEGMENT;
                damage.change.apply(files, name(2L * (batch - inSegment), LogFileNames.LOG), inSegment * BATCH_BYTES);
                // When
                LastBatch forecast = forecast(files, stop);
                // Then
                LastBatch recovered = recover(stop);
                if (!forecast.equals(recovered)) {
                    differences.add("batch " + batch + ", " + stop + ": " + forecast + " instead of " + recovered);
                }
            }
        }
        assertEquals("", String.join("\n", differences));
    }

    @Test
    void shouldVerifyFlushedBatchesIfAnIndexIsMissing() throws IOException {
        for (String suffix : List.of(LogFileNames.INDEX, LogFileNames.TIME_INDEX)) {
            // Given
            Map<String, byte[]> files = copy();
            Damage.CORRUPT_RECORD.change.apply(files, name(8, LogFileNames.LOG), BATCH_BYTES);
            files.remove(name(8, suffix));
            // When, Then
            assertEnd(new LastBatch(10, 4), files, crash(14));
        }
    }

    @Test
    void shouldVerifyFlushedBatchesIfAnIndexIsDamaged() throws IOException {
        for (var damage : List.of(
                Map.entry(LogFileNames.TIME_INDEX, new byte[0]),
                Map.entry(LogFileNames.TIME_INDEX, new byte[120]),
                Map.entry(LogFileNames.TIME_INDEX, timeEntry(-1)),
                Map.entry(LogFileNames.TIME_INDEX, timeEntry(6)),
                Map.entry(LogFileNames.TXN_INDEX, new byte[7]))) {
            // Given
            Map<String, byte[]> files = copy();
            Damage.CORRUPT_RECORD.change.apply(files, name(8, LogFileNames.LOG), BATCH_BYTES);
            files.put(name(8, damage.getKey()), damage.getValue());
            // When, Then
            assertEnd(new LastBatch(10, 4), files, crash(14));
        }
    }

    @Test
    void shouldVerifyFlushedBatchesIfTheTransactionIndexDoesNotFitItsChecksum() throws IOException {
        for (LogLoader.Checkpoint stop : List.of(crash(END), CLEAN)) {
            // Given a checksum whose index is gone
            Map<String, byte[]> files = copy();
            Damage.CORRUPT_RECORD.change.apply(files, name(16, LogFileNames.LOG), BATCH_BYTES);
            files.put("txnindex-checkpoint", "16 1 abc\n".getBytes(StandardCharsets.UTF_8));
            // When, Then
            assertEnd(new LastBatch(18, 8), files, stop);
        }
    }

    @Test
    void shouldVerifyTheLastSegmentAfterACleanStopIfItsTransactionIndexIsDamaged() throws IOException {
        // Given
        Map<String, byte[]> files = copy();
        Damage.CORRUPT_RECORD.change.apply(files, name(16, LogFileNames.LOG), BATCH_BYTES);
        files.put(name(16, LogFileNames.TXN_INDEX), new byte[7]);
        // When, Then
        assertEnd(new LastBatch(18, 8), files, CLEAN);
    }

    @ParameterizedTest
    @CsvSource({"3, 3", "4, 1"})
    void shouldVerifyFlushedBatchesOnlyFarFromAnIndexEntry(int batches, int end) throws IOException {
        // Given a segment with large batches, of which the second is corrupt, and empty indexes
        int size = LogFixture.batch(0, 1, 400_000).sizeInBytes();
        ByteBuffer log = ByteBuffer.allocate(batches * size);
        for (int offset = 0; offset < batches; offset++) {
            log.put(LogFixture.batch(0, 1, 400_000).buffer()).putLong(offset * size, offset);
        }
        log.array()[2 * size - 2] ^= 1;
        Map<String, byte[]> files = Map.of(
                name(0, LogFileNames.LOG), log.array(),
                name(0, LogFileNames.INDEX), new byte[0],
                name(0, LogFileNames.TIME_INDEX), new byte[0]);
        // When, Then
        assertEnd(new LastBatch(end, -1), files, crash(batches));
    }

    @Test
    void shouldTrustAnEmptyTimeIndexBeforeTheFirstEntryOfTheOffsetIndex() throws IOException {
        // Given
        Map<String, byte[]> files = copy();
        Damage.CORRUPT_RECORD.change.apply(files, name(8, LogFileNames.LOG), 0);
        files.put(name(8, LogFileNames.TIME_INDEX), new byte[0]);
        // When, Then
        assertEnd(new LastBatch(END, BATCHES - 1), files, crash(10));
    }

    @Test
    void shouldEndAtZeroWithoutSegments() throws IOException {
        assertEnd(new LastBatch(0, -1), Map.of(), crash(0));
    }

    @Test
    void shouldPassOnOnlyBatchesWithARightChecksum() throws IOException {
        // Given a corrupt batch that recovery skips, because it was flushed
        Map<String, byte[]> files = copy();
        Damage.CORRUPT_RECORD.change.apply(files, name(16, LogFileNames.LOG), 0);
        forecast(files, crash(18));
        List<Long> offsets = new ArrayList<>();
        // When
        StoppedLog.of(fixture.directory())
                .endAfterRecovery(18, false, (batch, base) -> offsets.add(batch.baseOffset()));
        // Then
        assertEquals(List.of(18L, 20L, 22L), offsets);
    }

    @Test
    void shouldVerifyABatchWhoseLastRecordWasNotFlushed() throws IOException {
        // Given
        Map<String, byte[]> files = copy();
        Damage.CORRUPT_RECORD.change.apply(files, name(8, LogFileNames.LOG), BATCH_BYTES);
        // When, Then
        assertEnd(new LastBatch(10, 4), files, crash(11));
    }

    /** Apache Kafka writes no roll marks. */
    @Test
    void shouldEndAtACorruptBatchWithoutRollMarks() throws IOException {
        // Given
        Map<String, byte[]> files = copy();
        files.keySet().removeIf(name -> name.endsWith(LogFileNames.UNFLUSHED));
        Damage.CORRUPT_RECORD.change.apply(files, name(8, LogFileNames.LOG), BATCH_BYTES);
        // When, Then
        assertEnd(new LastBatch(10, 4), files, crash(0));
    }

    @Test
    void shouldReadASwapFileInsteadOfTheSegmentsThatItReplaces() throws IOException {
        // Given a swap of the first two segments, which has deleted only one of them, and an empty active segment
        Map<String, byte[]> files = copy();
        byte[] second = files.remove(name(8, LogFileNames.LOG));
        byte[] merged = ByteBuffer.allocate(2 * second.length)
                .put(files.get(name(0, LogFileNames.LOG)))
                .put(second)
                .array();
        files.put(name(0, LogFileNames.LOG + LogFileNames.SWAP), merged);
        files.put(name(16, LogFileNames.LOG), new byte[0]);
        // When, Then
        assertEnd(new LastBatch(16, 7), files, crash(16));
        files.put(name(8, LogFileNames.LOG), Arrays.copyOf(second, 10));
        assertEnd(new LastBatch(16, 7), files, crash(0));
    }

    @Test
    void shouldIgnoreASwapFileBehindAnUnfinishedOne() throws IOException {
        // Given
        Map<String, byte[]> files = copy();
        files.put(name(8, LogFileNames.LOG + LogFileNames.CLEANED), new byte[0]);
        files.put(name(16, LogFileNames.LOG + LogFileNames.SWAP), new byte[0]);
        // When, Then
        assertEnd(new LastBatch(END, BATCHES - 1), files, crash(0));
    }

    /** Otherwise a replica that has rolled after a change to an old format would win against a longer one that has not. */
    @Test
    void shouldTakeNoEpochFromEarlierSegmentsIfTheLastBatchHasNone() throws IOException {
        // Given
        ByteBuffer old = new LegacyBatchBuilder(RecordBatch.MAGIC_VALUE_V1, Compression.NONE, TimestampType.CREATE_TIME)
                .append(new Record(END, 0, null, null, new Header[0]))
                .build()
                .buffer();
        Map<String, byte[]> files = copy();
        files.put(name(END, LogFileNames.LOG), new byte[old.remaining()]);
        old.get(files.get(name(END, LogFileNames.LOG)));
        // When, Then
        assertEquals(new LastBatch(END + 1, -1), forecast(files, crash(END)));
    }

    /** The export looks up the end of every segment, and each step of a binary search may wait for the disk. */
    @Test
    void shouldFindTheLastIndexEntryWithoutThoseBeforeIt(@TempDir Path root) throws IOException {
        // Given an index whose other entries would mislead a search
        Path file = Files.write(
                root.resolve("index"),
                ByteBuffer.allocate(80).putInt(72, 5).putInt(76, 500).array());
        try (StoppedIndex index = new StoppedIndex(file, 100, OffsetIndex.ENTRY_SIZE)) {
            // When, Then
            assertEquals(new OffsetPosition(105, 500), index.lookup(Long.MAX_VALUE));
        }
    }

    @Test
    void shouldEstimateAnEncryptedLogWithoutTheUnflushedBatchesOfItsLastSegment(@TempDir Path root) throws IOException {
        try (RewrittenLogs logs = new RewrittenLogs(root)) {
            // Given two flushed batches, and a new segment with two more, of which one is torn
            logs.encrypt(true);
            logs.start().append(2, "a");
            Path folder = logs.log().directory();
            logs.close();
            LastBatch clean = StoppedLog.of(folder).endAfterRecovery(2, true, (batch, base) -> {});
            assertEquals(new LastBatch(logs.start().log().logEndOffset(), 0), clean);
            logs.append(2, "b");
            logs.kill();
            Path active = StoppedLog.of(folder).segment(2);
            Files.write(active, Arrays.copyOf(Files.readAllBytes(active), (int) Files.size(active) - 1));
            // When
            LastBatch crashed = StoppedLog.of(folder).endAfterRecovery(2, false, (batch, base) -> {});
            // Then
            assertEquals(clean, crashed);
            assertEquals(3, logs.start().log().logEndOffset());
        }
    }

    private void assertEnd(LastBatch expected, Map<String, byte[]> files, LogLoader.Checkpoint stop)
            throws IOException {
        assertEquals(expected, forecast(files, stop));
        assertEquals(expected, recover(stop));
    }

    private static byte[] timeEntry(int relativeOffset) {
        return ByteBuffer.allocate(StoppedIndex.TIME_ENTRY)
                .putLong(1)
                .putInt(relativeOffset)
                .array();
    }

    private static String name(long offset, String suffix) {
        return LogFileNames.prefix(offset) + suffix;
    }

    private Map<String, byte[]> copy() {
        Map<String, byte[]> files = new HashMap<>();
        intact.forEach((name, bytes) -> files.put(name, bytes.clone()));
        return files;
    }

    /** Writes the files as the stop has left them, and asserts that the forecast changes none. */
    private LastBatch forecast(Map<String, byte[]> files, LogLoader.Checkpoint stop) throws IOException {
        Path folder = fixture.directory();
        PlatformFiles.deleteTree(folder);
        Files.createDirectory(folder);
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            String name = file.getKey();
            if (!name.endsWith(LogFileNames.UNFLUSHED) || LogFileNames.offset(name) > stop.recoveryPoint()) {
                Files.write(folder.resolve(name), file.getValue());
            }
        }
        Map<Path, String> before = RewrittenLogs.files(folder);
        LastBatch end = StoppedLog.of(folder)
                .endAfterRecovery(stop.recoveryPoint(), stop.hadCleanShutdown(), (batch, base) -> {});
        assertEquals(before, RewrittenLogs.files(folder));
        return end;
    }

    private LastBatch recover(LogLoader.Checkpoint stop) throws IOException {
        UnifiedLog log = fixture.load(CONFIG, stop);
        log.lifecycle().closeHandlers();
        return new LastBatch(log.logEndOffset(), log.latestEpoch().orElse(-1));
    }
}
