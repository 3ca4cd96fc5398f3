package io.barnabas.storage.manager;

import io.barnabas.common.Failures;
import io.barnabas.storage.log.UnifiedLog;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The periodic work on all logs of a broker. A failure of one log does not affect the others. */
final class LogTasks {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogManager");

    /** The interval at which the free space is checked and the file descriptors are counted. */
    private static final long FREE_SPACE_CHECK_MS = 1_000;

    private final LogManagerSettings settings;
    private final ScheduledExecutorService scheduler;
    private final Collection<UnifiedLog> logs;
    private final List<Future<?>> running = new ArrayList<>();

    /**
     * Creates the tasks without starting them.
     *
     * @param scheduler must repeat a periodic task after a failure, like {@link io.barnabas.common.GuardedScheduler}
     * @param logs the broker's logs: a view, not a copy
     */
    LogTasks(LogManagerSettings settings, ScheduledExecutorService scheduler, Collection<UnifiedLog> logs) {
        this.settings = settings;
        this.scheduler = scheduler;
        this.logs = logs;
    }

    void start(LogManager manager) {
        LOG.info("Starting log cleanup with a period of {} ms.", settings.retentionCheckMs());
        every(settings.retentionCheckMs(), manager::cleanupLogs);
        // A follower reads no old segments, so nothing else would notice that they are missing.
        every(settings.retentionCheckMs(), () -> logs.forEach(log -> guarded(log, UnifiedLog::checkFiles)));
        LOG.info("Starting log flusher with a default period of {} ms.", settings.flushCheckMs());
        every(settings.flushCheckMs(), manager::flushDirtyLogs);
        every(settings.flushRecoveryOffsetCheckpointMs(), manager::advanceRecoveryPoints);
        every(settings.flushStartOffsetCheckpointMs(), manager::checkpointLogStartOffsets);
        running.add(scheduler.scheduleWithFixedDelay(
                manager::checkFreeSpace, FREE_SPACE_CHECK_MS, FREE_SPACE_CHECK_MS, TimeUnit.MILLISECONDS));
        // As in Apache Kafka, the first check follows a whole interval.
        long expiryMs = settings.producerIdExpirationCheckIntervalMs();
        Runnable expire = () -> logs.forEach(log -> guarded(log, UnifiedLog::removeExpiredProducers));
        if (expiryMs > 0) {
            running.add(scheduler.scheduleWithFixedDelay(expire, expiryMs, expiryMs, TimeUnit.MILLISECONDS));
        }
    }

    void stop() {
        running.forEach(task -> task.cancel(false));
        running.clear();
    }

    void cleanupLogs(Predicate<UnifiedLog> which) {
        logs.stream().filter(which).forEach(log -> guarded(log, UnifiedLog::deleteOldSegments));
    }

    void flushDirtyLogs(long now) {
        for (UnifiedLog log : logs) {
            if (now - log.lastFlushTime() >= log.config().flushMs()) {
                guarded(log, UnifiedLog::flush);
            }
        }
    }

    private void every(long periodMs, Runnable task) {
        if (periodMs == Long.MAX_VALUE || periodMs <= 0) {
            return;
        }
        running.add(
                scheduler.scheduleWithFixedDelay(task, settings.initialTaskDelayMs(), periodMs, TimeUnit.MILLISECONDS));
    }

    private static void guarded(UnifiedLog log, Consumer<UnifiedLog> work) {
        try {
            work.accept(log);
        } catch (RuntimeException | Error thrown) {
            RuntimeException e = Failures.triage(thrown);
            if (!log.isClosed()) {
                LOG.error("Background work on {} failed", log.topicPartition(), e);
            }
        }
    }
}
