package io.barnabas.storage.log.cleaner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.storage.log.RewritableLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cleaner on a small volume. The log's first segment has five batches, of which the compacted copy keeps one. */
class RoomWaitsTest implements CleanerManager.Logs {
    private static final long RESERVE = 64_000;
    /** The free space that a copy leaves while the volume is not full. */
    private static final long KEPT_FREE = 80_000;

    private final List<RewritableLog> logs = new ArrayList<>();
    private KeyedLog keyed;
    private CleanerManager manager;
    private CleanerThread thread;
    private long copyBytes;

    @BeforeEach
    void fill(@TempDir Path root) throws IOException {
        keyed = new KeyedLog(root, RESERVE);
        keyed.configure(Map.of("segment.bytes", "3500"));
        keyed.appendSegments("a", "a", "a", "a", "a", "b");
        copyBytes = keyed.segment(1).size();
        logs.add(keyed.log);
        Time time = keyed.fixture.time;
        manager = new CleanerManager(this, new CleanerCheckpoints(), time);
        var settings = new CleanerSettings(1, 1 << 16, 0.9, 1 << 13, Double.MAX_VALUE, 0);
        thread = new CleanerThread(
                0, manager, () -> settings, new Throttler(Double.MAX_VALUE, time, ns -> {}), () -> false, time);
    }

    @AfterEach
    void close() {
        keyed.close();
    }

    @ParameterizedTest
    @CsvSource({"80000, 0, 2", "80000, 1, 6", "20000, 0, 2", "20000, 1, 6"})
    void shouldCleanIfTheCopyLeavesRoomForProducersOrOnAFullVolumeForCoordinators(
            long keptFree, int missingBytes, int records) throws IOException {
        // Given
        setFree(keptFree + copyBytes - missingBytes);

        // When
        thread.doWork();

        // Then
        assertEquals(records, keyed.records().size());
        assertEquals(missingBytes > 0, isReported());
    }

    @Test
    void shouldTryAgainWhenMoreSpaceIsFree() throws IOException {
        // Given
        failOnce();

        // When
        setFree(KEPT_FREE + copyBytes);
        thread.doWork();

        // Then
        assertEquals(List.of("4:a", "5:b"), keyed.records());
        assertFalse(isReported());
    }

    @Test
    void shouldTryOnceMoreWhenTheVolumeBecomesFull() {
        // Given
        failOnce();
        setFree(RESERVE);
        assertFalse(thread.doWork());

        // When
        setFree(RESERVE / 4);

        // Then
        assertTrue(thread.doWork());
        assertFalse(thread.doWork());
    }

    @Test
    void shouldTryAgainAfterABackoffThatGrowsToAnHour() {
        failOnce();

        for (long minutes : new long[] {1, 2, 4, 8, 16, 32, 60, 60}) {
            keyed.fixture.now += TimeUnit.MINUTES.toMillis(minutes) - 1;
            assertFalse(thread.doWork());
            keyed.fixture.now++;
            assertTrue(thread.doWork());
        }
    }

    @ParameterizedTest
    @CsvSource({"0", "1"})
    void shouldWaitBehindALogThatIsLessDirty(int position, @TempDir Path root) throws IOException {
        try (KeyedLog other = new KeyedLog(root)) {
            // Given
            failOnce();
            other.configure(Map.of("min.cleanable.dirty.ratio", "0.1"));
            other.appendSegments("a", "b", "c");
            manager.cleaned(other.log, 1);
            logs.add(position, other.log);

            // When
            setFree(KEPT_FREE + copyBytes);

            // Then
            assertSame(other.log, manager.takeFilthiest(dir -> {}).orElseThrow().log());
            assertSame(keyed.log, manager.takeFilthiest(dir -> {}).orElseThrow().log());
        }
    }

    @Test
    void shouldApplyRetentionWhileTheLogWaits() {
        // Given
        failOnce();

        // When
        keyed.configure(Map.of("cleanup.policy", "compact,delete", "retention.bytes", "1"));
        thread.doWork();

        // Then
        assertEquals(5, keyed.log.logStartOffset());
    }

    @ParameterizedTest
    @CsvSource({"cleanup.policy, delete", "min.compaction.lag.ms, 100000"})
    void shouldNotReportALogThatNeedsNoCleaningAnyMore(String key, String value) {
        // Given
        failOnce();

        // When
        keyed.configure(Map.of(key, value));
        thread.doWork();

        // Then
        assertFalse(isReported());
    }

    private void failOnce() {
        setFree(KEPT_FREE);
        assertTrue(thread.doWork());
        assertFalse(thread.doWork());
        assertTrue(isReported());
    }

    private void setFree(long bytes) {
        keyed.usableBytes = bytes;
        keyed.log.logDir().space().look();
    }

    private boolean isReported() {
        return manager.roomWaits().reasons().keySet().equals(Set.of(keyed.log.topicPartition()));
    }

    @Override
    public List<RewritableLog> all() {
        return logs;
    }

    @Override
    public boolean serves(RewritableLog log) {
        return true;
    }

    @Override
    public List<RewritableLog> future() {
        return List.of();
    }
}
