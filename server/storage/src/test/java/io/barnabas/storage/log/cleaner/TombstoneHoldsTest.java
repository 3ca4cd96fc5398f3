package io.barnabas.storage.log.cleaner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.storage.log.RewritableLog;
import io.barnabas.storage.log.cleaner.TombstoneHolds.Hold;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cleaner on a log with a value, its successor, a tombstone and an active segment. */
class TombstoneHoldsTest implements TombstoneHolds.Replicas, CleanerManager.Logs {
    private static final long RETENTION_MS = TimeUnit.DAYS.toMillis(1);
    private static final MetricName GAUGE = MetricName.of("kafka.log", "LogCleanerManager", "held-bytes");

    private final Metrics metrics = new Metrics();
    private final TombstoneHolds holds = new TombstoneHolds(this, metrics);
    private KeyedLog keyed;
    private CleanerManager manager;
    private long tombstoneBytes;
    private List<Integer> outOfSync = List.of(3);
    private CompletableFuture<Boolean> confirmation = CompletableFuture.completedFuture(true);
    private int confirmations;
    private boolean isServed = true;

    @BeforeEach
    void fill(@TempDir Path root) throws IOException {
        keyed = new KeyedLog(root);
        keyed.configure(Map.of("min.cleanable.dirty.ratio", "0.1"));
        keyed.appendSegments("a", "a");
        keyed.appendTombstone("b");
        keyed.appendSegments("c");
        tombstoneBytes = keyed.segment(2).size();
        manager = new CleanerManager(this, new CleanerCheckpoints(), keyed.fixture.time);
        manager.useHolds(holds);
    }

    @AfterEach
    void close() {
        keyed.close();
    }

    @Test
    void shouldCleanOnceAndReportTheHoldForAnyLengthOfTime() throws IOException {
        assertEquals(1, cleaningsAfter(0));
        assertEquals(0, cleaningsAfter(100 * RETENTION_MS));

        assertEquals("123", offsets());
        assertEquals(List.of(new Hold(keyed.log.topicPartition(), tombstoneBytes, List.of(3))), holds.all());
        assertEquals(tombstoneBytes, ((Gauge) metrics.get(GAUGE)).value());
        assertEquals(0, confirmations);
    }

    @Test
    void shouldListTheLargestHoldFirst(@TempDir Path root) throws IOException {
        try (KeyedLog other = new KeyedLog(root)) {
            other.appendSegments("a");
            holds.onCleaned(other.log, 2, 0);

            holds.onCleaned(keyed.log, 1, 0);
            assertEquals(2, holds.all().get(0).bytes());
            holds.onCleaned(keyed.log, 3, 0);
            assertEquals(3, holds.all().get(0).bytes());
        }
    }

    @Test
    void shouldHoldNothingWithoutReplicas() throws IOException {
        manager.useHolds(TombstoneHolds.withoutReplicas());
        cleaningsAfter(0);
        keyed.appendSegments("d");

        cleaningsAfter(RETENTION_MS);

        assertEquals("134", offsets());
    }

    @Test
    void shouldNotCleanToCountIfNothingIsCleanable() {
        keyed.log.updateHighWatermark(0);

        assertEquals(0, cleaningsAfter(0) + cleaningsAfter(RETENTION_MS));
    }

    @Test
    void shouldNotRememberTheExpiredProducersOfCopiedMarkers() {
        // Given a replica that has left within a transaction of producer 7
        keyed.append(
                new RecordBatchBuilder(Compression.NONE)
                        .producerState(7, (short) 0, 0)
                        .transactional(true),
                "a",
                1);
        long expiredMs = keyed.fixture.now - TimeUnit.DAYS.toMillis(1);

        // When
        copyMarker(7, expiredMs);
        copyMarker(8, expiredMs);
        copyMarker(9, expiredMs + 1);
        keyed.log.updateHighWatermark(keyed.log.logEndOffset());

        // Then
        assertEquals(Set.of(7L, 9L), keyed.log.lastRecordsOfActiveProducers().keySet());
        assertEquals(keyed.log.logEndOffset(), keyed.log.lastStableOffset());
    }

    private void copyMarker(long producerId, long timestamp) {
        var abort = new EndTransactionMarker(ControlRecordType.ABORT, 0);
        long offset = keyed.log.logEndOffset();
        keyed.log.appendAsFollower(
                MemoryRecords.withEndTransactionMarker(offset, timestamp, producerId, (short) 0, abort), offset + 1);
    }

    @Test
    void shouldHaveAGaugeForEachAwaitedBroker() {
        cleaningsAfter(0);
        Gauge ofThree = (Gauge) metrics.get(GAUGE.with("awaitedBroker", "3"));
        assertEquals(tombstoneBytes, ofThree.value());

        outOfSync = List.of(2);
        assertEquals(0L, ofThree.value());
        cleaningsAfter(0);
        assertNull(metrics.get(GAUGE.with("awaitedBroker", "3")));
    }

