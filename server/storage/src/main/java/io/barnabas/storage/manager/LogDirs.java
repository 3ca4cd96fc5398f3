package io.barnabas.storage.manager;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.storage.log.DiskState;
import io.barnabas.storage.log.KeyFiles;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.LogRepair;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.space.DiskSpace;
import io.barnabas.storage.space.NoSpace;
import io.barnabas.storage.space.Volume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The log directories of a broker and their checkpoints. It locks them, tracks which are online, and picks one for a new log. */
final class LogDirs {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogManager");

    private final Map<LogDir, LogCheckpoints> dirs = new LinkedHashMap<>();
    private final Map<LogDir, Integer> logCounts = new ConcurrentHashMap<>();
    private final KeyFiles keys = new KeyFiles(dirs.keySet());
    private boolean locked;

    /**
     * Creates the directories' objects without accessing the disk.
     *
     * @param onFailure receives each directory that fails
     */
    LogDirs(LogManagerSettings settings, Time time, LogEnvironment.Pools pools, Consumer<LogDir> onFailure) {
        long reserve = settings.limits().reservedBytes();
        for (Path path : settings.logDirs()) {
            Path absolute = path.toAbsolutePath();
            LogDir dir = new LogDir(
                    absolute, new DiskSpace(absolute.toString(), Volume.of(absolute), reserve, time), pools::create);
            dir.setFailureListener(onFailure);
            dir.share(keys);
            dirs.put(dir, new LogCheckpoints(dir));
        }
    }

    Collection<LogDir> all() {
        return dirs.keySet();
    }

    List<LogDir> online() {
        return dirs.keySet().stream().filter(dir -> !dir.isOffline()).toList();
    }

    KeyFiles keys() {
        return keys;
    }

    /** Publishes which directories are offline or hang. */
    void register(Metrics metrics) {
        metrics.gauge(MetricName.of("kafka.log", "LogManager", "HangingLogDirectoryCount"), () -> (int) all().stream()
                .filter(dir -> dir.watch().state() == DiskState.HANGING)
                .count());
        metrics.gauge(MetricName.of("kafka.log", "LogManager", "OfflineLogDirectoryCount"), () ->
                (int) all().stream().filter(LogDir::isOffline).count());
        for (LogDir dir : all()) {
            metrics.gauge(
                    MetricName.of("kafka.log", "LogManager", "LogDirectoryOffline")
                            .with("logDirectory", dir.path().toString()),
                    () -> dir.isOffline() ? 1 : 0);
        }
    }

    /** A checkpoint of one directory. */
    @FunctionalInterface
    interface CheckpointWriter {
        void write(LogCheckpoints checkpoints, Supplier<Collection<UnifiedLog>> logs) throws IOException;
    }

    /** Writes one checkpoint file of a directory. */
    void checkpoint(LogDir dir, String what, CheckpointWriter writer, Supplier<Collection<UnifiedLog>> logs) {
        try {
            writer.write(checkpoints(dir), logs);
        } catch (IOException e) {
            dir.failed("Disk error while writing " + what, e);
        }
    }

    LogCheckpoints checkpoints(LogDir dir) {
        return requireNonNull(dirs.get(dir));
    }

    Optional<LogDir> at(String path) {
        return dirs.keySet().stream()
                .filter(dir -> dir.path().toString().equals(path))
                .findFirst();
    }

    boolean isAnyOffline() {
        return online().size() < dirs.size();
    }

    boolean areAllOffline() {
        return online().isEmpty();
    }

    /** Creates the missing directories and takes their locks. See {@link LogManager#lockLogDirs}. */
    void lock() throws IOException {
        if (locked) {
            return;
        }
        try {
            for (LogDir dir : dirs.keySet()) {
                try {
                    dir.create();
                    dir.lock();
                } catch (LogDir.InUseException e) {
                    throw e;
                } catch (IOException e) {
                    failAtStart(dir, e);
                }
            }
        } catch (IOException e) {
            all().forEach(LogDirs::unlock);
            throw e;
        }
        locked = true;
        boolean hasSeveralVolumes = dirs.size() > 1
                && online().stream().map(LogDirs::volumeOf).distinct().count() > 1;
        all().forEach(dir -> dir.setHasOtherVolumes(hasSeveralVolumes));
    }

