package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.EmptiedBatch;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.log.segment.LogSegment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The limits of retention, and the deletion of files. */
class LogRetentionTest extends FiveSegments {
    @ParameterizedTest
    @CsvSource({"5, 0, 0", "4, 1, 0", "4, 0, 1", "2, 1, 2", "2, 0, 3", "0, 1, 4", "0, 0, 5", "0, -1, 0"})
    void shouldNeverDeleteBelowTheRetentionSize(int segments, int moreBytes, int deleted) {
        set("retention.bytes", Integer.toString(segments * SEGMENT_BYTES + moreBytes));

        assertEquals(deleted, log.deleteOldSegments());

        assertEquals(deleted, log.logStartOffset());
        assertEquals((5L - deleted) * SEGMENT_BYTES, log.size());
    }

    @ParameterizedTest
    @CsvSource({"5000, 0", "4999, 1", "3000, 2", "2999, 3", "0, 5", "-1, 0"})
    void shouldDeleteOnlyRecordsThatAreOlderThanTheRetentionTime(String retentionMs, int deleted) throws IOException {
        // Given files that are too old to be opened for a second opinion
        for (LogSegment segment : log.logSegments()) {
            segment.setLastModified(0);
        }
        set("retention.ms", retentionMs);

        // When / Then
        assertEquals(deleted, log.deleteOldSegments());
        assertEquals(deleted, log.logStartOffset());
    }

    @Test
    void shouldDeleteOnlyWhatIsDueWhileTheClockIsAhead() {
        fixture.aheadMs = 1_000_000_000;

        set("retention.ms", "4999");
        assertEquals(1, log.deleteOldSegments());

        set("retention.bytes", Integer.toString(2 * SEGMENT_BYTES));
        assertEquals(2, log.deleteOldSegments());
    }

    @Test
    void shouldKeepProducersWhileTheClockIsAhead() throws IOException {
        // Given
        log.close();
        fixture.aheadMs = 1_000_000_000;

        // When
        log = fixture.loadClean(Map.of(), 5);
        log.removeExpiredProducers();

        // Then
        assertEquals(5, log.activeProducers().size());
    }

    @Test
    void shouldKeepAProducerOfOldRecordsForTheExpirationTime() {
        // Given
        log.appendAsLeader(LogFixture.idempotent(8, 0, 1, 12_345), 5);

        // When
        log.removeExpiredProducers();
        fixture.now += TimeUnit.HOURS.toMillis(23);
        log.removeExpiredProducers();

        // Then
        assertTrue(log.appendAsLeader(LogFixture.idempotent(8, 0, 1, 12_345), 5).duplicate());
        fixture.now += TimeUnit.HOURS.toMillis(1);
        log.removeExpiredProducers();
        assertEquals(0, log.activeProducers().size());
    }

    @Test
    void shouldStoreARetryOfOldRecordsOnceAfterACleanRestart() throws IOException {
        // Given
        long threeDaysAgo = fixture.now - TimeUnit.DAYS.toMillis(3);
        log.appendAsLeader(LogFixture.idempotent(8, 0, 1, threeDaysAgo), 5);
        log.close();

        // When
        fixture.now += TimeUnit.HOURS.toMillis(23);
        log = fixture.loadClean(Map.of(), 6);
        log.removeExpiredProducers();

        // Then
        assertTrue(log.appendAsLeader(LogFixture.idempotent(8, 0, 1, threeDaysAgo), 5)
                .duplicate());
        fixture.now += TimeUnit.HOURS.toMillis(1);
        log.removeExpiredProducers();
        assertEquals(0, log.activeProducers().size());
    }

    @ParameterizedTest
    @CsvSource({"5, 6", "6, 5"})
    void shouldKeepAProducerOfOldRecordsOnAFollowerUnlessItCatchesUp(long leaderHighWatermark, int producers) {
        MemoryRecords old = LogFixture.idempotent(8, 0, 1, 12_345);
        old.buffer().putLong(0, 5);

        log.appendAsFollower(old, leaderHighWatermark);
        log.removeExpiredProducers();

        assertEquals(producers, log.activeProducers().size());
    }

    @Test
    void shouldKeepARecordThatADamagedTimeIndexMakesLookOld() throws IOException {
        // Given
        log.close();
        Files.write(
                file(0, LogFileNames.TIME_INDEX),
                ByteBuffer.allocate(12).putLong(1).array());
        log = fixture.loadClean(Map.of("retention.ms", "5000"), 5);
        log.logSegments().get(0).setLastModified(firstMs);

        // When / Then
        assertEquals(0, log.deleteOldSegments());
        fixture.now++;
        assertEquals(1, log.deleteOldSegments());
    }

