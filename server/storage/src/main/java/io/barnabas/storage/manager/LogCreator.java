package io.barnabas.storage.manager;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.storage.log.DiskFullException;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.NameCollisionException;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.space.FileDescriptors;
import io.barnabas.storage.space.NoSpace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates new logs, and has the roles of refused ones requested again when there is room for them. Thread-safe. */
final class LogCreator {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogManager");
    /** The disk space of a new log: a directory, and a block for each of its files. */
    private static final int NEW_LOG_BYTES = 32 * 1024;

    private final LogDirs dirs;
    private final FutureLogs futureLogs;
    private final FileDescriptors descriptors;
    private final FutureLogs.Opener opener;
    private final Runnable requestRoles;
    private final Map<TopicPartition, LogDir> inProgress = new ConcurrentHashMap<>();
    private volatile boolean refusedLogs;
    private volatile boolean logsWaitForDescriptors;
    private volatile boolean logsWaitForNames;

    LogCreator(
            LogDirs dirs,
            FutureLogs futureLogs,
            FileDescriptors descriptors,
            FutureLogs.Opener opener,
            Runnable requestRoles) {
        this.dirs = dirs;
        this.futureLogs = futureLogs;
        this.descriptors = descriptors;
        this.opener = opener;
        this.requestRoles = requestRoles;
    }

    /** Creates a log in the preferred log directory, or in the one with the fewest logs. */
    UnifiedLog create(TopicPartition tp, LogConfig config, LogCleaning cleaning) {
        dirs.keys().prepare(tp, config);
        if (!descriptors.tryTake(FileDescriptors.Use.LOG)) {
            logsWaitForDescriptors = true;
            throw LogDir.withoutDescriptors("A log for " + tp + " cannot be created", null);
        }
        LogDir dir = dirs.forNewLog(futureLogs.takePreferred(tp));
        Path directory = dir.path().resolve(LogFileNames.directoryName(tp));
        inProgress.put(tp, dir);
        dir.watch().begin();
        try {
            if (!dir.space().admits(NEW_LOG_BYTES, true)) {
                refusedLogs = true;
                throw dir.full("A log for " + tp + " cannot be created", null);
            }
            dirs.checkpoints(dir).forget(tp);
            cleaning.forget(tp, dir);
            dir.takeName(LogFileNames.directoryName(tp), () -> Files.createDirectories(directory));
            UnifiedLog log = opener.open(dir, tp, directory, config);
            LOG.info(
                    "Created log for partition {} in {} with properties {}",
                    tp,
                    directory,
                    log.config().overrides());
            return log;
        } catch (NameCollisionException e) {
            LOG.error("A log cannot be created: {}", e.getMessage());
            logsWaitForNames = true;
            throw e;
        } catch (IOException e) {
            refusedLogs = true;
            if (NoSpace.lacksDescriptors(e)) {
                logsWaitForDescriptors = true;
            }
            throw dir.failed("Error while creating log for " + tp, e);
        } finally {
            dir.watch().end();
            inProgress.remove(tp);
        }
    }

    /** The directory in which the partition's log is being created; null if there is none. */
    @Nullable
    LogDir dirOf(TopicPartition tp) {
        return inProgress.get(tp);
    }

    /** Writes the topic id of a log, unless it has it already. */
    void assignTopicId(UnifiedLog log, Uuid topicId) {
        log.logDir().watch().begin();
        try {
            log.assignTopicId(topicId);
        } catch (DiskFullException e) {
            refusedLogs = true;
            throw e;
        } finally {
            log.logDir().watch().end();
        }
    }

    void onFreeSpace() {
        if (refusedLogs) {
            refusedLogs = false;
            requestRoles.run();
        }
    }

    void onDeletion() {
        if (logsWaitForNames) {
            logsWaitForNames = false;
            requestRoles.run();
        }
    }

    void countDescriptors() {
        descriptors.count();
        if (logsWaitForDescriptors && descriptors.hasRoomForLogs()) {
            logsWaitForDescriptors = false;
            requestRoles.run();
        }
    }
}
