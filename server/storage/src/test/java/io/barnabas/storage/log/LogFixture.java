package io.barnabas.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.metrics.Timer;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.space.DiskSpace;
import io.barnabas.storage.space.Volume;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A log directory with one partition in it, a clock that stands still, and a scheduler that waits to be told. */
public final class LogFixture {
    static final TopicPartition TP = new TopicPartition("orders", 0);

    final Path root;
    public final ManualLoop scheduler = new ManualLoop();
    /** The threads that prepare reads. */
    final ManualLoop readers = new ManualLoop();

    final LogDir dir;
    public long now = 1_700_000_000_000L;
    /** The error of the wall clock, which the broker has noticed. */
    public long aheadMs;
    /** Passes each time the monotonic clock is read. */
    long tickMs;
    /** Runs each time the monotonic clock is read, as another thread could. */
    Runnable onTick = () -> {};

    public final Time time = new Time() {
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
            onTick.run();
            now += tickMs;
            return now * 1_000_000L;
        }
    };
    volatile RemoteTier tier;

    public LogFixture(Path root) {
        this.root = root;
        this.dir = new LogDir(
                root, new DiskSpace(root.toString(), Volume.of(root), 0, Time.SYSTEM), (name, threads) -> readers);
    }

    public static boolean isLocked(UnifiedLog log) {
        return log.lock.isLocked();
    }

    Path directory() {
        return root.resolve(LogFileNames.directoryName(TP));
    }

    LogContext context() {
        return new LogContext(TP, dir, scheduler, time, () -> 86_400_000, new Timer(), () -> tier);
    }

    UnifiedLog create(Map<String, String> overrides) throws IOException {
        return load(overrides, LogLoader.Checkpoint.NEW);
    }

    UnifiedLog load(Map<String, String> overrides, LogLoader.Checkpoint checkpoint) throws IOException {
        Files.createDirectories(directory());
        return new LogLoader(context(), directory(), LogConfig.of(overrides), checkpoint).load();
    }

    /** As after a kill: nothing was checkpointed. */
    UnifiedLog loadUnclean(Map<String, String> overrides) throws IOException {
        return load(overrides, new LogLoader.Checkpoint(0L, 0L, 0L, false));
    }

    /** As after a clean stop at this end. */
    UnifiedLog loadClean(Map<String, String> overrides, long end) throws IOException {
        return load(overrides, new LogLoader.Checkpoint(end, 0L, end, true));
    }

    MemoryRecords batch(int records, int valueSize) {
        return batch(now, records, valueSize);
    }

    static MemoryRecords batch(long timestamp, int records, int valueSize) {
        RecordBatchBuilder builder = new RecordBatchBuilder(Compression.NONE);
        for (int i = 0; i < records; i++) {
            builder.append(timestamp + i, ("k" + i).getBytes(StandardCharsets.UTF_8), new byte[valueSize]);
        }
        return builder.build();
    }

    static MemoryRecords idempotent(long producerId, int sequence, int records, long timestamp) {
        return producer(producerId, sequence, false, records, timestamp);
    }

    static MemoryRecords producer(long producerId, int sequence, boolean txn, int records, long timestamp) {
        RecordBatchBuilder builder = new RecordBatchBuilder(Compression.NONE)
                .producerState(producerId, (short) 0, sequence)
                .transactional(txn);
        for (int i = 0; i < records; i++) {
            builder.append(timestamp, (byte[]) null, "v".getBytes(StandardCharsets.UTF_8));
        }
        return builder.build();
    }

    public LogAppendInfo append(UnifiedLog log, int records, int valueSize) {
        LogAppendInfo info = log.appendAsLeader(batch(records, valueSize), 0, AppendContext.CLIENT);
        log.updateHighWatermark(log.logEndOffset());
        return info;
    }

    /** Runs an append while the active segment counts as full, so that the append rolls the log. */
    static void inNewSegment(UnifiedLog log, Map<String, String> overrides, Runnable append) {
        int segments = log.numberOfSegments();
        Map<String, String> full = new HashMap<>(overrides);
        int activeBytes = log.logSegments().get(segments - 1).size();
        full.put("segment.bytes", Integer.toString(activeBytes));
        log.updateConfig(LogConfig.of(full));
        append.run();
        log.updateConfig(LogConfig.of(overrides));
        assertEquals(segments + 1, log.numberOfSegments());
    }

    /** The offsets a reader from {@code start} on gets. */
    static List<Long> offsets(UnifiedLog log, long start) throws IOException {
        List<Long> offsets = new ArrayList<>();
        long next = start;
        while (next < log.logEndOffset()) {
            FetchDataInfo info = log.read(next, 4096, FetchIsolation.LOG_END, true);
            long before = next;
            for (Record record : memory(info).records()) {
                if (record.offset() >= next) {
                    offsets.add(record.offset());
                    next = record.offset() + 1;
                }
            }
            if (next == before) {
                break;
            }
        }
        return offsets;
    }

    static MemoryRecords memory(FetchDataInfo info) throws IOException {
        return info.records() instanceof FileRecords file ? file.toMemory() : (MemoryRecords) info.records();
    }

    List<String> files() throws IOException {
        // The list of segments only has the name of a deleted file.
        return LogFileNames.list(directory()).stream()
                .filter(name -> !name.equals(SegmentList.NAME))
                .sorted()
                .toList();
    }

    /** Runs code that uses the inner state of a log, which needs its lock. */
    static void locked(UnifiedLog log, PlatformFiles.Change change) throws IOException {
        log.lock.lock();
        try {
            change.run();
        } finally {
            log.lock.unlock();
        }
    }
}