    @Test
    void shouldNotKeepASegmentForANewBatchWithoutRecords() throws IOException {
        // Given
        set("segment.bytes", "1000");
        RecordBatch emptied = EmptiedBatch.of(fixture.batch(1, 1).firstBatch());
        emptied.setBaseOffset(5);
        log.appendAsFollower(new MemoryRecords(emptied.buffer()));
        log.updateHighWatermark(6);
        log.logSegments().get(4).setLastModified(fixture.now);
        set("retention.ms", "500");

        // When / Then
        assertEquals(5, log.deleteOldSegments());
    }

    @Test
    void shouldDeleteADamagedSegmentWhenItIsDue() throws IOException {
        damageSegment(0);
        log.logSegments().get(0).setLastModified(fixture.now);
        set("retention.ms", "4999");

        assertEquals(1, log.deleteOldSegments());
    }

    @Test
    void shouldDeleteUpToTheHighWatermark() {
        log.updateHighWatermark(3);
        set("retention.bytes", "0");

        assertEquals(3, log.deleteOldSegments());
        assertError(Errors.OFFSET_OUT_OF_RANGE, () -> log.maybeIncrementLogStartOffset(4));
    }

    @Test
    void shouldRaiseTheLogStartUpToTheHighWatermarkAndNeverLowerIt() {
        log.updateHighWatermark(3);

        log.maybeIncrementLogStartOffset(3);
        log.maybeIncrementLogStartOffset(2);

        assertEquals(3, log.logStartOffset());
        assertEquals(3, log.deleteOldSegments());
        assertEquals(List.of(3L, 4L), baseOffsets());
    }

    @Test
    void shouldRememberProducersAfterACrashAlthoughAllRecordsAreDeleted() throws IOException {
        set("retention.bytes", "0");
        log.deleteOldSegments();
        assertEquals(0, log.deleteOldSegments());

        restart(5);

        assertEquals(5, log.producerCount());
    }

    @Test
    void shouldGoOfflineIfAFileCannotBeRenamed() throws IOException {
        block(file(0, ".log.deleted"));
        set("retention.bytes", "0");

        assertError(Errors.KAFKA_STORAGE_ERROR, log::deleteOldSegments);

        assertTrue(fixture.dir.isOffline());
    }

    @Test
    void shouldStartAtItsFirstSegmentIfACrashHasLostTheCheckpoint() throws IOException {
        log.maybeIncrementLogStartOffset(2);
        log.deleteOldSegments();

        restart(0);

        assertEquals(2, log.logStartOffset());
    }

    @Test
    void shouldNotChangeAClosedLog() {
        set("retention.bytes", "0");
        log.close();

        assertEquals(0, log.deleteOldSegments());
        assertEquals(5, log.numberOfSegments());
    }

    @Test
    void shouldDeleteSnapshotsWithTheirSegmentsAfterTheDelay() throws IOException {
        // Given
        log.maybeIncrementLogStartOffset(3);
        Files.delete(file(1, LogFileNames.SNAPSHOT));

        // When / Then
        log.deleteOldSegments();
        assertEquals(List.of(0L, 1L, 2L), filesOf(".log.deleted"));
        assertEquals(List.of(2L), filesOf(".snapshot.deleted"));
        fixture.scheduler.runAll();
        assertEquals(List.of(), filesOf(LogFileNames.DELETED));
        assertEquals(List.of(3L, 4L), filesOf(LogFileNames.SNAPSHOT));
    }

    @Test
    void shouldDeleteMarkedFilesInADirectoryThatWasRenamedMeanwhile() throws IOException {
        // Given
        log.maybeIncrementLogStartOffset(2);
        log.deleteOldSegments();

        // When
        log.lifecycle().renameDirOfOpenLog("orders-1");
        fixture.scheduler.runAll();

        // Then
        assertFalse(LogFileNames.list(log.directory()).stream().anyMatch(name -> name.matches("\\d.*\\.deleted")));
    }

    /** Windows cannot rename a directory with open files. */
    @Test
    void shouldCloseMarkedFilesTooBeforeARename() throws IOException {
        // Given
        List<LogSegment> segments = log.logSegments();
        log.maybeIncrementLogStartOffset(2);
        log.deleteOldSegments();

        // When
        LogFixture.locked(log, () -> log.lifecycle().closeUntilUse());

        // Then
        assertFalse(segments.stream().anyMatch(LogSegment::isOpen));
    }
}
