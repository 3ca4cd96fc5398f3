package io.barnabas.tools.topicbackup;

import io.barnabas.common.TopicPartition;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** Stores a run's {@link Checkpoint}s. A short run needs none, and a run of a day about 150. Thread-safe. */
final class CheckpointWriter {
    static final long MIN_INTERVAL_MS = 10_000;

    /** The interval grows with the run, so that an interruption costs about a twentieth of the work. */
    private static final int INTERVAL_DIVISOR = 20;

    private final BackupStore store;
    private final String run;
    private final LongSupplier clock;
    private final long startedMs;
    private final Map<TopicPartition, Checkpoint.Entry> entries = new HashMap<>();
    private long dueMs;
    private int written;

    CheckpointWriter(BackupStore store, String run, LongSupplier clock) {
        this.store = store;
        this.run = run;
        this.clock = clock;
        this.startedMs = clock.getAsLong();
        this.dueMs = startedMs + MIN_INTERVAL_MS;
    }

    /** Replaces the entry of a partition. */
    synchronized void put(Checkpoint.Entry entry) {
        entries.put(entry.name(), entry);
    }

    synchronized void writeIfDue() throws IOException {
        if (clock.getAsLong() >= dueMs) {
            write();
        }
    }

    synchronized void write() throws IOException {
        if (!entries.isEmpty()) {
            store.put(
                    BackupStore.checkpointKey(run, ++written),
                    GzipJson.encode(new Checkpoint(List.copyOf(entries.values()))));
        }
        long nowMs = clock.getAsLong();
        dueMs = nowMs + Math.max(MIN_INTERVAL_MS, (nowMs - startedMs) / INTERVAL_DIVISOR);
    }
}
