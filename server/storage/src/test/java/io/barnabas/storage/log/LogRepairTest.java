package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.files.SimFileSystem;
import io.barnabas.common.files.SimVolume;
import io.barnabas.storage.encryption.TopicKeyFile;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The log has one record in each of the segments 0 to 2. Only the last one is open. */
class LogRepairTest {
    private static final Map<String, String> CONFIG = Map.of("segment.bytes", "1000", "segment.index.bytes", "120");

    @TempDir
    Path root;

    private LogFixture fixture;
    private UnifiedLog log;

    @BeforeEach
    void fill() throws IOException {
        fixture = new LogFixture(root);
        log = fixture.create(CONFIG);
        for (int i = 0; i < 3; i++) {
            fixture.append(log, 1, 600);
        }
        restart();
    }

    @AfterEach
    void close() {
        assertFalse(log.lock.isLocked());
        log.lifecycle().closeHandlers();
    }

    private void restart() throws IOException {
        fixture.scheduler.runAll();
        log.close();
        log = fixture.loadClean(CONFIG, log.logEndOffset());
    }

    private Path file(long offset, String suffix) {
        return LogFileNames.file(fixture.directory(), offset, suffix);
    }

    /** Whether the log has requested its role since the last call. */
    private boolean hasRequestedRole() {
        boolean requested = fixture.dir.isGapReportDue(() -> true);
        assertFalse(fixture.dir.isGapReportDue(() -> false));
        return requested;
    }

    @Test
    void shouldBeIncompleteUntilItHasReachedTheEndOfTheLogThatItReplaces() throws IOException {
        assertEquals(-1, log.repair().incompleteBelow());
        log.repair().markIncomplete(4);
        restart();
        log.repair().check();
        assertEquals(4, log.repair().incompleteBelow());
        assertTrue(log.repair().awaitsRole());
        assertTrue(hasRequestedRole());

        log.appendAsLeader(fixture.batch(1, 1), 0);
        log.repair().check();
        assertFalse(log.repair().awaitsRole());
        assertTrue(Files.exists(file(4, LogFileNames.INCOMPLETE)), "a truncation may still remove the record");

        log.updateHighWatermark(4);
        log.repair().check();
        assertFalse(Files.exists(file(4, LogFileNames.INCOMPLETE)));
    }

    @ParameterizedTest
    @CsvSource({"0, delete, true", "0, compact, false", "1, delete, false", "0 2, delete, false"})
    void shouldLeaveOnlyAMissingStartToRetention(String lost, String policy, boolean expected) throws IOException {
        // Given
        fixture.append(log, 1, 600);
        restart();
        log.updateConfig(LogConfig.of(Map.of("cleanup.policy", policy)));

        // When
        for (String offset : lost.split(" ")) {
            Files.delete(file(Long.parseLong(offset), LogFileNames.LOG));
        }
        log.repair().check();

        // Then
        assertTrue(log.repair().hasGaps());
        assertEquals(expected, log.repair().lacksOnlyStart());
    }

    @Test
    void shouldNoticeAtTheStartThatASegmentWasEmptied() throws IOException {
        // Given
        log.close();
        Files.write(file(1, LogFileNames.LOG), new byte[0]);

        // When
        log = fixture.loadClean(CONFIG, 3);

        // Then
        assertTrue(log.repair().hasGaps());
    }

    @ParameterizedTest
    @CsvSource({"3, 3, false", "4, 3, true", "3, 4, true"})
    void shouldHaveLostRecordsIfItEndsBelowACheckpoint(long recoveryPoint, long highWatermark, boolean expected)
            throws IOException {
        // Given
        log.close();
        var checkpoint = new LogLoader.Checkpoint(recoveryPoint, 0, highWatermark, false);
        LogLoader loader = new LogLoader(fixture.context(), fixture.directory(), LogConfig.of(CONFIG), checkpoint);

        // When
        log = loader.load();

        // Then
        assertEquals(expected, loader.hasLostRecords());
    }

    @Test
    void shouldRemoveTheMarkOfAReplacedLogThatWasEmpty() {
        log.repair().markIncomplete(0);

        log.repair().check();

        assertFalse(Files.exists(file(0, LogFileNames.INCOMPLETE)));
    }

