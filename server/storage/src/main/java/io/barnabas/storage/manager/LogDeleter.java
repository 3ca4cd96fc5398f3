package io.barnabas.storage.manager;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the directories of partitions. It renames a directory at once, so that a new log with the same name can be created. It
 * removes the files {@code file.delete.delay.ms} later, when running reads have ended.
 */
final class LogDeleter {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogManager");

    private final LogDirWork work;
    private final Supplier<Uuid> ids;

    LogDeleter(LogDirWork work, Supplier<Uuid> ids) {
        this.ids = ids;
        this.work = work;
    }

    /** Renames the log's directory and schedules its deletion. */
    void schedule(UnifiedLog log) {
        try {
            log.lifecycle().renameDir(LogFileNames.deleteDirectoryName(log.topicPartition(), unique()));
        } catch (ApiException e) {
            LOG.error("Could not rename {} for its deletion", log.directory(), e);
            log.lifecycle().closeHandlers();
            return;
        }
        log.logDir().onDeletion(log.topicPartition());
        LOG.info(
                "Log for partition {} is renamed to {} and is scheduled for deletion",
                log.topicPartition(),
                log.directory());
        work.scheduler(log.logDir())
                .schedule(() -> delete(log), log.config().fileDeleteDelayMs(), TimeUnit.MILLISECONDS);
    }

    /**
     * Flushes and closes the log, and gives its directory the name of a stray one.
     *
     * @throws ApiException KAFKA_STORAGE_ERROR; the log directory is offline then
     */
    Path setAside(UnifiedLog log) {
        LogDir dir = log.logDir();
        Path stray = dir.path().resolve(LogFileNames.strayDirectoryName(log.topicPartition(), unique()));
        try {
            log.flush();
            dir.strays().tryChange(stray, () -> {
                log.lifecycle().renameDir(stray.getFileName().toString());
                PlatformFiles.flushDirectory(dir.path());
            });
            return stray;
        } catch (IOException | ApiException e) {
            // Also if the disk is only full. A new log of the partition must not get the old files.
            dir.takeOffline("Error while setting " + log.directory() + " aside", new IOException(e));
            throw new ApiException(Errors.KAFKA_STORAGE_ERROR, log.directory() + " could not be set aside", e);
        } finally {
            log.lifecycle().closeHandlers();
        }
    }

    /** Renames the directory of a closed log at once and deletes it later. */
    void scheduleUnloaded(TopicPartition tp, LogDir dir, LogConfig config) {
        Path from = dir.path().resolve(LogFileNames.directoryName(tp));
        Path to = dir.path().resolve(LogFileNames.deleteDirectoryName(tp, unique()));
        try {
            PlatformFiles.rename(from, to);
        } catch (IOException e) {
            if (!dir.isOnlyFileMissing(from, e)) {
                dir.failed("Error while renaming dir for " + tp, e);
            }
            return;
        }
        dir.onDeletion(tp);
        LOG.info("Log for partition {} is renamed to {} and is scheduled for deletion", tp, to);
        scheduleDirectory(dir, to, config);
    }

    /** Schedules the deletion of a directory that an earlier run has renamed. */
    void scheduleDirectory(LogDir dir, Path directory, LogConfig config) {
        work.scheduler(dir)
                .schedule(
                        () -> {
                            try {
                                PlatformFiles.deleteTree(directory);
                                LOG.info("Deleted log directory {}.", directory);
                            } catch (IOException e) {
                                LOG.error("Could not delete {}", directory, e);
                            }
                        },
                        config.fileDeleteDelayMs(),
                        TimeUnit.MILLISECONDS);
    }

    String unique() {
        Uuid id = ids.get();
        return String.format("%016x%016x", id.mostSignificantBits(), id.leastSignificantBits());
    }

    private void delete(UnifiedLog log) {
        try {
            log.lifecycle().delete();
            LOG.info("Deleted log for partition {} in {}.", log.topicPartition(), log.directory());
        } catch (IOException e) {
            LOG.error("Could not delete {}", log.directory(), e);
        }
    }
}
