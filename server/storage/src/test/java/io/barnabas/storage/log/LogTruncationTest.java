package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.log.segment.LogSegment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The state that a truncation leaves in memory and on disk. */
class LogTruncationTest extends FiveSegments {
    @Test
    void shouldForgetTheEpochsProducersAndFilesOfTruncatedRecords() throws IOException {
        log.truncateTo(2);

        assertEquals(List.of(0L, 1L, 2L), filesOf(LogFileNames.LOG));
        assertEquals(List.of(1L, 2L), filesOf(LogFileNames.UNFLUSHED));
        assertEquals(1, log.latestEpoch().orElseThrow());
        assertEquals(2, log.producerCount());
        assertEquals(2, log.highWatermark());
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 3"})
    void shouldFreeTheDiskWithoutDelayOnlyIfTheLogIsEmptied(long offset, int waitingSegments) throws IOException {
        log.truncateTo(offset);
        fixture.scheduler.advance(0);

        assertEquals(waitingSegments, filesOf(".log.deleted").size());
    }

    @Test
    void shouldTellTheCleanerAndReadersOfATruncationButNotOfOneAtTheEnd() {
        // Given
        AtomicInteger calls = new AtomicInteger();
        log.replacements().setTruncationListener(calls::incrementAndGet);
        int layout = log.offsets.layout();

        // When / Then
        log.truncateTo(5);
        assertEquals(List.of(0, 0, layout), List.of(calls.get(), log.truncations(), log.offsets.layout()));
        log.truncateTo(4);
        assertEquals(List.of(1, 1), List.of(calls.get(), log.truncations()));
        assertNotEquals(layout, log.offsets.layout());
    }

    @Test
    void shouldReportTheLowestTruncationOnce() {
        log.truncateTo(3);
        log.truncateTo(2);

        assertEquals(2, log.truncation().takeLowestOffset());
        assertEquals(Long.MAX_VALUE, log.truncation().takeLowestOffset());
    }

    @Test
    void shouldAppendToASegmentThatItHasEmptied() {
        log.truncateTo(4);
        List<LogSegment> before = log.logSegments();

        fixture.append(log, 1, 1);

        assertEquals(before, log.logSegments());
    }

    @Test
    void shouldTruncateToZeroButNotBelow() {
        assertThrows(IllegalArgumentException.class, () -> log.truncateTo(-1));
        assertEquals(5, log.logEndOffset());

        log.truncateTo(0);

        assertEquals(0, log.logEndOffset());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCheckpointALowerRecoveryPointBeforeItChangesASegment(boolean fully) {
        // Given
        log.flush();
        List<Long> atCheckpoint = new ArrayList<>();
        log.truncation().setCheckpointer(() -> atCheckpoint.addAll(List.of(log.recoveryPoint(), log.size())));

        // When
        if (fully) {
            log.truncateFullyAndStartAt(2);
        } else {
            log.truncateTo(2);
        }

        // Then
        assertEquals(List.of(2L, 5L * SEGMENT_BYTES), atCheckpoint);
    }

    @Test
    void shouldChangeNothingIfDamageHidesTheOffset() throws IOException {
        damageSegment(2);

        assertThrows(CorruptRecordException.class, () -> log.truncateTo(2));

        assertEquals(5, log.numberOfSegments());
    }

    @Test
    void shouldLowerTheLogStartToATruncationBelowIt() {
        log.maybeIncrementLogStartOffset(3);

        log.truncateTo(2);

        assertEquals(List.of(2L, 2L, 2L), List.of(log.logStartOffset(), log.highWatermark(), log.logEndOffset()));
    }

    @ParameterizedTest
    @CsvSource({"2, 2", "1, 0"})
    void shouldKeepTheProducersOfDeletedSegmentsUnlessItTruncatesIntoThem(long offset, int producers) {
        log.maybeIncrementLogStartOffset(2);
        log.deleteOldSegments();

        log.truncateTo(offset);

        assertEquals(List.of(offset), baseOffsets());
        assertEquals(producers, log.producerCount());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3, 4, 9})
    void shouldLeaveNothingOfTheOldLogWhenItStartsAnew(long offset) throws IOException {
        // Given
        set("remote.storage.enable", "true");
        deleteLocallyBelow(3);
        log.appendAsLeader(fixture.batch(1, 1), 4);
        log.updateHighWatermark(6);

        // When
        log.truncateFullyAndStartAt(offset);

        // Then
        assertEquals(
                List.of(offset, offset, offset, offset),
                List.of(log.logStartOffset(), log.localStartOffset(), log.highWatermark(), log.logEndOffset()));
        assertEquals(List.of(offset), filesOf(LogFileNames.LOG));
        assertEquals(List.of(), filesOf(LogFileNames.SNAPSHOT));
        assertEquals(List.of(), filesOf(LogFileNames.UNFLUSHED));
        assertEquals(List.of(), log.tier().epochs());
        assertEquals(0, log.producerCount());
        assertEquals(0, log.truncation().takeLowestOffset());
        assertFalse(log.tier().wasTiered());
    }

    @Test
    void shouldCloseTheSegmentWhoseNameANewStartTakes() {
        LogSegment old = log.logSegments().get(2);

        log.truncateFullyAndStartAt(2);

        assertFalse(old.isOpen());
    }

    /** Without the mark, recovery would take the distance between the old and the new segments for a gap of compaction. */
    @ParameterizedTest
    @CsvSource({"1, 2", "2, 2", "9, 9"})
    void shouldLeaveARollMarkIfANewStartIsInterrupted(long offset, long mark) throws IOException {
        // Given
        log.maybeIncrementLogStartOffset(2);
        log.deleteOldSegments();
        block(file(3, ".log.deleted"));

        // When
        assertError(Errors.KAFKA_STORAGE_ERROR, () -> log.truncateFullyAndStartAt(offset));

        // Then
        assertEquals(List.of(mark), filesOf(LogFileNames.UNFLUSHED));
    }

    @ParameterizedTest
    @CsvSource({"No space left on device, false", "Too many open files, true"})
    void shouldGoOfflineWithoutDescriptorsButNotOnAFullDisk(String problem, boolean offline) {
        log.truncation().setCheckpointer(() -> {
            throw new IOException(problem);
        });

        assertError(Errors.KAFKA_STORAGE_ERROR, () -> log.truncateTo(2));

        assertEquals(offline, fixture.dir.isOffline());
        assertEquals(5, log.logEndOffset());
    }

    @Test
    void shouldContinueWithOneEmptySegmentWhenItStartsFromTheTier() throws IOException {
        // Given
        List<EpochEntry> epochs = log.tier().epochs();
        ByteBuffer snapshot = ByteBuffer.wrap(Files.readAllBytes(file(3, LogFileNames.SNAPSHOT)));

        // When
        log.startFromTier(1, new TierStart(3, epochs, snapshot));

        // Then
        assertEquals(
                List.of(1L, 3L, 3L, 3L),
                List.of(log.logStartOffset(), log.localStartOffset(), log.highWatermark(), log.logEndOffset()));
        assertEquals(epochs.subList(1, 3), log.tier().epochs());
        assertEquals(3, log.producerCount());
        assertEquals(List.of(3L), filesOf(LogFileNames.LOG));
        assertEquals(List.of(), filesOf(LogFileNames.UNFLUSHED));
    }

    @Test
    void shouldTakeNothingFromATierThatEndsAtTheLogStart() {
        log.startFromTier(3, new TierStart(3, log.tier().epochs(), ByteBuffer.allocate(0)));

        assertEquals(3, log.logEndOffset());
        assertEquals(List.of(), log.tier().epochs());
    }

    @Test
    void shouldForgetTheEpochsAndTheSnapshotOfAFailedStartFromTheTier() throws IOException {
        // Given
        block(file(9, LogFileNames.LOG));
        TierStart start = new TierStart(9, log.tier().epochs(), ByteBuffer.allocate(0));

        // When
        assertError(Errors.KAFKA_STORAGE_ERROR, () -> log.startFromTier(0, start));

        // Then
        assertEquals(List.of(), log.tier().epochs());
        assertEquals(List.of(), filesOf(LogFileNames.SNAPSHOT));
    }

    @Test
    void shouldEndBeforeAGapThatItIsTruncatedInto() throws IOException {
        // Given
        loseSegment(1);
        loseSegment(2);

        // When / Then
        log.truncateTo(3);
        assertEquals(3, log.logEndOffset());
        assertEquals(List.of(1L, 2L), filesOf(LogFileNames.MISSING));
        log.truncateTo(2);
        assertEquals(1, log.logEndOffset());
        assertEquals(List.of(), filesOf(LogFileNames.MISSING));
    }

    @Test
    void shouldRemoveTheMarkOfAGapWhenTheLogStartPassesIt() throws IOException {
        loseSegment(0);

        log.maybeIncrementLogStartOffset(1);

        assertEquals(List.of(), filesOf(LogFileNames.MISSING));
    }

    @Test
    void shouldKeepAGapAtOffsetZeroUntilTheOperatorPutsItsSegmentBack() throws IOException {
        // Given
        byte[] segment = Files.readAllBytes(file(0, LogFileNames.LOG));
        loseSegment(0);
        restart(0);
        assertTrue(log.repair().hasGaps());

        // When
        Files.write(file(0, LogFileNames.LOG), segment);
        restart(0);

        // Then
        assertFalse(log.repair().hasGaps());
        assertEquals(List.of(), filesOf(LogFileNames.MISSING));
    }
}
