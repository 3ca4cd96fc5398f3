package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

    private LogFixture fixture;
    private UnifiedLog log;

    @BeforeEach
    void write(@TempDir Path root) throws IOException {
        fixture = new LogFixture(root);
        log = fixture.create(CONFIG);
        for (int epoch = 0; epoch < 4; epoch++) {
            log.appendAsLeader(fixture.batch(1, 600), epoch);
        }
        log.flush();
        log.close();
    }

    @AfterEach
    void close() {
        log.closeHandlers();
    }

    private Path file(long offset, String suffix) {
        return LogFileNames.file(fixture.directory(), offset, suffix);
    }

    private void load(long recoveryPoint, long logStartOffset, boolean clean) throws IOException {
        log = fixture.load(CONFIG, new LogLoader.Checkpoint(recoveryPoint, logStartOffset, 0, clean));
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
        LogLoader loader = new LogLoader(
                fixture.context(), fixture.directory(), LogConfig.of(CONFIG), new LogLoader.Checkpoint(1, 0, 0, false));
        List<Integer> remaining = new ArrayList<>();
        loader.setProgressListener(remaining::add);

        // When, then
        loader.begin();
        assertEquals(4 * bytes, loader.sizeInBytes());
        assertEquals(3 * bytes, loader.unflushedBytes());
        log = loader.finish();
        assertEquals(List.of(3, 2, 1), remaining);
        assertEquals(3 * bytes, log.unflushedBytes());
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
        Files.delete(file(removed, LogFileNames.LOG));
        Files.createFile(file(removed, LogFileNames.TXN_INDEX));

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
        Files.createFile(file(3, LogFileNames.UNFLUSHED));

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
}
