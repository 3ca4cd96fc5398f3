package io.barnabas.storage.log.cleaner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.common.record.Records;
import io.barnabas.storage.log.AppendContext;
import io.barnabas.storage.log.FetchIsolation;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.manager.LogManager;
import io.barnabas.storage.manager.LogManagers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LogCleanerTest {
    private static final TopicPartition TP = new TopicPartition("facts", 0);
    private static final Map<String, String> COMPACT =
            Map.of("cleanup.policy", "compact", "segment.bytes", "2000", "min.cleanable.dirty.ratio", "0.01");

    @TempDir
    Path root;

    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
    private final Map<String, Map<String, String>> overrides = new HashMap<>(Map.of("facts", COMPACT));
    /** The age of a file without records is that of its last write. */
    private long now = System.currentTimeMillis();

    private long aheadMs;

    private final Time time = new Time() {
        @Override
        public long milliseconds() {
            return now + aheadMs;
        }

        @Override
        public long expiryTimeMs() {
            return now;
        }

        @Override
        public long nanoseconds() {
            return now * 1_000_000;
        }
    };
    private final Metrics metrics = new Metrics();
    private LogManager manager;
    private LogCleaner cleaner;

    @BeforeEach
    void start() throws IOException {
        manager = new LogManager(
                LogManagers.settings(List.of(root.resolve("a"), root.resolve("b"))),
                LogConfig.of(Map.of()),
                scheduler,
                time);
        LogManagers.start(manager, topic -> overrides.getOrDefault(topic, Map.of()));
        cleaner = new LogCleaner(
                new CleanerSettings(1, 128L * 1024 * 1024, 0.9, 512 * 1024, Double.MAX_VALUE, 15_000L),
                manager,
                id -> scheduler,
                time);
        manager.useCleaning(cleaner);
    }

    @AfterEach
    void stop() {
        manager.close();
        scheduler.shutdownNow();
    }

    private UnifiedLog log(TopicPartition tp) {
        return manager.getOrCreateLog(tp, Optional.empty(), true);
    }

    private void append(UnifiedLog log, String... keys) {
        RecordBatchBuilder builder = new RecordBatchBuilder(Compression.NONE);
        for (String key : keys) {
            builder.append(now++, key.getBytes(StandardCharsets.UTF_8), new byte[100]);
        }
        log.appendAsLeader(builder.build(), 0, AppendContext.CLIENT);
        log.updateHighWatermark(log.logEndOffset());
    }

    private void fill(UnifiedLog log, int rounds) {
        for (int i = 0; i < rounds; i++) {
            append(log, "a" + i % 7, "b" + i % 5);
        }
    }

    static Map<String, Long> newest(UnifiedLog log) throws IOException {
        Map<String, Long> newest = new HashMap<>();
        for (Record record : read(log)) {
            newest.put(StandardCharsets.UTF_8.decode(record.key()).toString(), record.offset());
        }
        return newest;
    }

    static List<Record> read(UnifiedLog log) throws IOException {
        List<Record> all = new ArrayList<>();
        long next = log.logStartOffset();
        while (next < log.logEndOffset()) {
            Records records =
                    log.read(next, 10_000, FetchIsolation.LOG_END, true).records();
            MemoryRecords memory = records instanceof FileRecords file ? file.toMemory() : (MemoryRecords) records;
            long before = next;
            for (Record record : memory.records()) {
                if (record.offset() >= next) {
                    all.add(record);
                    next = record.offset() + 1;
                }
            }
            if (next == before) {
                break;
            }
        }
        return all;
    }

    private String checkpoint(String dir) throws IOException {
        return Files.readString(root.resolve(dir).resolve("cleaner-offset-checkpoint"));
    }

    @Test
    void shouldLeaveExcludedLogsAloneUntilTheyAreIncluded() {
        // Given
        overrides.put("old", Map.of("retention.ms", "1"));
        UnifiedLog compacted = log(TP);
        UnifiedLog expired = log(new TopicPartition("old", 0));
        fill(expired, 1);
        fill(compacted, 50);
        List<UnifiedLog> included = new ArrayList<>();
        cleaner.limitTo(included::contains);
        manager.limitRetentionTo(included::contains);

        // When
        manager.cleanupLogs();

        // Then
        assertFalse(cleaner.newWorker(0).doWork());
        assertEquals(0, expired.logStartOffset());

        // When
        included.addAll(manager.allLogs());
        manager.cleanupLogs();

        // Then
        assertTrue(cleaner.newWorker(0).doWork());
        assertEquals(2, expired.logStartOffset());
    }

    @Test
    void cleansSegmentsBelowTheActiveOneAndNotesHowFar() throws IOException {
        UnifiedLog log = log(TP);
        fill(log, 100);
        Map<String, Long> before = newest(log);
        long active = log.logSegments().get(log.numberOfSegments() - 1).baseOffset();
        assertTrue(cleanOnce());
        assertEquals(before, newest(log));
        assertEquals(200, log.logEndOffset());
        assertEquals(0, log.logSegments().get(0).baseOffset());
        long below =
                read(log).stream().filter(record -> record.offset() < active).count();
        assertTrue(below <= 12, below + " records for twelve keys");
        assertEquals("0\n1\nfacts 0 " + active + "\n", checkpoint("a"));
        assertFalse(cleanOnce(), "nothing is dirty");
        fill(log, 30);
        assertTrue(cleanOnce());
        assertEquals(newest(log).size(), 12);
    }

    @Test
    void cleansNothingAboveTheHighWatermarkOrYoungerThanTheLag() throws IOException {
        overrides.put("facts", with("min.compaction.lag.ms", "60000"));
        UnifiedLog log = log(TP);
        fill(log, 50);
        assertFalse(cleanOnce());
        now += 60_001;
        log.updateHighWatermark(10);
        assertFalse(cleanOnce(), "the first segment holds the high watermark");
        log.updateHighWatermark(log.logEndOffset());
        assertTrue(cleanOnce());
    }

    @Test
    void shouldKeepTheLagAndTombstonesWhileTheClockIsAhead() throws IOException {
        // Given
        overrides.put("facts", with("min.compaction.lag.ms", "60000"));
        UnifiedLog log = log(TP);
        RecordBatchBuilder tombstone = new RecordBatchBuilder(Compression.NONE).append(now, new byte[1], null);
        log.appendAsLeader(tombstone.build(), 0, AppendContext.CLIENT);
        fill(log, 50);
        now += 61_000;
        assertTrue(cleanOnce());
        fill(log, 50);

        // When
        aheadMs = 1_000_000_000;

        // Then
        cleanOnce();
        assertEquals(100, read(log).stream().filter(each -> each.offset() > 100).count());
        now += 61_000;
        assertTrue(cleanOnce());
        assertEquals(0, read(log).get(0).offset());
    }

    @Test
    void cleansALogThatIsHardlyDirtyOnceItsMaxLagIsOver() {
        overrides.put("facts", with("max.compaction.lag.ms", "60000", "min.cleanable.dirty.ratio", "1.0"));
        UnifiedLog log = log(TP);
        fill(log, 50);
        assertFalse(cleanOnce());
        now += 61_000;
        assertTrue(cleanOnce());
    }

    @Test
    void shouldNotCleanEarlyWhenMaxLagIsNearlyTheLargestLongAndTimestampsAreAhead() {
        // Given
        String lag = Long.toString(Long.MAX_VALUE - 1);
        overrides.put("facts", with("max.compaction.lag.ms", lag, "min.cleanable.dirty.ratio", "1.0"));
        fill(log(TP), 50);

        // When
        now -= 3_600_000;

        // Then
        assertFalse(cleanOnce());
    }

    private static Map<String, String> with(String... more) {
        Map<String, String> all = new HashMap<>(COMPACT);
        for (int i = 0; i < more.length; i += 2) {
            all.put(more[i], more[i + 1]);
        }
        return all;
    }

    @Test
    void dirtiestLogComesFirst() throws IOException {
        overrides.put("facts2", COMPACT);
        UnifiedLog first = log(TP);
        UnifiedLog second = log(new TopicPartition("facts2", 0));
        fill(first, 60);
        assertTrue(cleanOnce());
        fill(first, 30);
        fill(second, 60);
        long size = second.size();
        assertTrue(cleanOnce());
        assertTrue(second.size() < size, "it was dirty altogether");
    }

    @Test
    void badPartitionDoesNotStopTheOthers() throws IOException {
        overrides.put("facts2", COMPACT);
        UnifiedLog bad = log(TP);
        UnifiedLog good = log(new TopicPartition("facts2", 0));
        fill(bad, 60);
        fill(good, 50);
        LogSegment damaged = bad.logSegments().get(1);
        try (FileChannel channel = FileChannel.open(damaged.logFile(), StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap(new byte[] {1, 2, 3}), 300);
        }
        long before = bad.size();
        long goodBefore = good.size();
        cleaner.register(metrics);
        while (cleanOnce() || cleaner.uncleanablePartitions().isEmpty()) {
            now += 1;
        }
        cleanOnce();
        assertEquals(Set.of(TP), cleaner.uncleanablePartitions());
        String dir = bad.logDir().path().toString();
        assertEquals(1, value(ofManager("uncleanable-partitions-count").with("logDirectory", dir)));
        assertEquals(before, value(ofManager("uncleanable-bytes").with("logDirectory", dir)));
        assertEquals(before, bad.size());
        assertTrue(good.size() < goodBefore / 2, "the other one was cleaned: " + good.size());
        try (var files = Files.list(bad.directory())) {
            assertEquals(
                    0,
                    files.filter(file -> file.toString().contains(".cleaned")).count());
        }
    }

    /** A truncation that empties a log closes its segments at once, and the cleaner looks at segments without the log's lock. */
    @Test
    void shouldNotGiveALogUpForASegmentThatWasClosedMeanwhile() throws IOException {
        // Given a log whose first timestamp must be read from the file
        overrides.put(
                "facts", Map.of("cleanup.policy", "compact", "segment.bytes", "2000", "max.compaction.lag.ms", "1"));
        fill(log(TP), 20);
        manager.close();
        start();
        log(TP).logSegments().get(0).closeHandlers();

        // When
        cleanOnce();

        // Then
        assertEquals(Set.of(), cleaner.uncleanablePartitions());
    }

    private static MetricName ofManager(String name) {
        return MetricName.of("kafka.log", "LogCleanerManager", name);
    }

    private Object value(MetricName gauge) {
        return ((Gauge) metrics.get(gauge)).value();
    }

    @Test
    void shouldPublishHowDirtyTheDirtiestLogWas() {
        cleaner.register(metrics);
        fill(log(TP), 100);
        assertTrue(cleanOnce());
        assertEquals(100, value(ofManager("max-dirty-percent")));
        assertFalse(cleanOnce());
        assertEquals(0, value(ofManager("max-dirty-percent")));
        now += 5_000;
        assertEquals(5_000L, value(ofManager("time-since-last-run-ms")));
    }

    @Test
    void shouldPublishTheResultOfTheLastCleaning() throws Exception {
        // Given
        cleaner.register(metrics);
        UnifiedLog log = log(TP);
        fill(log, 100);
        long before = log.size();

        // When
        cleaner.start();
        // This runs behind the first cleaning.
        scheduler.submit(() -> {}).get();

        // Then
        int recopied = (int) value(MetricName.of("kafka.log", "LogCleaner", "cleaner-recopy-percent"));
        assertTrue(recopied > 0 && recopied < 50, recopied + " %");
        assertEquals(0, value(MetricName.of("kafka.log", "LogCleaner", "DeadThreadCount")));
        Meter io = (Meter) metrics.get(MetricName.of("kafka.utils", "Throttler", "cleaner-io"));
        assertTrue(io.count() > before, "read twice and partly written: " + io.count());
    }

    @Test
    void truncationTakesBackWhatWasNotedAsClean() throws IOException {
        UnifiedLog log = log(TP);
        fill(log, 100);
        cleanOnce();
        log.truncateTo(20);
        long active = log.logSegments().get(log.numberOfSegments() - 1).baseOffset();
        assertEquals("0\n1\nfacts 0 " + active + "\n", checkpoint("a"));
    }

    @Test
    void deletionForgetsHowFarALogWasClean() throws IOException {
        UnifiedLog log = log(TP);
        fill(log, 100);
        cleanOnce();
        manager.asyncDelete(TP);
        assertEquals("0\n0\n", checkpoint("a"));
    }

    @Test
    void checkpointFollowsALogThatIsMoved() throws IOException {
        UnifiedLog log = log(TP);
        fill(log, 100);
        cleanOnce();
        String noted = checkpoint("a");
        UnifiedLog future = manager.createFutureLog(
                log, manager.logDir(root.resolve("b").toString()).orElseThrow());
        fill(log, 100);
        assertFalse(cleanOnce(), "not while it is copied");
        long next = 0;
        while (next < log.logEndOffset()) {
            Records records = log.read(next, 1500, FetchIsolation.LOG_END, true).records();
            MemoryRecords memory = ((FileRecords) records).toMemory();
            MemoryRecords whole = new MemoryRecords(memory.buffer().slice(0, memory.validBytes()));
            future.appendAsFollower(whole);
            next = future.logEndOffset();
        }
        manager.replaceCurrentWithFutureLog(future, () -> {});
        assertEquals("0\n0\n", checkpoint("a"));
        assertEquals(noted, checkpoint("b"));
        future.updateHighWatermark(future.logEndOffset());
        assertTrue(cleanOnce());
        assertEquals(12, newest(future).size());
    }

    @Test
    void policyMayChangeWhileTheBrokerRuns() {
        overrides.put("facts", Map.of("segment.bytes", "2000", "retention.ms", "1000"));
        UnifiedLog log = log(TP);
        fill(log, 100);
        assertFalse(cleanOnce());
        manager.updateTopicConfig("facts", COMPACT);
        now += 100_000;
        assertTrue(cleanOnce());
        assertEquals(0, log.logStartOffset());
        manager.updateTopicConfig("facts", Map.of("segment.bytes", "2000", "retention.ms", "1000"));
        manager.cleanupLogs();
        assertEquals(log.logEndOffset(), log.logStartOffset());
    }

    @Test
    void compactedAndDeletedLogsLoseOldSegmentsByTheCleaner() throws IOException {
        overrides.put("facts", with("cleanup.policy", "compact,delete", "retention.ms", "100000"));
        UnifiedLog log = log(TP);
        fill(log, 100);
        assertTrue(cleanOnce());
        now += 200_000;
        manager.cleanupLogs();
        assertEquals(0, log.logStartOffset(), "that is the cleaner's work");
        cleanOnce();
        assertEquals(log.logEndOffset(), log.logStartOffset());
        fill(log, 100);
        assertTrue(cleanOnce());
        assertEquals(12, newest(log).size());
    }

    @Test
    void mapThatIsTooSmallTakesSeveralCleanings() throws IOException {
        // Room for 90 keys of the 300.
        CleanerSettings settings = new CleanerSettings(1, 100 * 24, 0.9, 512 * 1024, Double.MAX_VALUE, 15_000);
        cleaner = new LogCleaner(settings, manager, id -> scheduler, time);
        manager.useCleaning(cleaner);
        UnifiedLog log = log(TP);
        for (int i = 0; i < 600; i++) {
            append(log, "k" + i % 300);
        }
        append(log, "last");
        Map<String, Long> before = newest(log);
        int rounds = 0;
        while (cleanOnce()) {
            rounds++;
            assertEquals(before, newest(log));
        }
        assertTrue(rounds > 3, rounds + " rounds");
        long active = log.logSegments().get(log.numberOfSegments() - 1).baseOffset();
        assertTrue(read(log).stream().filter(record -> record.offset() < active).count() <= 301);
    }

    private boolean cleanOnce() {
        return cleaner.newWorker(0).doWork();
    }
}
