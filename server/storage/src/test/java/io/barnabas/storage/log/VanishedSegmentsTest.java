package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.manager.LogDirAtStart;
import io.barnabas.storage.manager.LogManager;
import io.barnabas.storage.manager.LogManagers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole segments vanish while the broker is stopped. The log has one record in each of the segments 0 to 3. */
class VanishedSegmentsTest {
    @TempDir
    Path root;

    private LogFixture fixture;
    private LogManager manager;
    private TopicPartition tp = LogFixture.TP;
    private UnifiedLog log;

    @BeforeEach
    void fill() throws IOException {
        fixture = new LogFixture(root);
        start();
        for (int i = 0; i < 4; i++) {
            fixture.append(log, 1, 600);
        }
        fixture.scheduler.runAll();
    }

    @AfterEach
    void close() {
        manager.close();
    }

    private void start() throws IOException {
        manager = new LogManager(
                LogManagers.settings(List.of(root)), LogConfig.of(Map.of()), fixture.scheduler, fixture.time);
        LogManagers.start(manager, topic -> Map.of("segment.bytes", "1000"));
        log = manager.getOrCreateLog(tp, Optional.empty(), true);
    }

    private void remove(Predicate<String> matches) throws IOException {
        for (String name : LogFileNames.list(log.directory())) {
            if (matches.test(name)) {
                Files.delete(log.directory().resolve(name));
            }
        }
    }

    private void restartWithout(String segments) throws IOException {
        manager.close();
        remove(name -> List.of(segments.split(" ")).contains(String.valueOf(LogFileNames.offset(name))));
        start();
    }

    /** Loads the files as they are now, without any checkpoint, as after a kill. */
    private boolean hasGapsAfterAKill() throws IOException {
        var checkpoint = new LogLoader.Checkpoint(0, 0, 0, false);
        UnifiedLog loaded = new LogLoader(fixture.context(), log.directory(), log.config(), checkpoint).load();
        loaded.lifecycle().closeHandlers();
        return loaded.hasGaps();
    }

    @ParameterizedTest
    @CsvSource({"0 1, 1", "2, 2"})
    void shouldBeAGapAlsoAfterAnotherRestart(String segments, long missing) throws IOException {
        restartWithout(segments);
        restartWithout("");

        assertEquals(0, log.logStartOffset());
        assertThrows(ApiException.class, () -> log.read(missing, 1, FetchIsolation.LOG_END, true));
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "__consumer_offsets"})
    void shouldServeTheRestOnceNoOtherReplicaHasTheRecords(String topic) throws IOException {
        manager.close();
        tp = new TopicPartition(topic, 1);
        fill();
        restartWithout("0 2");
        assertEquals(0, log.repair().lastOffsetOfSkippableGap());

        log.repair().skipGaps();
        restartWithout("");

        assertFalse(log.hasGaps());
        assertEquals(1, log.logStartOffset());
        assertEquals(List.of(1L, 3L), LogFixture.offsets(log, 1));
    }

    @Test
    void shouldBeAGapAfterAKill() throws IOException {
        remove(name -> LogFileNames.offset(name) == 0);

        assertTrue(hasGapsAfterAKill());
    }

    @Test
    void shouldEndTheGapForGoodWhenItsMarkIsDeleted() throws IOException {
        restartWithout("0 2");
        assertTrue(log.hasGaps());

        remove(name -> name.endsWith(LogFileNames.MISSING));

        assertFalse(hasGapsAfterAKill());
    }

    @ParameterizedTest
    @ValueSource(strings = {"3", "0 1 2 3"})
    void shouldReportALogWithoutItsNewestSegmentAsGone(String segments) throws IOException {
        restartWithout(segments);

        LogDirAtStart dir = manager.atStart().get(0);
        assertTrue(dir.mayHaveLost());
        assertEquals(Set.of(), dir.found());
        assertFalse(log.hasGaps());
    }

    @Test
    void shouldSeeNoGapAfterARunOfAnotherRelease() throws IOException {
        manager.close();

        // Apache Kafka and release 1.0.0 delete these files when they load a log. Then their retention runs.
        remove(name -> name.endsWith(LogFileNames.DELETED) || LogFileNames.offset(name) == 0);
        start();

        assertFalse(log.hasGaps());
        assertEquals(1, log.logStartOffset());
    }

    @Test
    void shouldSeeNoGapAfterACrashWhileRetentionRenamesFiles() throws IOException {
        Path oldest = log.logSegments().get(0).logFile();
        Files.move(oldest, oldest.resolveSibling(oldest.getFileName() + LogFileNames.DELETED));

        assertFalse(hasGapsAfterAKill());
        assertFalse(hasGapsAfterAKill());
    }

    @Test
    void shouldSeeNoGapIfTheFilesThatRetentionHasLeftAreRemoved() throws IOException {
        log.updateHighWatermark(4);
        log.maybeIncrementLogStartOffset(2);
        assertEquals(2, log.deleteOldSegments());

        remove(name -> name.startsWith("0") && name.endsWith(LogFileNames.DELETED));

        assertFalse(hasGapsAfterAKill());
    }
}
