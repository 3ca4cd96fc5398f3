package io.barnabas.storage.log.cleaner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.storage.log.LogFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The log has the segments 0 to 4 of the same size. Segment N was written N milliseconds after the start. */
class CleanableLogTest {
    private KeyedLog keyed;
    private long startMs;

    @BeforeEach
    void fill(@TempDir Path root) throws IOException {
        keyed = new KeyedLog(root);
        startMs = keyed.fixture.now;
        keyed.appendSegments("a", "b", "c", "d", "e");
    }

    @AfterEach
    void close() {
        keyed.close();
    }

    private CleanableLog cleanable(long firstDirtyOffset, long elapsedMs) throws IOException {
        return CleanableLog.of(keyed.log, firstDirtyOffset, startMs + elapsedMs);
    }

    @ParameterizedTest
    @CsvSource({"0, 5, 4, 0, 4", "1, 5, 4, 1, 3", "4, 5, 4, 4, 0", "1, 3, 3, 1, 2", "2, 1, 2, 2, 0"})
    void shouldEndAtTheActiveSegmentOrTheHighWatermark(
            long firstDirty, long highWatermark, long end, long cleanSegments, long dirtySegments) throws IOException {
        keyed.log.updateHighWatermark(highWatermark);
        int bytes = keyed.segment(0).size();

        CleanableLog expected =
                new CleanableLog(keyed.log, firstDirty, end, cleanSegments * bytes, dirtySegments * bytes, 0);
        assertEquals(expected, cleanable(firstDirty, 0));
    }

    @ParameterizedTest
    @CsvSource({"0, 99, 0", "0, 100, 1", "0, 102, 3", "0, 103, 4", "2, 0, 2", "2, 102, 3"})
    void shouldEndAtTheFirstDirtySegmentThatIsYoungerThanTheMinimumLag(long firstDirty, long elapsedMs, long end)
            throws IOException {
        keyed.configure(Map.of("min.compaction.lag.ms", "100"));

        assertEquals(end, cleanable(firstDirty, elapsedMs).firstUncleanableOffset());
    }

    @Test
    void shouldIgnoreTheTimesOfCleanSegmentsForTheMinimumLag() throws IOException {
        // Given that segment 5 is older than segment 4
        keyed.fixture.now = startMs;
        keyed.appendSegments("f", "g");
        keyed.configure(Map.of("min.compaction.lag.ms", "100"));

        // When, then
        assertEquals(6, cleanable(5, 100).firstUncleanableOffset());
    }

    @Test
    void shouldBeDueOnlyAboveTheDirtyRatioWithRemovableBytes() throws IOException {
        keyed.configure(Map.of("min.cleanable.dirty.ratio", "0.5"));

        assertFalse(cleanable(2, 0).isDueWith(0));
        assertTrue(cleanable(2, 0).isDueWith(1));
    }

    @Test
    void shouldTrustATimestampOfThePresent() throws IOException {
        keyed.segment(2).setLastModified(startMs - 1000);
        keyed.configure(Map.of("min.compaction.lag.ms", "100"));

        assertEquals(2, cleanable(2, 2).firstUncleanableOffset());
    }

    @ParameterizedTest
    @CsvSource({"0, 5", "101, 5", "102, 6"})
    void shouldRollAfterSegmentMsOnlyIfTheFirstRecordIsFromTheFuture(long aheadMs, long end) throws IOException {
        keyed.appendWithTimestamp("f", keyed.fixture.now + aheadMs);
        keyed.configure(Map.of("segment.ms", "100"));

        keyed.fixture.now += 101;
        keyed.log.deleteOldSegments();

        assertEquals(end, cleanable(0, 0).firstUncleanableOffset());
    }

