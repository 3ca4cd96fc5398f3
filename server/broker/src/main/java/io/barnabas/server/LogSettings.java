package io.barnabas.server;

import io.barnabas.server.config.HeapBudget;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.config.keys.LogCleanerConfigs;
import io.barnabas.server.config.keys.LogConfigs;
import io.barnabas.server.config.keys.LogRetentionConfigs;
import io.barnabas.server.config.keys.TransactionConfigs;
import io.barnabas.storage.log.cleaner.CleanerSettings;
import io.barnabas.storage.manager.LogDirLimits;
import io.barnabas.storage.manager.LogManagerSettings;
import java.nio.file.Path;
import java.util.List;

/** Derives the log manager's settings from the broker's configuration. */
public final class LogSettings {
    private LogSettings() {}

    public static CleanerSettings cleaner(KafkaConfig config) {
        long mapBytes = config.get(LogCleanerConfigs.LOG_CLEANER_DEDUPE_BUFFER_SIZE);
        if (!config.isSet(LogCleanerConfigs.LOG_CLEANER_DEDUPE_BUFFER_SIZE)) {
            // The default would be half of a small heap. A smaller map only needs more passes.
            mapBytes = Math.min(mapBytes, HeapBudget.CLEANER.bytes());
        }
        return new CleanerSettings(
                config.get(LogCleanerConfigs.LOG_CLEANER_THREADS),
                mapBytes,
                config.get(LogCleanerConfigs.LOG_CLEANER_IO_BUFFER_LOAD_FACTOR),
                config.get(LogCleanerConfigs.LOG_CLEANER_IO_BUFFER_SIZE),
                config.get(LogCleanerConfigs.LOG_CLEANER_IO_MAX_BYTES_PER_SECOND),
                config.get(LogCleanerConfigs.LOG_CLEANER_BACKOFF_MS));
    }

    public static LogManagerSettings of(KafkaConfig config, List<Path> logDirs) {
        return new LogManagerSettings(
                logDirs,
                config.get(LogConfigs.NUM_RECOVERY_THREADS_PER_DATA_DIR),
                config.get(LogConfigs.LOG_INITIAL_TASK_DELAY_MS),
                config.get(LogRetentionConfigs.LOG_RETENTION_CHECK_INTERVAL_MS),
                config.get(LogRetentionConfigs.LOG_FLUSH_SCHEDULER_INTERVAL_MS),
                config.get(LogRetentionConfigs.LOG_FLUSH_OFFSET_CHECKPOINT_INTERVAL_MS),
                config.get(LogRetentionConfigs.LOG_FLUSH_START_OFFSET_CHECKPOINT_INTERVAL_MS),
                config.get(TransactionConfigs.PRODUCER_ID_EXPIRATION_MS),
                config.get(TransactionConfigs.PRODUCER_ID_EXPIRATION_CHECK_INTERVAL_MS),
                new LogDirLimits(
                        config.get(BarnabasConfigs.LOG_DIR_UNFLUSHED_BYTES),
                        config.get(BarnabasConfigs.LOG_DIR_RESERVED_BYTES),
                        config.get(BarnabasConfigs.LOG_DIR_TIMEOUT_MS)));
    }
}