    @Test
    void shouldRequestItsRoleOnceWhenItIsWithheld() {
        log.repair().setWithheld(false, false);
        assertFalse(hasRequestedRole());
        assertFalse(log.repair().isWithheld());

        log.repair().setWithheld(true, false);
        assertTrue(hasRequestedRole());
        assertTrue(log.repair().awaitsRole());

        log.repair().setWithheld(true, false);
        assertFalse(hasRequestedRole(), "the backoff would never grow");
    }

    @Test
    void shouldAwaitAnotherRoleAfterItsErasureMarkCouldNotBeWritten() {
        log.repair().onMarkFailed();
        assertTrue(hasRequestedRole());
        assertTrue(log.repair().awaitsRole());

        log.repair().onMarkFailed();
        assertFalse(hasRequestedRole(), "the backoff would never grow");

        log.repair().setWithheld(false, false);
        assertFalse(log.repair().awaitsRole());
    }

    @Test
    void shouldPassItsMarksToACopyInAnotherDirectory() throws IOException {
        UnifiedLog copy = new LogFixture(root.resolve("other")).create(CONFIG);
        log.repair().setWithheld(true, false);
        log.repair().markIncomplete(4);

        log.truncation().passDoubtTo(copy.truncation());
        log.repair().passMarkTo(copy.repair());

        assertTrue(copy.repair().isWithheld());
        assertEquals(4, copy.repair().incompleteBelow());
        copy.lifecycle().closeHandlers();
    }

    @Test
    void shouldWriteARemovedErasureMarkAgain() throws IOException {
        ErasureMark mark = new ErasureMark(2, Set.of());
        log.repair().updateErasureMark(none -> mark);
        Files.delete(fixture.directory().resolve(ErasureMark.NAME));

        log.repair().check();

        assertEquals(mark, ErasureMark.read(fixture.directory()));
    }

    @Test
    void shouldWriteARemovedKeyAgain() throws IOException {
        try (RewrittenLogs logs = new RewrittenLogs(root.resolve("encrypted"))) {
            logs.encrypt(true);
            logs.start().append(1, "a");
            Path key = logs.log().directory().resolve(TopicKeyFile.NAME);
            Files.delete(key);

            logs.log().repair().check();

            assertTrue(Files.exists(key));
        }
    }

    @Test
    void shouldSaveTheOpenSegmentsOfARemovedDirectory() throws IOException {
        Files.createFile(root.resolve(LogDir.LOCK_FILE));
        log.read(1, 1, FetchIsolation.LOG_END, true);
        PlatformFiles.deleteTree(fixture.directory());

        log.repair().check();

        assertTrue(Files.exists(file(1, LogFileNames.LOG)));
        assertEquals(List.of(1L, 2L), LogFixture.offsets(log, 1));
    }

    @Test
    void shouldNotFlushTheWholeLogForASegmentThatItHasSaved() throws IOException {
        fixture.append(log, 1, 1);
        log.read(1, 1, FetchIsolation.LOG_END, true);
        Files.delete(file(1, LogFileNames.LOG));

        log.repair().check();

        assertTrue(Files.exists(file(1, LogFileNames.LOG)));
        assertEquals(3, log.recoveryPoint());
    }

    @Test
    void shouldWriteAFileAgainThatIsRemovedDuringTheRepair() throws IOException {
        // Given
        SimVolume volume = new SimVolume(Time.SYSTEM);
        log.lifecycle().closeHandlers();
        root = new SimFileSystem(volume).getPath("/logs");
        fill();
        log.repair().updateErasureMark(none -> new ErasureMark(2, Set.of()));
        Path mark = fixture.directory().resolve(ErasureMark.NAME);
        log.read(1, 1, FetchIsolation.LOG_END, true);
        Files.delete(file(1, LogFileNames.LOG));

        // When the mark is removed while the segment is copied
        volume.setStepListener(() -> {
            volume.setStepListener(() -> {});
            volume.erase(mark.toString());
        });
        log.repair().check();

        // Then
        assertTrue(Files.exists(mark));
    }

    @Test
    void shouldScheduleOneCheckAtATime() {
        for (int round = 0; round < 2; round++) {
            log.repair().schedule();
            log.repair().schedule();

            assertEquals(1, fixture.scheduler.waiting());
            fixture.scheduler.runAll();
        }
    }

