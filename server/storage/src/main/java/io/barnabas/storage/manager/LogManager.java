package io.barnabas.storage.manager;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.Timer;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.storage.log.DiskFullException;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.LogContext;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.LogLoader;
import io.barnabas.storage.log.RemoteTier;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All logs of a broker. It loads them at startup, creates and deletes them, flushes, checkpoints and cleans them up in
 * the background, and closes them at shutdown.
 *
 * <p>{@link #getLog} is safe from any thread and takes no lock. The logs of a partition are created and deleted one at a time.
 * That holds up no other partition, because a disk may hang.
 */
public final class LogManager implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogManager");

    private final LogManagerSettings settings;
    private volatile int producerIdExpirationMs;
    private final Time time;
    private final LogEnvironment environment;
    private final LogDirs dirs;
    private final Map<TopicPartition, UnifiedLog> logs = new ConcurrentHashMap<>();

    /** Partitions whose log directory failed while the broker ran. */
    private final Set<TopicPartition> offline = ConcurrentHashMap.newKeySet();

    private final LogDeleter deleter;
    private final FutureLogs futureLogs;
    private final LogTasks tasks;
    private final Map<LogDir, LogFlusher> flushers = new HashMap<>();
    private final PartitionLocks locks = new PartitionLocks();
    private final LogDirWork work;
    private final LogDirWatcher watcher;
    private final LogCreator creator;
    private final LogConfigs configs;
    private final LogLoading loading;
    private final SetAsideLogs strays;
    private final LogCopies copies;
    private final LogKeys keys;
    private final Timer flushes = new Timer();
    private volatile Consumer<LogDir> logDirFailureListener = dir -> {};
    private volatile Runnable freeSpaceListener = () -> {};

    @GuardedBy("this")
    private boolean isShutDown;

    private volatile LogCleaning cleaning = LogCleaning.NONE;
    private volatile @Nullable RemoteTier tier;

    /**
     * A manager that has not touched the disk yet.
     *
     * @param defaultConfig the configuration of topics without overrides
     * @param scheduler runs the background work; handed in running, and left running
     */
    public LogManager(
            LogManagerSettings settings, LogConfig defaultConfig, ScheduledExecutorService scheduler, Time time) {
        this(settings, defaultConfig, scheduler, time, LogEnvironment.SYSTEM);
    }

    /** A manager in another environment than that of a real broker. */
    public LogManager(
            LogManagerSettings settings,
            LogConfig defaultConfig,
            ScheduledExecutorService scheduler,
            Time time,
            LogEnvironment environment) {
        this.environment = environment;
        this.settings = settings;
        this.producerIdExpirationMs = settings.producerIdExpirationMs();
        this.time = time;
        this.dirs = new LogDirs(settings, time, environment.pools(), this::handleLogDirFailure);
        this.work = new LogDirWork(dirs, scheduler);
        this.deleter = new LogDeleter(work, environment.ids());
        this.futureLogs = new FutureLogs(dirs.all(), dirs.keys(), this::openNew);
        this.creator = new LogCreator(dirs, futureLogs, environment.descriptors(), this::openNew, this::requestRoles);
        this.watcher = new LogDirWatcher(dirs, settings.limits().timeoutMs(), environment.pools(), this::dirsOf);
        this.configs = new LogConfigs(defaultConfig, List.of(logs.values(), futureLogs.all()));
        this.loading = new LogLoading(new LoadingListener(), this::requestRoles, time);
        this.strays = new SetAsideLogs(dirs, this::context, configs, loading);
        this.copies = new LogCopies(dirs, futureLogs, locks, loading, strays);
        this.keys = new LogKeys(dirs.keys(), configs, loading, strays, copies, this::requestRoles);
        this.tasks = new LogTasks(settings, scheduler, work, this::logsIn);
        for (LogDir dir : dirs.all()) {
            // Retention may free disk space, so it does not wait for its interval when a disk is full.
            dir.space().setListeners(() -> scheduler.execute(this::cleanupLogs), creator::onFreeSpace);
            flushers.put(dir, new LogFlusher(dir, settings.limits().unflushedBytes(), environment.pools()));
        }
    }

    /**
     * Gives each log directory a thread for its background work, so that the scheduler never waits for a disk. Call before the logs load.
     *
     * @param byName creates a scheduler with one thread, which {@link #shutdown} stops
     */
    public void useThreads(Function<String, ScheduledExecutorService> byName) {
        work.useThreads(byName);
    }

    /** Sets the listener for log directories that go offline. Their logs are no longer available. */
    public void setLogDirFailureListener(Consumer<LogDir> listener) {
        logDirFailureListener = listener;
    }

    /** Publishes the values of Apache Kafka's {@code LogManager} and {@code LogFlushStats}. */
    public void register(Metrics metrics) {
        metrics.register(MetricName.of("kafka.log", "LogFlushStats", "LogFlushRateAndTimeMs"), flushes);
        dirs.register(metrics);
        loading.register(metrics);
    }

    /** Sets the log cleaner. It compacts logs and applies the retention of compacted logs. */
    public void useCleaning(LogCleaning cleaner) {
        cleaning = cleaner;
    }

    public LogCleaning cleaning() {
        return cleaning;
    }

    public void useTier(RemoteTier ofBroker) {
        tier = ofBroker;
    }

    /** The way to the remote segments; null on a broker without tiered storage. */
    public @Nullable RemoteTier tier() {
        return tier;
    }

    public LogDirWatcher watcher() {
        return watcher;
    }

    public LogLoading loading() {
        return loading;
    }

    public SetAsideLogs strays() {
        return strays;
    }

    public LogCopies copies() {
        return copies;
    }

    public LogKeys keys() {
        return keys;
    }

    // ---------------------------------------------------------------- start

    /**
     * Creates the log directories that are missing and takes their locks. Called by {@link #startLoading} if it was not
     * called before. A directory that cannot be written to is offline from the start, unless it is the only one left.
     *
     * @throws IOException if no directory is writable, or another broker uses one; the message says which
     */
    public synchronized void lockLogDirs() throws IOException {
        dirs.lock();
    }

    /**
     * Finds all logs, starts to load them, with recovery after an unclean shutdown, and starts the background work.
     * No log may be created or deleted before the loading is {@link LogLoading#done done}.
     *
     * @param overrides the configuration overrides of a topic, by its name; asked once per log
     * @throws IOException the directories cannot be read
     */
    public void startLoading(Function<String, Map<String, String>> overrides) throws IOException {
        environment.descriptors().checkLimit();
        lockLogDirs();
        configs.useOverrides(overrides);
        LOG.info(
                "Loading logs from log dirs ArraySeq({})",
                dirs.all().stream().map(LogDir::toString).collect(Collectors.joining(", ")));
        List<LogDirLoader> found = dirs.findLogs(environment, deleter::unique);
        for (LogDirLoader each : found) {
            each.deletedDirectories().forEach(path -> deleter.scheduleDirectory(each.dir(), path, configs.of(path)));
        }
        loading.start(found, this::loader, environment.pools(), settings.recoveryThreadsPerDataDir());
        tasks.start(this);
    }

    /** Returns the state of each log directory at the start. Call it when the logs are loaded. */
    public List<LogDirAtStart> atStart() {
        return dirs.all().stream().map(loading::atStart).toList();
    }

    /** Takes over logs that are loaded. */
    private final class LoadingListener implements LogLoading.Listener {
        @Override
        public void onLoaded(UnifiedLog log) {
            TopicPartition tp = log.topicPartition();
            dirs.onLoaded(log);
            if (log.logDir().isOffline()) {
                onFailed(tp);
                return;
            }
            followTruncations(log);
            dirs.count(log, logs.put(tp, log));
            offline.remove(tp);
            // The log has missed configuration changes made while it was loading.
            configs.update(log);
        }

        @Override
        public void onFailed(TopicPartition tp) {
            offline.add(tp);
        }

        @Override
        public void onFailed(LogDir dir, List<TopicPartition> unloaded, IOException failure) {
            offline.addAll(unloaded);
            dir.failed("Error while loading logs", failure);
        }
    }

    private LogLoader loader(LoadJob job) {
        LogDirLoader directory = job.directory();
        TopicPartition tp = job.topicPartition();
        return new LogLoader(
                context(directory.dir(), tp),
                directory.dir().path().resolve(LogFileNames.directoryName(tp)),
                configs.of(tp.topic()),
                directory.checkpoint(tp),
                job::isCancelled);
    }

    private LogContext context(LogDir dir, TopicPartition tp) {
        return new LogContext(tp, dir, work.scheduler(dir), time, () -> producerIdExpirationMs, flushes, this::tier);
    }

    private UnifiedLog openNew(LogDir dir, TopicPartition tp, Path directory, LogConfig config) throws IOException {
        UnifiedLog log = new LogLoader(context(dir, tp), directory, config, LogLoader.Checkpoint.NEW).load();
        followTruncations(log);
        return log;
    }

    private void followTruncations(UnifiedLog log) {
        log.truncation().setCheckpointer(() -> dirs.checkpoints(log.logDir()).lowerRecoveryPoint(log));
        log.replacements().setTruncationListener(() -> cleaning.onTruncated(log));
    }

    // ---------------------------------------------------------------- logs

    /** The log of a partition, if this broker has it. */
    public Optional<UnifiedLog> getLog(TopicPartition tp) {
        return Optional.ofNullable(logs.get(tp));
    }

    /** Whether the partition's log has failed, or its directory. */
    public boolean isOffline(TopicPartition tp) {
        return offline.contains(tp);
    }

    /** All logs. */
    public Collection<UnifiedLog> allLogs() {
        return logs.values();
    }

    /** The log directories, online or not. */
    public Collection<LogDir> logDirs() {
        return dirs.all();
    }

    /**
     * Returns the log of a partition, and creates a missing one in the preferred log directory or in the one with the fewest logs.
     *
     * @param topicId noted in {@code partition.metadata} if it is given
     * @param isNew whether the replica is new to this broker. One that is not, and has no log, may have it in a directory that is offline
     * @throws ApiException INCONSISTENT_TOPIC_ID if the directory belongs to another topic of this name, or the disk failed
     * @throws DiskFullException if disk space or file descriptors are lacking
     */
    public UnifiedLog getOrCreateLog(TopicPartition tp, Optional<Uuid> topicId, boolean isNew) {
        return locks.call(tp, () -> getOrCreate(tp, topicId, isNew));
    }

    private UnifiedLog getOrCreate(TopicPartition tp, Optional<Uuid> topicId, boolean isNew) {
        UnifiedLog log = logs.get(tp);
        if (log == null) {
            assert loading.remainingLogs() == 0 : "A log that is not loaded yet would be created again";
            if (offline.contains(tp) || (!isNew && dirs.isAnyOffline())) {
                // An empty log in another directory would replace the partition's log, and its records would be lost.
                throw new ApiException(
                        Errors.KAFKA_STORAGE_ERROR, "The log directory of " + tp + " is offline on this broker");
            }
            log = creator.create(tp, configs.of(tp.topic()), cleaning);
            dirs.onCreated(tp);
            dirs.count(log, logs.put(tp, log));
            // The settings may have changed while the log waited for its key.
            configs.update(log);
        }
        if (topicId.isPresent()) {
            creator.assignTopicId(log, topicId.get());
        }
        return log;
    }

    /** Whether no log directory is left to serve from. */
    public boolean areAllOffline() {
        return dirs.areAllOffline();
    }

    private Stream<LogDir> dirsOf(TopicPartition tp) {
        if (offline.contains(tp)) {
            // One operation can fail a directory while others still wait for it.
            return dirs.all().stream().filter(LogDir::isOffline);
        }
        Stream<LogDir> coming = Stream.ofNullable(creator.dirOf(tp));
        Stream<UnifiedLog> open = Stream.of(futureLogs.get(tp), logs.get(tp)).filter(Objects::nonNull);
        return Stream.concat(coming, open.map(UnifiedLog::logDir));
    }

    /** Sets the listener for free disk space or file descriptors after logs could not be created. It must not block. */
    public void setFreeSpaceListener(Runnable listener) {
        freeSpaceListener = listener;
    }

    /** Has the controller send all roles again, through the listener for free space. */
    public void requestRoles() {
        freeSpaceListener.run();
    }

    /** Checks the free space of the volumes, and counts the file descriptors. */
    public void checkFreeSpace() {
        creator.countDescriptors();
        work.inEach("free space", LogDirs::checkFreeSpace);
        dirs.reportGaps(logs.values(), this::requestRoles);
    }

    /**
     * Takes a log out of service. Its directory is renamed at once and deleted {@code file.delete.delay.ms} later. A
     * postponed log is not tried again.
     *
     * @return the log that was there, if it was loaded
     */
    public Optional<UnifiedLog> asyncDelete(TopicPartition tp) {
        return locks.call(tp, () -> delete(tp));
    }

    private Optional<UnifiedLog> delete(TopicPartition tp) {
        futureLogs.abandon(tp);
        LogDir unloaded = loading.cancelPostponed(tp);
        if (unloaded != null) {
            offline.remove(tp);
            deleter.scheduleUnloaded(tp, unloaded, configs.of(tp.topic()));
        }
        UnifiedLog log = logs.remove(tp);
        dirs.count(null, log);
        if (log != null) {
            deleter.schedule(log);
            cleaning.forget(tp, log.logDir());
        }
        creator.onDeletion();
        return Optional.ofNullable(log);
    }

    /**
     * Takes a loaded log out of service, and keeps it as a stray directory. Returns that directory.
     *
     * @throws ApiException KAFKA_STORAGE_ERROR if that fails; the log directory is offline then
     */
    public Path setAside(UnifiedLog log) {
        return locks.call(log.topicPartition(), () -> {
            futureLogs.abandon(log.topicPartition());
            Path stray = deleter.setAside(log);
            dirs.onSetAside(log);
            dirs.count(null, logs.remove(log.topicPartition()));
            cleaning.forget(log.topicPartition(), log.logDir());
            return stray;
        });
    }

    /** The log directory of that path; empty when it is none of this broker's. */
    public Optional<LogDir> logDir(String path) {
        return dirs.at(path);
    }

    /** Sets the directory in which the partition's log will be created, if it does not exist yet. */
    public void preferLogDir(TopicPartition tp, LogDir dir) {
        futureLogs.prefer(tp, dir);
    }

    /**
     * Creates an empty log in another log directory, which will replace this one with {@link
     * #replaceCurrentWithFutureLog}. Deletes an earlier copy.
     *
     * @throws ApiException KAFKA_STORAGE_ERROR
     */
    public UnifiedLog createFutureLog(UnifiedLog present, LogDir dir) {
        TopicPartition tp = present.topicPartition();
        return locks.call(tp, () -> {
            futureLogs.abandon(tp);
            try {
                dirs.checkpoints(dir).forget(tp);
            } catch (IOException e) {
                throw dir.failed("Error while creating future log for " + tp, e);
            }
            UnifiedLog future = futureLogs.create(present, dir);
            configs.update(future);
            // The cleaner now skips the partition. Otherwise the copy could miss a tombstone and keep the deleted
            // record.
            present.replacements().abort();
            return future;
        });
    }

    /** The future logs, which will replace current logs. */
    public Collection<UnifiedLog> futureLogs() {
        return futureLogs.all();
    }

    /**
     * Puts the future log in the place of the present one, which is deleted later. For a moment both are on disk under the
     * partition's name, so that at least one always exists.
     *
     * @param onReplaced run before the log that was present is closed
     * @throws ApiException KAFKA_STORAGE_ERROR if its move was cancelled, or its disk failed
     */
    public void replaceCurrentWithFutureLog(UnifiedLog future, Runnable onReplaced) {
        TopicPartition tp = future.topicPartition();
        locks.run(tp, () -> {
            futureLogs.promote(future);
            UnifiedLog present = logs.put(tp, future);
            dirs.count(future, present);
            configs.update(future);
            onReplaced.run();
            if (present != null) {
                cleaning.onMoved(present, future);
                deleter.schedule(present);
                futureLogs.onReplaced(present);
            }
        });
    }

    /** Deletes a partition's future log, if it has one. */
    public void abandonFutureLog(TopicPartition tp) {
        locks.run(tp, () -> futureLogs.abandon(tp));
    }

    /** Applies a topic's changed overrides to its logs. */
    public void updateTopicConfig(String topic, Map<String, String> overrides) {
        configs.onTopic(topic, overrides);
    }

    /** Applies the broker's changed defaults to all logs, each with its own overrides. */
    public void reconfigureDefaultLogConfig(LogConfig newDefault) {
        configs.onDefaults(newDefault);
    }

    /** Sets {@code producer.id.expiration.ms}. */
    public void updateProducerIdExpirationMs(int expirationMs) {
        producerIdExpirationMs = expirationMs;
    }

    // ---------------------------------------------------------------- background

    /** Limits retention to the logs that meet a condition at that time. */
    public void limitRetentionTo(Predicate<UnifiedLog> condition) {
        tasks.limitRetentionTo(condition);
    }

    /** Deletes the segments whose retention has passed, except in logs that the cleaner handles. */
    public void cleanupLogs() {
        tasks.cleanupLogs(log -> !cleaning.isEnabled() || !log.config().compact());
    }

    /** Forces the logs to the device whose unflushed records are older than their {@code flush.ms}. */
    public void flushDirtyLogs() {
        tasks.flushDirtyLogs(time.milliseconds());
    }

    /**
     * Writes {@code recovery-point-offset-checkpoint}, and starts a background flush of directories with too many unflushed
     * bytes. The checkpoint is written again after that flush.
     */
    public void advanceRecoveryPoints() {
        checkpointLogRecoveryOffsets();
        dirs.online().forEach(dir -> requireNonNull(flushers.get(dir))
                .start(logsIn(dir), this::checkpointLogRecoveryOffsets));
    }

    /** Writes {@code recovery-point-offset-checkpoint}. */
    public void checkpointLogRecoveryOffsets() {
        checkpoint("recovery points", LogCheckpoints::writeRecoveryPoints);
    }

    /** Writes {@code log-start-offset-checkpoint}. */
    public void checkpointLogStartOffsets() {
        checkpoint("log start offsets", LogCheckpoints::writeLogStartOffsets);
    }

    /** Writes {@code replication-offset-checkpoint}; called every {@code replica.high.watermark.checkpoint.interval.ms}. */
    public void checkpointHighWatermarks() {
        checkpoint("high watermarks", LogCheckpoints::writeHighWatermarks);
    }

    private void checkpoint(String what, LogDirs.CheckpointWriter writer) {
        work.inEach(what, dir -> dirs.checkpoint(dir, what, writer, () -> logsIn(dir)));
    }

    private Collection<UnifiedLog> logsIn(LogDir dir) {
        return logs.values().stream().filter(log -> log.logDir() == dir).toList();
    }

    private void handleLogDirFailure(LogDir dir) {
        Collection<UnifiedLog> lost = logsIn(dir);
        lost.forEach(log -> {
            offline.add(log.topicPartition());
            logs.remove(log.topicPartition());
        });
        LOG.error(
                "Logs for partitions {} are offline because log directory {} failed",
                lost.stream().map(UnifiedLog::topicPartition).toList(),
                dir);
        logDirFailureListener.accept(dir);
    }

    // ---------------------------------------------------------------- stop

    /** Flushes and closes all logs, and records the clean shutdown. Same as {@code shutdown(-1)}. */
    @Override
    public void close() {
        shutdown(-1L);
    }

    /**
     * Flushes and closes all logs, and records the clean shutdown.
     *
     * @param brokerEpoch the epoch of the last registration; -1 keeps the one of the previous clean shutdown
     */
    public synchronized void shutdown(long brokerEpoch) {
        if (isShutDown) {
            return;
        }
        isShutDown = true;
        LOG.info("Shutting down.");
        tasks.stop();
        new LogClosing(dirs, loading, watcher, settings.recoveryThreadsPerDataDir(), environment.pools())
                .close(this::stopWork, this::logsIn, brokerEpoch);
        // A checkpoint that returns from a hanging disk must still find its logs.
        logs.values().removeIf(log -> !watcher.isGivenUp(log.logDir()));
        LOG.info("Shutdown complete.");
    }

    private void stopWork(LogDir dir) {
        requireNonNull(flushers.get(dir)).stop();
        dir.stopThreads();
        work.stop(dir);
    }
}
