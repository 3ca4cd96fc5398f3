package io.barnabas.storage.manager;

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
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.space.FileDescriptors;
import io.barnabas.storage.space.NoSpace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All logs of a broker. It loads them at startup, creates and deletes them, flushes, checkpoints and cleans them up in
 * the background, and closes them at shutdown.
 *
 * <p>{@link #getLog} is safe from any thread and takes no lock. Only one log at a time is created or deleted.
 */
public final class LogManager implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogManager");

    /** The disk space of a new log: a directory, and a block for each of its files. */
    private static final int NEW_LOG_BYTES = 32 * 1024;

    private final LogManagerSettings settings;
    private volatile int producerIdExpirationMs;
    private final ScheduledExecutorService scheduler;
    private final Time time;
    private final LogEnvironment environment;
    private final LogDirs dirs;
    private final Map<TopicPartition, UnifiedLog> logs = new ConcurrentHashMap<>();

    /** Partitions whose log directory failed while the broker ran. */
    private final Set<TopicPartition> offline = ConcurrentHashMap.newKeySet();

    private final LogDeleter deleter;
    private final FutureLogs futureLogs;
    private final LogTasks tasks;
    private final LogFlusher flusher;
    private final LogConfigs configs;
    private final LogLoading loading;
    private final SetAsideLogs strays;
    private final LogCopies copies;
    private final LogKeys keys;
    private final Timer flushes = new Timer();
    private volatile Consumer<LogDir> logDirFailureListener = dir -> {};
    private volatile Consumer<TopicPartition> settledListener = tp -> {};

    private volatile Runnable freeSpaceListener = () -> {};
    private volatile boolean refusedLogs;
    private volatile boolean logsWaitForDescriptors;
    private volatile LogCleaning cleaning = LogCleaning.NONE;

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
        this.scheduler = scheduler;
        this.time = time;
        this.deleter = new LogDeleter(scheduler, environment.ids());
        this.dirs = new LogDirs(settings, time, this::handleLogDirFailure);
        this.futureLogs = new FutureLogs(dirs.all(), dirs.keys(), this::openNew);
        this.configs = new LogConfigs(defaultConfig, List.of(logs.values(), futureLogs.all()));
        this.loading = new LogLoading(new LoadingListener(), this::requestRoles, time);
        this.strays = new SetAsideLogs(dirs, this::context, configs, loading);
        this.copies = new LogCopies(dirs, futureLogs, this, loading, strays);
        this.keys = new LogKeys(dirs.keys(), configs, loading, strays, copies, this::requestRoles);
        this.tasks = new LogTasks(settings, scheduler, logs.values());
        // Retention may free disk space, so it does not wait for its interval when a disk is full.
        dirs.all().forEach(dir -> dir.space()
                .setListeners(() -> scheduler.execute(this::cleanupLogs), this::onFreeSpace));
        this.flusher = new LogFlusher(settings.limits().unflushedBytes(), environment.pools());
    }

    /** Sets the listener for log directories that go offline. Their logs are no longer available. */
    public void setLogDirFailureListener(Consumer<LogDir> listener) {
        logDirFailureListener = listener;
    }

    /** Publishes the values of Apache Kafka's {@code LogManager} and {@code LogFlushStats}. */
    public void register(Metrics metrics) {
        metrics.register(MetricName.of("kafka.log", "LogFlushStats", "LogFlushRateAndTimeMs"), flushes);
        dirs.register(metrics);
    }

    /** Sets the log cleaner. It compacts logs and applies the retention of compacted logs. */
    public void useCleaning(LogCleaning cleaner) {
        cleaning = cleaner;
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
     * Each log is available as soon as it is loaded ({@link #setSettledListener}). Until then {@link #isLoading} is
     * true.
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
        List<LogDirLoader> found = dirs.findLogs(deleter::unique);
        loading.queue(found, this::loader);
        for (LogDirLoader each : found) {
            each.deletedDirectories().forEach(path -> deleter.scheduleDirectory(path, configs.of(path)));
        }
        loading.start(environment.pools(), settings.recoveryThreadsPerDataDir());
        tasks.start(this);
    }

    /** Returns the state of each log directory at the start. Call it after {@link #startLoading}. */
    public List<LogDirAtStart> atStart() {
        return dirs.all().stream().map(loading::atStart).toList();
    }

    /**
     * Keeps the directories that may have lost records from being marked as cleanly shut down. Call it if the controller has not been
     * notified of this start.
     */
    public void keepUncleanDirs() {
        loading.keepUnclean();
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
        public void onSettled(TopicPartition tp) {
            settledListener.accept(tp);
        }

        @Override
        public void onFailed(TopicPartition tp) {
            offline.add(tp);
            settledListener.accept(tp);
        }

        @Override
        public void onFailed(LogDir dir, List<TopicPartition> unloaded, IOException failure) {
            offline.addAll(unloaded);
            dir.failed("Error while loading logs", failure);
            unloaded.forEach(settledListener);
        }
    }

    /** Whether the partition's log is there, but not loaded yet: it can neither be served nor created. Takes no lock. */
    public boolean isLoading(TopicPartition tp) {
        return loading.isLoading(tp);
    }

    /** Sets the listener for logs that are loaded or failed to load. It is called on the loading threads. */
    public void setSettledListener(Consumer<TopicPartition> listener) {
        settledListener = listener;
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
        return new LogContext(tp, dir, scheduler, time, () -> producerIdExpirationMs, flushes);
    }

    private UnifiedLog openNew(LogDir dir, TopicPartition tp, Path directory, LogConfig config) throws IOException {
        UnifiedLog log = new LogLoader(context(dir, tp), directory, config, LogLoader.Checkpoint.NEW).load();
        followTruncations(log);
        return log;
    }

    private void followTruncations(UnifiedLog log) {
        log.setCheckpointer(() -> dirs.checkpoints(log.logDir()).lowerRecoveryPoint(log));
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
    public synchronized UnifiedLog getOrCreateLog(TopicPartition tp, Optional<Uuid> topicId, boolean isNew) {
        UnifiedLog log = logs.get(tp);
        if (log == null) {
            if (isLoading(tp)) {
                throw new ApiException(Errors.KAFKA_STORAGE_ERROR, "The log of " + tp + " is not recovered yet");
            }
            if (offline.contains(tp) || (!isNew && dirs.isAnyOffline())) {
                // An empty log in another directory would replace the partition's log, and its records would be lost.
                throw new ApiException(
                        Errors.KAFKA_STORAGE_ERROR, "The log directory of " + tp + " is offline on this broker");
            }
            log = create(tp);
            dirs.onCreated(tp);
            dirs.count(log, logs.put(tp, log));
            // The settings may have changed while the log waited for its key.
            configs.update(log);
        }
        try {
            topicId.ifPresent(log::assignTopicId);
        } catch (DiskFullException e) {
            refusedLogs = true;
            throw e;
        }
        return log;
    }

    /** Whether no log directory is left to serve from. */
    public boolean areAllOffline() {
        return dirs.areAllOffline();
    }

    private void onFreeSpace() {
        if (refusedLogs) {
            refusedLogs = false;
            requestRoles();
        }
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
        environment.descriptors().count();
        if (logsWaitForDescriptors && environment.descriptors().hasRoomForLogs()) {
            logsWaitForDescriptors = false;
            requestRoles();
        }
        dirs.checkFreeSpace();
        dirs.reportGaps(logs.values(), this::requestRoles);
    }

    private UnifiedLog create(TopicPartition tp) {
        LogConfig config = configs.of(tp.topic());
        dirs.keys().prepare(tp, config);
        if (!environment.descriptors().tryTake(FileDescriptors.Use.LOG)) {
            logsWaitForDescriptors = true;
            throw LogDir.withoutDescriptors("A log for " + tp + " cannot be created", null);
        }
        LogDir preferred = futureLogs.takePreferred(tp);
        LogDir dir = preferred == null || preferred.isOffline() ? emptiestLogDir() : preferred;
        Path directory = dir.path().resolve(LogFileNames.directoryName(tp));
        if (!dir.space().admits(NEW_LOG_BYTES, true)) {
            refusedLogs = true;
            throw dir.full("A log for " + tp + " cannot be created", null);
        }
        try {
            dirs.checkpoints(dir).forget(tp);
            cleaning.forget(tp, dir);
            Files.createDirectories(directory);
            UnifiedLog log = openNew(dir, tp, directory, config);
            LOG.info(
                    "Created log for partition {} in {} with properties {}",
                    tp,
                    directory,
                    log.config().overrides());
            return log;
        } catch (IOException e) {
            refusedLogs = true;
            if (NoSpace.lacksDescriptors(e)) {
                logsWaitForDescriptors = true;
            }
            throw dir.failed("Error while creating log for " + tp, e);
        }
    }

    private LogDir emptiestLogDir() {
        return dirs.emptiest()
                .orElseThrow(() -> new ApiException(
                        Errors.KAFKA_STORAGE_ERROR, "No log directory of " + dirs.all() + " is online"));
    }

    /**
     * Takes a log out of service. Its directory is renamed at once and deleted {@code file.delete.delay.ms} later. One
     * that is being loaded is not loaded any further.
     *
     * @return the log that was there, if it was loaded
     */
    public synchronized Optional<UnifiedLog> asyncDelete(TopicPartition tp) {
        futureLogs.abandon(tp);
        LogDir unloaded = loading.cancel(tp);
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
        return Optional.ofNullable(log);
    }

    /**
     * Takes a loaded log out of service, and keeps it as a stray directory. Returns that directory.
     *
     * @throws ApiException KAFKA_STORAGE_ERROR if that fails; the log directory is offline then
     */
    public synchronized Path setAside(UnifiedLog log) {
        futureLogs.abandon(log.topicPartition());
        Path stray = deleter.setAside(log);
        dirs.onSetAside(log);
        dirs.count(null, logs.remove(log.topicPartition()));
        cleaning.forget(log.topicPartition(), log.logDir());
        return stray;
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
    public synchronized UnifiedLog createFutureLog(UnifiedLog present, LogDir dir) {
        TopicPartition tp = present.topicPartition();
        futureLogs.abandon(tp);
        try {
            dirs.checkpoints(dir).forget(tp);
        } catch (IOException e) {
            throw dir.failed("Error while creating future log for " + tp, e);
        }
        UnifiedLog future = futureLogs.create(present, dir);
        configs.update(future);
        // The cleaner now skips the partition. Otherwise the copy could miss a tombstone and keep the deleted record.
        present.replacements().abort();
        return future;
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
     * @throws ApiException KAFKA_STORAGE_ERROR when there is no future log, or its disk failed
     */
    public synchronized void replaceCurrentWithFutureLog(TopicPartition tp, Runnable onReplaced) {
        UnifiedLog present = logs.get(tp);
        UnifiedLog log = futureLogs.promote(tp);
        dirs.count(log, logs.put(tp, log));
        configs.update(log);
        onReplaced.run();
        if (present != null) {
            cleaning.onMoved(present, log);
            deleter.schedule(present);
            futureLogs.onReplaced(present);
        }
    }

    /** Deletes a partition's future log, if it has one. */
    public synchronized void abandonFutureLog(TopicPartition tp) {
        futureLogs.abandon(tp);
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
        flusher.start(dirs.online().stream().map(this::logsIn).toList(), this::checkpointLogRecoveryOffsets);
    }

    /** Writes {@code recovery-point-offset-checkpoint}. */
    public void checkpointLogRecoveryOffsets() {
        dirs.checkpoint("recovery points", LogCheckpoints::writeRecoveryPoints, this::logsIn);
    }

    /** Writes {@code log-start-offset-checkpoint}. */
    public void checkpointLogStartOffsets() {
        dirs.checkpoint("log start offsets", LogCheckpoints::writeLogStartOffsets, this::logsIn);
    }

    /**
     * Writes {@code replication-offset-checkpoint}; called every {@code
     * replica.high.watermark.checkpoint.interval.ms}.
     */
    public void checkpointHighWatermarks() {
        dirs.checkpoint("high watermarks", LogCheckpoints::writeHighWatermarks, this::logsIn);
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
     * @param brokerEpoch of the last registration; -1 keeps the one of the previous clean shutdown
     */
    public synchronized void shutdown(long brokerEpoch) {
        LOG.info("Shutting down.");
        tasks.stop();
        flusher.stop();
        dirs.all().forEach(LogDir::stopThreads);
        if (loading.hasFoundLogs()) {
            loading.stop();
            new LogClosing(dirs, loading, settings.recoveryThreadsPerDataDir(), environment.pools())
                    .close(this::logsIn, brokerEpoch);
            logs.clear();
        }
        dirs.unlock();
        LOG.info("Shutdown complete.");
    }
}