    @Test
    void shouldReplaceAMissingSegmentWithAGapAndFlushTheLog() throws IOException {
        // Given
        fixture.append(log, 1, 1);
        log.repair().check();
        assertEquals(3, log.recoveryPoint());
        assertFalse(hasRequestedRole());
        Files.delete(file(1, LogFileNames.LOG));

        // When
        log.repair().check();

        // Then
        assertEquals(
                List.of(LogFileNames.prefix(1) + LogFileNames.MISSING),
                fixture.files().stream()
                        .filter(name -> LogFileNames.offset(name) == 1)
                        .toList());
        assertEquals(4, log.recoveryPoint());
        assertEquals(-1, log.repair().lastOffsetOfMissingStart());
        assertTrue(hasRequestedRole());
        restart();
        assertTrue(hasRequestedRole());
    }

    @Test
    void shouldLeaveNoGapForAMissingSegmentWithoutReadableRecords() throws IOException {
        // Given segment 0 below the log start, and segment 1 after a compaction has removed its record
        log.maybeIncrementLogStartOffset(1);
        log.logSegments().get(1).truncateTo(1);
        log.logSegments().get(1).closeUntilUse();
        Files.delete(file(0, LogFileNames.LOG));
        Files.delete(file(1, LogFileNames.LOG));

        // When
        log.repair().check();

        // Then
        assertEquals(1, log.numberOfSegments());
        assertFalse(log.repair().hasGaps());
    }

    @Test
    void shouldSkipAllMissingSegmentsAtTheStart() throws IOException {
        log.repair().skipGaps();
        assertEquals(0, log.logStartOffset());

        Files.delete(file(0, LogFileNames.LOG));
        Files.delete(file(1, LogFileNames.LOG));
        log.repair().check();
        assertEquals(1, log.repair().lastOffsetOfMissingStart());

        log.repair().skipGaps();
        assertEquals(2, log.logStartOffset());
        assertEquals(-1, log.repair().lastOffsetOfMissingStart());
    }

    @Test
    void shouldKeepItsStartIfNoSegmentIsMissing() {
        log.maybeIncrementLogStartOffset(1);

        log.repair().skipGaps();

        assertEquals(1, log.logStartOffset());
    }

    @Test
    void shouldKeepItsLocalStartIfTheEarlierSegmentsAreInTheTier() {
        // Given
        log.updateConfig(LogConfig.of(Map.of("remote.log.storage.system.enable", "true"))
                .withOverrides(Map.of("remote.storage.enable", "true", "local.retention.ms", "1")));
        log.tier().setCopiedEnd(1, log.truncations());
        fixture.now += 2;
        log.deleteOldSegments();

        // When
        log.repair().skipGaps();

        // Then
        assertEquals(1, log.localStartOffset());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldAbortACleaningWhoseSegmentIsMissing(boolean open) throws IOException {
        if (open) {
            log.read(1, 1, FetchIsolation.LOG_END, true);
        }
        try (SegmentReplacement cleaning = log.replacements().begin()) {
            Files.delete(file(1, LogFileNames.LOG));

            log.repair().check();

            assertThrows(ReplacementAbortedException.class, cleaning::throwIfAborted);
            assertEquals(!open, log.repair().hasGaps());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {LogFileNames.INDEX, LogFileNames.TIME_INDEX})
    void shouldBuildARemovedIndexAgain(String suffix) throws IOException {
        byte[] before = Files.readAllBytes(file(1, suffix));
        Files.delete(file(1, suffix));

        log.repair().check();

        assertArrayEquals(before, Files.readAllBytes(file(1, suffix)));
    }

    @Test
    void shouldBuildATimeIndexAgainThatHasNoEntries() throws IOException {
        log.appendAsLeader(LogFixture.batch(-1, 1, 600), 0);
        restart();
        Files.delete(file(3, LogFileNames.TIME_INDEX));

        log.repair().check();

        assertTrue(Files.exists(file(3, LogFileNames.TIME_INDEX)), "each check would read the segment again");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldNotBringBackALogThatIsClosedOrOffline(boolean closed) throws IOException {
        Files.createFile(root.resolve(LogDir.LOCK_FILE));
        if (closed) {
            log.lifecycle().closeHandlers();
        } else {
            fixture.dir.takeOffline("Error while reading", new IOException("Input/output error"));
        }
        PlatformFiles.deleteTree(fixture.directory());

        log.repair().check();

        assertFalse(Files.exists(fixture.directory()));
    }

    @Test
    void shouldTakeTheLogDirectoryOfflineIfTheLogCannotBeListed() throws IOException {
        PlatformFiles.deleteTree(fixture.directory());
        Files.createFile(fixture.directory());

        log.repair().check();

        assertTrue(fixture.dir.isOffline());
    }
}
