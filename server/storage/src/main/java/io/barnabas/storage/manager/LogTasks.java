package io.barnabas.storage.manager;

import io.barnabas.common.Failures;
import io.barnabas.storage.log.DiskWatch;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.UnifiedLog;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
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
    private final LogDirWork work;
    private final Function<LogDir, Collection<UnifiedLog>> logsIn;
    private final List<Future<?>> running = new ArrayList<>();
    private volatile Predicate<UnifiedLog> hasRetention = log -> true;

    /**
     * Creates the tasks without starting them.
     *
     * @param scheduler must repeat a periodic task after a failure, like {@link io.barnabas.common.concurrent.GuardedScheduler}
     */
    LogTasks(
            LogManagerSettings settings,
            ScheduledExecutorService scheduler,
            LogDirWork work,
            Function<LogDir, Collection<UnifiedLog>> logsIn) {
        this.settings = settings;
        this.scheduler = scheduler;
        this.work = work;
        this.logsIn = logsIn;
    }

    void start(LogManager manager) {
        LOG.info("Starting log cleanup with a period of {} ms.", settings.retentionCheckMs());
        every(settings.retentionCheckMs(), manager::cleanupLogs);
        // A follower reads no old segments, so nothing else would notice that they are missing.
        every(
                settings.retentionCheckMs(),
                () -> forEachLog("files", log -> true, log -> log.repair().check()));
        LOG.info("Starting log flusher with a default period of {} ms.", settings.flushCheckMs());
        every(settings.flushCheckMs(), manager::flushDirtyLogs);
        every(settings.flushRecoveryOffsetCheckpointMs(), manager::advanceRecoveryPoints);
        every(settings.flushStartOffsetCheckpointMs(), manager::checkpointLogStartOffsets);
        running.add(scheduler.scheduleWithFixedDelay(
                manager::checkFreeSpace, FREE_SPACE_CHECK_MS, FREE_SPACE_CHECK_MS, TimeUnit.MILLISECONDS));
        running.add(scheduler.scheduleWithFixedDelay(
                manager.watcher()::tick, DiskWatch.TICK_MS, DiskWatch.TICK_MS, TimeUnit.MILLISECONDS));
        // As in Apache Kafka, the first check follows a whole interval.
        long expiryMs = settings.producerIdExpirationCheckIntervalMs();
        Runnable expire = () -> forEachLog("producers", log -> true, UnifiedLog::removeExpiredProducers);
        if (expiryMs > 0) {
            running.add(scheduler.scheduleWithFixedDelay(expire, expiryMs, expiryMs, TimeUnit.MILLISECONDS));
        }
    }

    void stop() {
        running.forEach(task -> task.cancel(false));
        running.clear();
    }

    void limitRetentionTo(Predicate<UnifiedLog> condition) {
        hasRetention = condition;
    }

    void cleanupLogs(Predicate<UnifiedLog> which) {
        forEachLog("retention", which.and(hasRetention), UnifiedLog::deleteOldSegments);
    }

    void flushDirtyLogs(long now) {
        forEachLog(
                "flush",
                log -> now - log.flusher().lastFlushTime() >= log.config().flushMs(),
                UnifiedLog::flush);
    }

    private void forEachLog(String kind, Predicate<UnifiedLog> which, Consumer<UnifiedLog> task) {
        work.inEach(kind, dir -> logsIn.apply(dir).stream().filter(which).forEach(log -> guarded(log, task)));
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