    /** A value that is equal for the directories of one volume. */
    private static Object volumeOf(LogDir dir) {
        try {
            return Files.getFileStore(dir.path());
        } catch (IOException e) {
            // Some containers hide the table of mounts.
            return dir;
        }
    }

    /**
     * Takes a directory offline that fails during the start.
     *
     * @throws IOException the failure, when it leaves no directory to serve from
     */
    void failAtStart(LogDir dir, IOException failure) throws IOException {
        // Also if it is only full: its lock is not taken, or its logs are not known.
        dir.takeOffline("Failed to create or validate data directory", failure);
        if (areAllOffline() || NoSpace.lacksDescriptors(failure)) {
            throw failure;
        }
    }

    /**
     * Finds the logs of all directories that are online; one that cannot be read goes offline.
     *
     * @throws IOException no directory is left to serve from
     */
    List<LogDirLoader> findLogs(LogEnvironment environment, Supplier<String> uniqueIds) throws IOException {
        List<LogDirLoader> found = new ArrayList<>();
        for (LogDir dir : online()) {
            LogDirLoader loader = new LogDirLoader(dir, checkpoints(dir));
            try {
                keys.readMark(dir);
                loader.find(environment);
                found.add(loader);
            } catch (IOException e) {
                failAtStart(dir, new IOException("Error while loading the logs of " + dir + ": " + e.getMessage(), e));
            }
        }
        keys.resume();
        DuplicateLogs.resolve(found, uniqueIds);
        found.removeIf(loader -> loader.dir().isOffline());
        return found;
    }

    /** Lowers the checkpointed recovery point of a loaded log if necessary. A damaged log can end below it. */
    void onLoaded(UnifiedLog log) {
        try {
            checkpoints(log.logDir()).lowerRecoveryPoint(log);
        } catch (IOException e) {
            log.logDir().takeOffline("Error while lowering the recovery point of " + log.topicPartition(), e);
        }
    }

    /**
     * Keeps a damaged log that is set aside in the checkpoints, until a new one {@link #onCreated replaces} it. So a start in between
     * reports the loss, also after a clean stop. Otherwise the replica could stay eligible with an empty log.
     */
    void onSetAside(UnifiedLog log) {
        if (log.repair().hasGaps()) {
            checkpoints(log.logDir()).await(List.of(log.topicPartition()));
        }
    }

    void onCreated(TopicPartition tp) {
        dirs.values().forEach(checkpoints -> checkpoints.settle(tp));
    }

    static void unlock(LogDir dir) {
        try {
            dir.close();
        } catch (IOException e) {
            LOG.warn("Error while releasing the lock of {}", dir, e);
        }
    }

    /** Checks the free space of a volume, and which stray directories still take some. */
    static void checkFreeSpace(LogDir dir) {
        dir.space().look();
        dir.strays().forgetRemoved();
    }

    /** Requests the roles from the controller while some of these logs await one. Call it once a second. */
    void reportGaps(Collection<UnifiedLog> logs, Runnable requestRoles) {
        for (LogDir dir : online()) {
            if (dir.isGapReportDue(() -> logs.stream().map(UnifiedLog::repair).anyMatch(LogRepair::awaitsRole))) {
                requestRoles.run();
            }
        }
    }

    /** Counts a log that replaces another one. Either may be null. Thread-safe. */
    void count(@Nullable UnifiedLog added, @Nullable UnifiedLog removed) {
        if (added != null) {
            logCounts.merge(added.logDir(), 1, Integer::sum);
        }
        if (removed != null) {
            logCounts.merge(removed.logDir(), -1, Integer::sum);
        }
    }

    /**
     * Chooses the directory for a new log. Without a usable preference, that is the online one with the fewest logs. Those that respond
     * come first, and among them those with free space.
     *
     * @param preferred null for none
     * @throws ApiException KAFKA_STORAGE_ERROR if none is online
     */
    LogDir forNewLog(@Nullable LogDir preferred) {
        if (preferred != null
                && !preferred.isOffline()
                && !preferred.watch().state().isStalled()) {
            return preferred;
        }
        return online().stream()
                .min(Comparator.comparing((LogDir dir) -> dir.watch().state())
                        .thenComparing(dir -> dir.space().isFull())
                        .thenComparing(dir -> logCounts.getOrDefault(dir, 0)))
                .orElseThrow(() ->
                        new ApiException(Errors.KAFKA_STORAGE_ERROR, "No log directory of " + all() + " is online"));
    }
}