    @Test
    void shouldDropFromAnIdleLogOneRetentionAfterTheRelease() throws IOException {
        // Given
        cleaningsAfter(0);

        // When
        outOfSync = List.of();

        // Then
        assertEquals(List.of(), holds.all());
        assertEquals(1, cleaningsAfter(3 * RETENTION_MS));
        assertEquals(0, cleaningsAfter(RETENTION_MS - 1));
        assertEquals("123", offsets());
        assertEquals(1, cleaningsAfter(1));
        assertEquals("13", offsets());
        assertEquals(0, cleaningsAfter(RETENTION_MS));
        assertEquals(1, confirmations);
        outOfSync = List.of(3);
        assertEquals(List.of(), holds.all());
    }

    @Test
    void shouldStillDropAtTheHorizonIfAnotherCleaningComesBetween() throws IOException {
        cleaningsAfter(0);
        outOfSync = List.of();
        cleaningsAfter(0);
        keyed.appendSegments("d");

        assertEquals(1, cleaningsAfter(0));
        assertEquals(1, cleaningsAfter(RETENTION_MS));
        assertEquals("134", offsets());
    }

    @Test
    void shouldNotRewriteALogForASmallRelease() {
        cleaningsAfter(0);
        keyed.configure(Map.of("min.cleanable.dirty.ratio", "0.6"));
        outOfSync = List.of();

        assertEquals(0, cleaningsAfter(RETENTION_MS));
    }

    @Test
    void shouldDropNothingUntilTheIsrIsConfirmed() throws IOException {
        // Given outdated metadata
        outOfSync = List.of();
        confirmation = new CompletableFuture<>();
        cleaningsAfter(0);
        assertEquals(1, confirmations);

        // When
        confirmation.complete(false);
        keyed.appendSegments("d");

        // Then
        assertEquals(1, cleaningsAfter(RETENTION_MS));
        assertEquals("1234", offsets());
        confirmation = CompletableFuture.completedFuture(true);
        assertEquals(1, cleaningsAfter(0));
        assertEquals("134", offsets());
    }

    @Test
    void shouldConfirmAgainAfterATruncation() {
        outOfSync = List.of();
        cleaningsAfter(0);
        assertEquals(3, holds.replicatedOffset(keyed.log));

        manager.onTruncated(keyed.log);

        assertEquals(0, holds.replicatedOffset(keyed.log));
    }

    @Test
    void shouldCountAgainIfTheHoldOutlastsARestartByAnHour() {
        cleaningsAfter(0);
        holds.forget(keyed.log);

        assertEquals(0, cleaningsAfter(0));
        assertEquals(0, cleaningsAfter(TimeUnit.HOURS.toMillis(1)));
        assertEquals(1, cleaningsAfter(1));
        assertEquals(tombstoneBytes, holds.all().get(0).bytes());
    }

    @Test
    void shouldCountOnlyOnceIfNothingIsHeld() {
        keyed.log.updateHighWatermark(2);

        assertEquals(1, cleaningsAfter(0));
        assertEquals(0, cleaningsAfter(RETENTION_MS));
    }

    @Test
    void shouldNotCleanToCountIfAllWereInSyncSinceTheStart() {
        keyed.configure(Map.of("min.cleanable.dirty.ratio", "1"));
        outOfSync = List.of();
        cleaningsAfter(0);
        outOfSync = List.of(3);

        assertEquals(0, cleaningsAfter(0) + cleaningsAfter(RETENTION_MS));
    }

    @ParameterizedTest
    @CsvSource({"false, compact", "true, delete"})
    void shouldForgetALogThatIsGoneOrNoLongerCompacted(boolean served, String policy) {
        cleaningsAfter(0);

        isServed = served;
        keyed.configure(Map.of("cleanup.policy", policy));
        cleaningsAfter(0);

        assertEquals(List.of(), holds.all());
    }

    /** Lets the time pass, and returns in how many of three rounds the cleaner finds work. */
    private long cleaningsAfter(long elapsedMs) {
        keyed.fixture.now += elapsedMs;
        Time time = keyed.fixture.time;
        var settings = new CleanerSettings(1, 1 << 16, 0.9, 1 << 13, Double.MAX_VALUE, 0);
        var thread = new CleanerThread(
                0, manager, () -> settings, new Throttler(Double.MAX_VALUE, time, ns -> {}), () -> false, time);
        return IntStream.range(0, 3).filter(round -> thread.doWork()).count();
    }

    private String offsets() throws IOException {
        return keyed.records().stream().map(each -> each.substring(0, 1)).collect(Collectors.joining());
    }

    @Override
    public List<Integer> outOfSync(TopicPartition partition) {
        return outOfSync;
    }

    @Override
    public CompletableFuture<Boolean> confirmInSync(TopicPartition partition) {
        confirmations++;
        return confirmation;
    }

    @Override
    public List<RewritableLog> all() {
        return List.of(keyed.log);
    }

    @Override
    public boolean serves(RewritableLog log) {
        return isServed;
    }

    @Override
    public List<RewritableLog> future() {
        return List.of();
    }
}
