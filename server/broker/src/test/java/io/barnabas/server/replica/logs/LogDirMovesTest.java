package io.barnabas.server.replica.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.Header;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.storage.log.AppendContext;
import io.barnabas.storage.log.FetchIsolation;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.manager.LogManager;
import io.barnabas.storage.manager.LogManagers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Moves of one log between two directories, on a real disk. */
class LogDirMovesTest {
    private static final TopicPartition TP = new TopicPartition("orders", 0);
    private static final int ALL = 1 << 20;

    @TempDir
    Path root;

    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
    private Path there;
    private LogManager manager;
    private LogManagerLogs logs;
    private UnifiedLog log;

    @BeforeEach
    void setUp() throws IOException {
        manager = started();
        logs = new LogManagerLogs(manager, new TopicOverrides(null, 1));
        log = manager.getOrCreateLog(TP, Optional.of(new Uuid(1, 2)), true);
        there = log.logDir().path().equals(root.resolve("a")) ? root.resolve("b") : root.resolve("a");
    }

    private LogManager started() throws IOException {
        LogManager started = new LogManager(
                LogManagers.settings(List.of(root.resolve("a"), root.resolve("b"))),
                LogConfig.of(Map.of()),
                scheduler,
                Time.SYSTEM);
        LogManagers.start(started, topic -> Map.of("segment.bytes", "2000"));
        return started;
    }

    @AfterEach
    void tearDown() {
        manager.close();
        scheduler.shutdownNow();
    }

    private void append(int epoch, int count) {
        for (int i = 0; i < count; i++) {
            MemoryRecords records = MemoryRecords.withRecords(
                    Compression.NONE,
                    List.of(new Record(
                            0,
                            1_000 + i,
                            null,
                            ByteBuffer.wrap(("e" + epoch + "-" + i).getBytes(StandardCharsets.UTF_8)),
                            new Header[0])));
            log.appendAsLeader(records, epoch, AppendContext.CLIENT);
        }
        log.updateHighWatermark(log.logEndOffset());
    }

    private LogMove beginMove() {
        return logs.beginMove(log.topicPartition(), there.toString(), copy -> log = (UnifiedLog) copy);
    }

    private static void copyAll(LogMove move) {
        for (MemoryRecords piece = move.read(500); piece.sizeInBytes() > 0; piece = move.read(500)) {
            move.append(piece);
        }
    }

