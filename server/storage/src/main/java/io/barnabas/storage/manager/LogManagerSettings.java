package io.barnabas.storage.manager;

import java.nio.file.Path;
import java.util.List;

/**
 * The settings of the log manager. Times are in milliseconds.
 *
 * @param logDirs {@code log.dirs}, at least one
 * @param recoveryThreadsPerDataDir {@code num.recovery.threads.per.data.dir}
 * @param initialTaskDelayMs {@code log.initial.task.delay.ms}: the wait before the first periodic task
 * @param retentionCheckMs {@code log.retention.check.interval.ms}
 * @param flushCheckMs {@code log.flush.scheduler.interval.ms}; {@link Long#MAX_VALUE} for never
 * @param flushRecoveryOffsetCheckpointMs {@code log.flush.offset.checkpoint.interval.ms}
 * @param flushStartOffsetCheckpointMs {@code log.flush.start.offset.checkpoint.interval.ms}
 * @param producerIdExpirationMs {@code producer.id.expiration.ms}
 * @param producerIdExpirationCheckIntervalMs {@code producer.id.expiration.check.interval.ms}
 * @param limits what each log directory may hold
 */
public record LogManagerSettings(
        List<Path> logDirs,
        int recoveryThreadsPerDataDir,
        long initialTaskDelayMs,
        long retentionCheckMs,
        long flushCheckMs,
        long flushRecoveryOffsetCheckpointMs,
        long flushStartOffsetCheckpointMs,
        int producerIdExpirationMs,
        int producerIdExpirationCheckIntervalMs,
        LogDirLimits limits) {}