    @ParameterizedTest
    @CsvSource({
        "compact, 0, 0, 100, false",
        "compact, 0, 0, 101, true",
        "delete, 0, 0, 101, false",
        // The first record came long after the roll.
        "compact, 500, 500, 500, false",
        "compact, 500, 500, 600, false",
        // Old records, and records from the future, that keep coming
        "compact, -9000, 100, 100, false",
        "compact, -9000, 101, 101, true",
        "compact, 9000, 101, 101, true",
        // After a restart
        "compact, -101, -101, 0, true"
    })
    void shouldRollWithoutAnAppendOnceTheMaximumLagIsOver(
            String policy, long timestampMs, long writtenMs, long elapsedMs, boolean rolls) throws IOException {
        // Given times that count from the creation of the active segment
        long createdMs = keyed.fixture.now;
        keyed.appendWithTimestamp("f", createdMs + timestampMs);
        keyed.segment(5).setLastModified(createdMs + writtenMs);
        keyed.configure(Map.of("cleanup.policy", policy, "max.compaction.lag.ms", "100"));

        // When
        keyed.fixture.now += elapsedMs;
        keyed.log.deleteOldSegments();

        // Then
        assertEquals(rolls ? 6 : 5, cleanable(0, 0).firstUncleanableOffset());
    }

    @Test
    void shouldNotRollAnEmptySegment() {
        keyed.configure(Map.of("max.compaction.lag.ms", "100"));
        keyed.fixture.now += 200;
        keyed.log.deleteOldSegments();
        var empty = keyed.segment(5);

        keyed.fixture.now += 200;
        keyed.log.deleteOldSegments();

        assertSame(empty, keyed.segment(5));
        assertFalse(LogFixture.isLocked(keyed.log));
    }

    @ParameterizedTest
    @CsvSource({"5, 5", "1000000, 6"})
    void shouldAgeASegmentWithARecordFromTheFutureByItsLastWrite(long fileTimeMs, long writtenMs) throws IOException {
        // Given that the next segment begins at 6 ms
        keyed.appendWithTimestamp("f", Long.MAX_VALUE);
        keyed.appendSegments("g");
        keyed.segment(5).setLastModified(startMs + fileTimeMs);
        keyed.configure(Map.of("min.compaction.lag.ms", "100", "max.compaction.lag.ms", "200"));

        // When, then
        assertEquals(5, cleanable(5, writtenMs + 99).firstUncleanableOffset());
        assertEquals(6, cleanable(5, writtenMs + 100).firstUncleanableOffset());
        assertEquals(1, cleanable(5, writtenMs + 201).compactionDelayMs());
    }

    @ParameterizedTest
    @CsvSource({"0, 100, 0", "0, 101, 1", "2, 102, 0", "2, 110, 8", "4, 999, 0"})
    void shouldBeDueOnceTheOldestDirtyRecordExceedsTheMaximumLag(long firstDirty, long elapsedMs, long delayMs)
            throws IOException {
        keyed.configure(Map.of("max.compaction.lag.ms", "100", "min.cleanable.dirty.ratio", "1"));

        CleanableLog cleanable = cleanable(firstDirty, elapsedMs);

        assertEquals(delayMs, cleanable.compactionDelayMs());
        assertEquals(delayMs > 0, cleanable.isDue());
    }

    @Test
    void shouldNotTakeATimestampOfZeroForAnOldRecord() throws IOException {
        keyed.appendWithTimestamp("f", 0);
        keyed.appendSegments("g");
        keyed.configure(Map.of("max.compaction.lag.ms", "100"));

        assertEquals(0, cleanable(5, 0).compactionDelayMs());
    }

    @Test
    void shouldNotBeDueWhileTheLateRecordsAreUncommitted() throws IOException {
        keyed.configure(Map.of("max.compaction.lag.ms", "100"));
        keyed.log.updateHighWatermark(0);

        CleanableLog cleanable = cleanable(0, 200);

        assertEquals(0, cleanable.cleanableRatio());
        assertFalse(cleanable.isDue());
    }

    @Test
    void shouldBeDueOnlyAboveTheDirtyRatio() throws IOException {
        keyed.configure(Map.of("min.cleanable.dirty.ratio", "0.5"));

        assertEquals(0.75, cleanable(1, 0).cleanableRatio());
        assertTrue(cleanable(1, 0).isDue());
        assertFalse(cleanable(2, 0).isDue());
    }
}
