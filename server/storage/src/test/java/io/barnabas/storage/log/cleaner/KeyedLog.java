package io.barnabas.storage.log.cleaner;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.metrics.Timer;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.storage.log.AppendContext;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.LogContext;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.LogFixture;
import io.barnabas.storage.log.LogLoader;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.space.DiskSpace;
import io.barnabas.storage.space.Volume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A compacted log whose segments hold one large batch each, on a volume whose free space the test sets. */
final class KeyedLog implements AutoCloseable {
    static final int LARGE = 600;

    final LogFixture fixture;
    final UnifiedLog log;
    int leaderEpoch;
    long usableBytes = 1L << 40;

    KeyedLog(Path root) throws IOException {
        this(root, 0);
    }

    KeyedLog(Path root, long reservedBytes) throws IOException {
        fixture = new LogFixture(root);
        Volume volume = new Volume() {
            @Override
            public long usableBytes() {
                return usableBytes;
            }

            @Override
            public long totalBytes() {
                return 1L << 40;
            }
        };
        LogDir dir = new LogDir(
                root, new DiskSpace("", volume, reservedBytes, fixture.time), (name, threads) -> fixture.scheduler);
        LogContext context = new LogContext(
                new TopicPartition("facts", 0),
                dir,
                fixture.scheduler,
                fixture.time,
                () -> 86_400_000,
                new Timer(),
                () -> null);
        Path directory = Files.createDirectory(root.resolve("facts-0"));
        log = new LogLoader(context, directory, config(Map.of()), LogLoader.Checkpoint.NEW).load();
    }

    private static LogConfig config(Map<String, String> overrides) {
        return LogConfig.of(Map.of("cleanup.policy", "compact", "segment.bytes", "1000", "segment.index.bytes", "120"))
                .withOverrides(overrides);
    }

    void configure(Map<String, String> overrides) {
        log.updateConfig(config(overrides));
    }

    /** Appends a large batch for each key, one millisecond after the other. */
    void appendSegments(String... keys) {
        for (String key : keys) {
            append(new RecordBatchBuilder(Compression.NONE), key, LARGE);
        }
    }

    void append(RecordBatchBuilder batch, String key, int valueBytes) {
        batch.append(fixture.now++, key.getBytes(UTF_8), new byte[valueBytes]);
        append(batch);
    }

    /** Appends a large batch whose producer has another clock. */
    void appendWithTimestamp(String key, long timestamp) {
        RecordBatchBuilder batch = new RecordBatchBuilder(Compression.NONE);
        batch.append(timestamp, key.getBytes(UTF_8), new byte[LARGE]);
        append(batch);
    }

    /** Appends a tombstone that is as large as the other batches. Its key repeats this letter. */
    void appendTombstone(String letter) {
        RecordBatchBuilder batch = new RecordBatchBuilder(Compression.NONE);
        batch.append(fixture.now++, letter.repeat(LARGE).getBytes(UTF_8), null);
        append(batch);
    }

    private void append(RecordBatchBuilder batch) {
        log.appendAsLeader(batch.build(), leaderEpoch, AppendContext.CLIENT);
        log.updateHighWatermark(log.logEndOffset());
    }

    LogSegment segment(int index) {
        return log.logSegments().get(index);
    }

    /** Runs the action while the active segment lacks its file. Flushes fail then, and the log directory stays online. */
    void whileFlushesFail(Runnable action) throws IOException {
        LogSegment active = segment(log.numberOfSegments() - 1);
        active.closeUntilUse();
        Path moved = Files.move(active.logFile(), log.directory().resolveSibling("moved"));
        action.run();
        Files.move(moved, active.logFile());
    }

    /** The records without markers, as OFFSET:KEY. */
    List<String> records() throws IOException {
        List<String> records = new ArrayList<>();
        for (LogSegment segment : log.logSegments()) {
            for (RecordBatch batch : segment.records().toMemory().batches()) {
                if (!batch.isControlBatch()) {
                    batch.forEach(record -> records.add(record.offset() + ":" + UTF_8.decode(record.key())));
                }
            }
        }
        return records;
    }

    @Override
    public void close() {
        log.lifecycle().closeHandlers();
    }
}