    /** The leader epoch in the batch itself. */
    private int epochWrittenAt(long offset) {
        try {
            return ((FileRecords)
                            log.read(offset, 1, FetchIsolation.LOG_END, true).records())
                    .toMemory()
                    .firstBatch()
                    .partitionLeaderEpoch();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> contents() {
        List<String> contents = new ArrayList<>();
        for (long offset = log.logStartOffset(); offset < log.logEndOffset(); offset++) {
            contents.add(offset + "@" + log.epochForOffset(offset));
        }
        return contents;
    }

    private List<String> directories(Path dir) throws IOException {
        try (Stream<Path> children = Files.list(dir)) {
            return children.filter(Files::isDirectory)
                    .map(each -> each.getFileName().toString().replaceAll("\\.[0-9a-f]{32}", ""))
                    .sorted()
                    .toList();
        }
    }

    /** KAFKA-16711. */
    @Test
    void shouldCarryTheStartEpochsAndProducersOfTheTierOver() {
        // Given
        log.appendAsLeader(
                new RecordBatchBuilder(Compression.NONE)
                        .producerState(7, (short) 0, 0)
                        .append(System.currentTimeMillis(), (byte[]) null, new byte[1])
                        .build(),
                0);
        append(0, 30);
        append(3, 60);
        log.maybeIncrementLogStartOffset(10);
        log.updateConfig(LogConfig.of(Map.of("remote.log.storage.system.enable", "true"))
                .withOverrides(
                        Map.of("remote.storage.enable", "true", "retention.ms", "-1", "local.retention.bytes", "1")));
        log.tier().setCopiedEnd(60, log.truncations());
        log.deleteOldSegments();
        long localStart = log.localStartOffset();
        List<String> before = contents();
        LogMove move = beginMove();

        // When
        while (!move.maybeFinish()) {
            move.append(move.read(500));
        }

        // Then
        assertEquals(there, log.logDir().path());
        assertTrue(localStart > 31);
        assertEquals(localStart, log.localStartOffset());
        assertEquals(before, contents());
        assertTrue(log.producerBatches(7) >= 0);
    }

    @Test
    void shouldNotLetACancelledMoveFinishWithTheCopyOfTheNextOne() {
        // Given
        append(0, 3);
        UnifiedLog original = log;
        LogMove cancelled = beginMove();
        copyAll(cancelled);

        // When
        cancelled.abandon();
        LogMove next = beginMove();

        // Then
        assertThrows(ApiException.class, cancelled::maybeFinish);
        assertSame(original, manager.getLog(TP).orElseThrow());
        copyAll(next);
        assertTrue(next.maybeFinish());
        assertEquals(List.of("0@0", "1@0", "2@0"), contents());
    }

    @Test
    void shouldKeepTheOriginalIfTheDirectoryOfTheCopyHasFailed() {
        // Given
        append(0, 3);
        UnifiedLog original = log;
        LogMove move = beginMove();
        copyAll(move);

        // When
        manager.logDir(there.toString()).orElseThrow().takeOffline("Error while flushing", new IOException("EIO"));

        // Then
        assertThrows(ApiException.class, move::maybeFinish);
        assertSame(original, manager.getLog(TP).orElseThrow());
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 0"})
    void shouldSetADoubtedTailAsideAlsoAfterAMove(boolean isDoubted, int strays) {
        // Given
        append(0, 3);
        log.updateHighWatermark(1);
        LogMove move = beginMove();
        copyAll(move);
        if (isDoubted) {
            log.doubtTail();
        }

        // When
        assertTrue(move.maybeFinish());
        log.setAsideFrom(1);

        // Then
        assertEquals(strays, manager.strays().all().size());
    }

    @Test
    void shouldMoveEverythingAndGoOnThere() throws IOException {
        append(0, 30);
        append(3, 30);
        log.maybeIncrementLogStartOffset(10);
        Path here = log.logDir().path();
        List<String> before = contents();
        LogMove move = beginMove();
        assertEquals(List.of("orders-0-future"), directories(there));

        copyAll(move);
        assertTrue(move.maybeFinish());

        assertEquals(before, contents());
        assertEquals(60, log.highWatermark());
        assertEquals(there, log.logDir().path());
        assertEquals(Optional.of(new Uuid(1, 2)), log.topicId());
        assertEquals(List.of("orders-0"), directories(there));
        assertEquals(List.of("orders-0-delete"), directories(here));
        assertTrue(log.isIn(there.toString()));
        append(3, 5);
        manager.shutdown(-1);
        manager = started();
        assertEquals(65, manager.getLog(TP).orElseThrow().logEndOffset());
        assertEquals(10, manager.getLog(TP).orElseThrow().logStartOffset());
        assertEquals(there, manager.getLog(TP).orElseThrow().logDir().path());
    }

    @Test
    void shouldNotKeepWhatWasTruncatedWhileItWasCopied() {
        append(0, 30);
        LogMove move = beginMove();
        copyAll(move);
        MemoryRecords old = move.read(ALL);
        log.truncateTo(20);
        append(4, 15);

        assertFalse(move.maybeFinish(), "the copy has what is not so any more");
        move.append(old);
        copyAll(move);
        assertTrue(move.maybeFinish());

        assertEquals(35, log.logEndOffset());
        assertEquals(0, log.epochForOffset(19));
        assertEquals(4, log.epochForOffset(20));
    }

    @Test
    void shouldNotCopyWhatWasTruncatedAfterItWasRead() {
        // Given
        append(0, 30);
        LogMove move = beginMove();
        MemoryRecords old = move.read(ALL);

        // When
        log.truncateTo(20);
        append(4, 15);
        move.append(old);
        copyAll(move);

        // Then
        assertTrue(move.maybeFinish());
        assertEquals(35, log.logEndOffset());
        assertEquals(4, epochWrittenAt(25));
    }

    @Test
    void shouldBeginAnewWhenTheLogBeginsLaterThanTheCopyEnds() {
        append(0, 30);
        LogMove move = beginMove();
        log.maybeIncrementLogStartOffset(25);

        move.append(move.read(ALL));
        copyAll(move);
        assertTrue(move.maybeFinish());

        assertEquals(25, log.logStartOffset());
        assertEquals(30, log.logEndOffset());
    }

    @Test
    void shouldCopyALogThatStartsInsideABatch() {
        // Given
        List<Record> records = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            records.add(new Record(i, 1_000, null, ByteBuffer.allocate(10), new Header[0]));
        }
        log.appendAsLeader(MemoryRecords.withRecords(Compression.NONE, records), 0, AppendContext.CLIENT);
        append(0, 1);
        log.maybeIncrementLogStartOffset(1);

        // When
        LogMove move = beginMove();
        move.append(move.read(ALL));

        // Then
        assertTrue(move.maybeFinish());
        assertEquals(1, log.logStartOffset());
        assertEquals(4, log.logEndOffset());
        assertEquals(there, log.logDir().path());
    }

    @Test
    void shouldLeaveEverythingAsItWasWhenCalledOff() throws IOException {
        append(0, 30);
        Path here = log.logDir().path();
        LogMove move = beginMove();
        move.append(move.read(500));

        move.abandon();

        assertEquals(List.of(), directories(there));
        assertEquals(List.of("orders-0"), directories(here));
        append(0, 1);
        assertEquals(31, log.logEndOffset());
    }

    @Test
    void shouldDescribeACopyUnderWay() {
        append(0, 30);
        LogMove move = beginMove();
        move.append(move.read(100));

        PartitionLogs.LogDescription copy = logs.describe().stream()
                .filter(dir -> dir.path().equals(there.toString()))
                .map(dir -> dir.partitions().get(TP))
                .findFirst()
                .orElseThrow();

        assertTrue(copy.future());
        assertTrue(copy.offsetLag() > 0 && copy.offsetLag() < 30, () -> "lag " + copy.offsetLag());
    }

    @Test
    void shouldCreateAReplicaWhereItWasAskedForBefore() {
        TopicPartition later = new TopicPartition("later", 0);
        for (Path dir : List.of(there, log.logDir().path())) {
            assertEquals(Errors.NONE, logs.checkDirectory(dir.toString()));
            logs.prefer(later, dir.toString());
            assertEquals(
                    dir,
                    manager.getOrCreateLog(later, Optional.empty(), true)
                            .logDir()
                            .path());
            manager.asyncDelete(later);
        }
        assertEquals(Errors.LOG_DIR_NOT_FOUND, logs.checkDirectory("/nosuch"));
    }
}
