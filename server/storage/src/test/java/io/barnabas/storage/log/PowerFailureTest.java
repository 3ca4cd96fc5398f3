package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.storage.log.checkpoint.LeaderEpochCheckpoint;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.log.epoch.LeaderEpochFileCache;
import io.barnabas.storage.log.index.AbortedTxn;
import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** States of the files that a power failure can leave. */
class PowerFailureTest {
    private static final Map<String, String> CONFIG = Map.of("segment.bytes", "1000");

    @TempDir
    Path root;

    private LogFixture fixture;

    @BeforeEach
    void setUp() {
        fixture = new LogFixture(root);
    }

    private void append(UnifiedLog log, int batches) {
        for (int i = 0; i < batches; i++) {
            fixture.append(log, 1, 100);
        }
    }

    @Test
    void shouldNotTakeZerosForAnAbortedTransaction() throws IOException {
        // Given
        UnifiedLog log = fixture.create(CONFIG);
        append(log, 3);
        log.flusher().flushWithProducers();
        log.lifecycle().closeHandlers();
        Files.write(LogFileNames.file(fixture.directory(), 0, LogFileNames.TXN_INDEX), new byte[AbortedTxn.SIZE]);

        // When
        UnifiedLog again = fixture.load(CONFIG, new LogLoader.Checkpoint(3, 0, 0, false));

        // Then
        assertEquals(List.of(), again.abortedTransactions(0, 3));
    }

    /** Three segments with the offsets 0 to 4, 5 to 9, and 10. Returns the file of the first without its last batch. */
    private byte[] appendThreeSegments(UnifiedLog log) throws IOException {
        append(log, 4);
        byte[] shortened = Files.readAllBytes(log.logSegments().get(0).logFile());
        append(log, 7);
        assertEquals(3, log.numberOfSegments());
        return shortened;
    }

    @Test
    void shouldEndTheLogWhereARolledSegmentHasLostWholeBatches() throws IOException {
        // Given
        UnifiedLog log = fixture.create(CONFIG);
        byte[] shortened = appendThreeSegments(log);
        log.lifecycle().closeHandlers();
        Files.write(log.logSegments().get(0).logFile(), shortened);

        // When
        UnifiedLog again = fixture.loadUnclean(CONFIG);

        // Then
        assertEquals(4, again.logEndOffset());
        assertEquals(1, again.numberOfSegments());
    }

    @Test
    void shouldKeepAGapThatCompactionHasLeftInAFlushedSegment() throws IOException {
        // Given
        UnifiedLog log = fixture.create(CONFIG);
        byte[] shortened = appendThreeSegments(log);
        log.flush();
        log.lifecycle().closeHandlers();
        Files.write(log.logSegments().get(0).logFile(), shortened);

        // When
        UnifiedLog again = fixture.loadUnclean(CONFIG);

        // Then
        assertEquals(11, again.logEndOffset());
    }

    @Test
    void shouldEndAtItsLastRecordWhenTheFirstBatchAfterAGapOfCompactionIsLost() throws IOException {
        // Given a follower with a full segment, whose leader has compacted the offsets 5 to 19 away
        UnifiedLog log = fixture.create(CONFIG);
        append(log, 5);
        MemoryRecords fetched = fixture.batch(1, 100);
        fetched.batches().forEach(batch -> batch.setLastOffset(20));
        log.appendAsFollower(fetched);
        assertEquals(2, log.numberOfSegments());

        // When
        log.lifecycle().closeHandlers();
        Files.write(log.logSegments().get(1).logFile(), new byte[0]);
        UnifiedLog again = fixture.loadUnclean(CONFIG);

        // Then
        assertEquals(5, again.logEndOffset());
    }

    @Test
    void shouldLeaveNoHoleWhenATruncationIsInterrupted() throws IOException {
        // Given
        UnifiedLog log = fixture.create(CONFIG);
        appendThreeSegments(log);
        log.flush();
        Path obstacle = LogFileNames.file(fixture.directory(), 10, LogFileNames.LOG + LogFileNames.DELETED);
        Files.createDirectory(obstacle);

        // When
        assertThrows(ApiException.class, () -> log.truncateTo(2));
        log.lifecycle().closeHandlers();
        UnifiedLog again = fixture.loadUnclean(CONFIG);

        // Then
        assertEquals(LongStream.range(0, again.logEndOffset()).boxed().toList(), LogFixture.offsets(again, 0));
    }

    @Test
    void shouldNotWriteFlushedAbortedTransactionsAgain() throws IOException {
        // Given
        UnifiedLog log = fixture.create(CONFIG);
        log.appendAsFollower(LogFixture.producer(7, 0, true, 1, fixture.now));
        log.appendAsFollower(MemoryRecords.withEndTransactionMarker(
                1, fixture.now, 7, (short) 0, new EndTransactionMarker(ControlRecordType.ABORT, 0)));
        log.flush();
        log.lifecycle().closeHandlers();
        Path index = LogFileNames.file(fixture.directory(), 0, LogFileNames.TXN_INDEX);
        Files.setLastModifiedTime(index, FileTime.fromMillis(0));
        // Without it, the segment is read from its start.
        Files.delete(LogFileNames.file(fixture.directory(), 0, LogFileNames.TIME_INDEX));

        // When
        UnifiedLog again = fixture.load(CONFIG, new LogLoader.Checkpoint(2, 0, 0, false));

        // Then
        assertEquals(1, again.abortedTransactions(0, 2).size());
        assertEquals(FileTime.fromMillis(0), Files.getLastModifiedTime(index));
    }

    @Test
    void shouldKnowTheOldestLeaderEpochsAgainIfTheLogStartFallsBack() throws IOException {
        // Given
        UnifiedLog log = fixture.create(CONFIG);
        for (int epoch : List.of(0, 1, 1, 2)) {
            log.appendAsLeader(fixture.batch(1, 10), epoch);
        }
        List<EpochEntry> all = log.leaderEpochCache().epochEntries();
        log.updateHighWatermark(4);
        log.maybeIncrementLogStartOffset(2);
        log.close();

        // When: the checkpoint of the log start was not written
        UnifiedLog loaded = fixture.load(CONFIG, new LogLoader.Checkpoint(4, 0, 4, false));

        // Then
        assertEquals(all, loaded.leaderEpochCache().epochEntries());
    }

    @Test
    void shouldRestoreLostLeaderEpochsWithOneWrite() throws IOException {
        // Given
        UnifiedLog log = fixture.create(CONFIG);
        log.appendAsLeader(fixture.batch(1, 10), 1);
        log.appendAsLeader(fixture.batch(1, 10), 2);
        List<Integer> written = new ArrayList<>();
        LeaderEpochCheckpoint empty = new LeaderEpochCheckpoint() {
            @Override
            public List<Line> read() {
                return List.of();
            }

            @Override
            public void write(List<Line> entries) {
                written.add(entries.size());
            }

            @Override
            public void flush() {}

            @Override
            public void delete() {}

            @Override
            public void updateParent(Path partitionDirectory) {}
        };

        // When
        LostEpochs.restore(log.local.segments(), 0, 2, new LeaderEpochFileCache(LogFixture.TP, empty), "");

        // Then
        assertEquals(List.of(2), written);
    }
}
