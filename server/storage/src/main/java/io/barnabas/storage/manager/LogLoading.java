package io.barnabas.storage.manager;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.Failures;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.storage.encryption.TopicKeyFile;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.KeyFiles;
import io.barnabas.storage.log.LoadCancelledException;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.storage.space.NoSpace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the logs of all directories during the broker's start, with {@code num.recovery.threads.per.data.dir} threads
 * for each. The broker opens its ports and registers only when that is {@link #done}.
 *
 * <p>While a log is loading, nothing else uses it. It is not flushed, cleaned, checkpointed or served, and its old
 * checkpoints stay. A log that lacks its key or disk space is <em>postponed</em>: it
 * is offline until {@link #retryPostponed} loads it.
 */
public final class LogLoading {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogManager");

    /** Receives the results on the loading threads. It must not block. */
    interface Listener {
        /** Receives a log that is loaded. */
        void onLoaded(UnifiedLog log);

        /** Reports a log that cannot be loaded, although its disk has not failed. */
        void onFailed(TopicPartition tp);

        /** Reports that the disk failed before these logs were loaded. */
        void onFailed(LogDir dir, List<TopicPartition> unloaded, IOException failure);
    }

    private record Postponed(LoadJob job, String reason, String masterKey) {}

    /** The jobs that wait in one directory, and the number of logs that are loaded there. */
    private record Waiting(Queue<LoadJob> jobs, AtomicInteger loaded) {}

    private final Listener listener;
    private final Runnable requestRoles;
    private final Time time;
    private final Map<TopicPartition, LoadJob> jobs = new ConcurrentHashMap<>();
    /** Logs that are offline until a later attempt succeeds. */
    private final Map<TopicPartition, Postponed> postponed = new ConcurrentHashMap<>();

    private final Set<LogDir> incomplete = ConcurrentHashMap.newKeySet();
    private final AtomicInteger loaded = new AtomicInteger();
    private final Map<ExecutorService, LogDir> threads = new LinkedHashMap<>();
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private final AtomicInteger running = new AtomicInteger();
    private final List<MetricName> gauges = new ArrayList<>();
    private volatile Metrics metrics = new Metrics();
    private volatile List<LogDirLoader> directories = List.of();
    private volatile LoadHook hook = LoadHook.NONE;
    private volatile boolean stopped;
    private volatile boolean cleanShutdownAllowed = true;
    private volatile boolean isStartReported = true;
    private volatile boolean hasDamagedLogs;
    private long startMs;

    /**
     * Creates a loading that has not started.
     *
     * @param requestRoles called when a postponed log has become available
     */
    LogLoading(Listener listener, Runnable requestRoles, Time time) {
        this.listener = listener;
        this.requestRoles = requestRoles;
        this.time = time;
    }

    /** Sets the source that knows the erasures. Call before the logs are loaded. */
    public void setHook(LoadHook erasures) {
        hook = erasures;
    }

    public LoadHook hook() {
        return hook;
    }

    /** Publishes the progress. As in Apache Kafka, its gauges exist only while logs are loaded. Call before {@link #start}. */
    void register(Metrics registry) {
        metrics = registry;
    }

    /** Starts to load the logs that were found in these directories. Call once. */
    void start(
            List<LogDirLoader> found,
            LoadJob.LoaderFactory loaders,
            LogEnvironment.Pools pools,
            int threadsPerDirectory) {
        directories = found;
        startMs = time.milliseconds();
        List<Runnable> starts = new ArrayList<>();
        for (LogDirLoader directory : directories) {
            Waiting here = new Waiting(new ConcurrentLinkedQueue<>(), new AtomicInteger());
            for (TopicPartition tp : directory.partitions()) {
                LoadJob job = new LoadJob(tp, directory, loaders, hook);
                jobs.put(tp, job);
                here.jobs().add(job);
            }
            addGauge(gaugeName("remainingLogsToRecover", directory), () -> unloaded(directory.dir())
                    .size());
            int wanted = Math.min(threadsPerDirectory, directory.partitions().size());
            for (int i = 0; i < wanted; i++) {
                ExecutorService thread = pools.create("log-recovery-" + directory.dir() + "-" + i, 1);
                threads.put(thread, directory.dir());
                AtomicInteger segments = new AtomicInteger();
                addGauge(
                        gaugeName("remainingSegmentsToRecover", directory).with("threadNum", Integer.toString(i)),
                        segments::get);
                starts.add(() -> thread.execute(() -> work(directory, here, segments::set)));
            }
        }
        running.set(threads.size());
        if (threads.isEmpty()) {
            onDone();
        }
        starts.forEach(Runnable::run);
    }

    private static MetricName gaugeName(String name, LogDirLoader directory) {
        return MetricName.of("kafka.log", "LogManager", name)
                .with("dir", directory.dir().path().toString());
    }

    private void addGauge(MetricName name, Gauge gauge) {
        gauges.add(name);
        metrics.gauge(name, gauge);
    }

    /** The number of logs that wait for their loading or are being loaded. Postponed and damaged logs do not count. */
    public int remainingLogs() {
        return jobs.size();
    }

    /** Gives up a postponed log. Returns its directory when no thread uses it; null if the log is not postponed. */
    @Nullable
    LogDir cancelPostponed(TopicPartition tp) {
        Postponed later = postponed.get(tp);
        if (later == null || !later.job().cancel()) {
            return null;
        }
        settle(later.job());
        return later.job().directory().dir();
    }

    /** The partitions in a directory whose logs are still to be loaded. */
    List<TopicPartition> unloaded(LogDir dir) {
        return jobs.values().stream()
                .filter(job -> job.directory().dir() == dir)
                .map(LoadJob::topicPartition)
                .toList();
    }

    /** Whether the directory needs no recovery any more, so that a flush is enough for a clean shutdown. */
    boolean isSettled(LogDirLoader directory) {
        if (!cleanShutdownAllowed || incomplete.contains(directory.dir()) || directory.hasUnreportedLoss()) {
            return false;
        }
        if (!isStartReported && directory.mayHaveLost()) {
            return false;
        }
        boolean complete = unloaded(directory.dir()).isEmpty()
                && postponed.values().stream().noneMatch(later -> later.job().directory() == directory);
        // The check of a log that was closed cleanly does not change it.
        return complete || directory.hadCleanShutdown();
    }

    /** Sets whether log directories may get the marker of a clean shutdown. */
    public void allowCleanShutdown(boolean allowed) {
        cleanShutdownAllowed = allowed;
    }

    /** Returns the state of a directory at the start. An offline directory reports no loss, because its replicas cannot lead. */
    LogDirAtStart atStart(LogDir dir) {
        return directories.stream()
                .filter(directory -> directory.dir() == dir)
                .map(LogDirLoader::atStart)
                .findFirst()
                .orElse(new LogDirAtStart(dir.toString(), false, -1, Set.of(), null));
    }

    /**
     * Keeps the directories that may have lost records from counting as {@link #isSettled settled}, and so from being marked as cleanly
     * shut down. Call it if the controller has not been notified of this start. It also covers a loss that a load finds after this call.
     */
    public void keepUnclean() {
        isStartReported = false;
    }

    List<LogDirLoader> directories() {
        return directories;
    }

    /**
     * Completes on a loading thread when every log is loaded, postponed, damaged or in a failed directory, or when {@link #stop} has
     * cancelled the rest. It never fails.
     */
    public CompletableFuture<Void> done() {
        return done;
    }

    /** Cancels the remaining logs of a directory, and returns when no thread works on them. No other directory starts a further log. */
    void stop(LogDir dir) {
        stopped = true;
        jobs.values().stream().filter(job -> job.directory().dir() == dir).forEach(LoadJob::cancel);
        threads.forEach((thread, of) -> {
            if (of == dir) {
                LogEnvironment.finish(thread);
            }
        });
        postponed.values().stream()
                .map(Postponed::job)
                .filter(job -> job.directory().dir() == dir)
                .forEach(LoadJob::cancel);
    }

    private void work(LogDirLoader directory, Waiting here, IntConsumer progress) {
        try {
            LoadJob job;
            while (!stopped && (job = here.jobs().poll()) != null) {
                load(job, here, progress);
            }
        } catch (IOException e) {
            here.jobs().clear();
            List<TopicPartition> lost = unloaded(directory.dir());
            lost.forEach(jobs::remove);
            listener.onFailed(directory.dir(), lost, e);
        } finally {
            if (running.decrementAndGet() == 0) {
                onDone();
            }
        }
    }

    private void load(LoadJob job, Waiting here, IntConsumer progress) throws IOException {
        TopicPartition tp = job.topicPartition();
        long start = time.milliseconds();
        try {
            UnifiedLog log = job.load(progress, loaded -> {
                listener.onLoaded(loaded);
                settle(job);
            });
            report(job, log, time.milliseconds() - start, here.loaded().incrementAndGet());
        } catch (LoadCancelledException e) {
            LOG.debug("{}", e.getMessage());
        } catch (LoadPostponedException e) {
            takeOffline(job, requireNonNull(e.getMessage()));
        } catch (IOException e) {
            LogDir dir = job.directory().dir();
            if (NoSpace.isIn(e)) {
                onNoSpace(job, e);
            } else if (dir.isOnlyFileMissing(dir.path().resolve(LogFileNames.directoryName(tp)), e)) {
                takeOffline(job, e.toString());
            } else {
                throw e;
            }
        } catch (RuntimeException | Error e) {
            LOG.error(
                    "Could not load the log of {} in {}. Continuing with the other logs",
                    tp,
                    job.directory().dir(),
                    Failures.triage(e));
            // Its checkpointed values stay, and the directory is never marked as cleanly closed.
            incomplete.add(job.directory().dir());
            hasDamagedLogs = true;
            jobs.remove(tp);
            listener.onFailed(tp);
        }
    }

    /**
     * Handles a log whose loading lacked disk space or file descriptors. A full volume is no failure of the directory, so the other logs
     * are still loaded.
     */
    private void onNoSpace(LoadJob job, IOException failure) throws IOException {
        Path directory = job.directory().dir().path().resolve(LogFileNames.directoryName(job.topicPartition()));
        if (LogFileNames.list(directory).isEmpty()) {
            // Its creation was interrupted. It is created again when it is needed.
            PlatformFiles.deleteIfExists(directory);
            settle(job);
        } else if (NoSpace.lacksDescriptors(failure)) {
            throw failure;
        } else {
            takeOffline(job, failure.toString());
        }
    }

    private void takeOffline(LoadJob job, String reason) {
        postpone(job, reason);
        jobs.remove(job.topicPartition());
        listener.onFailed(job.topicPartition());
    }

    private void postpone(LoadJob job, String reason) {
        Postponed before = postponed.put(job.topicPartition(), new Postponed(job, reason, masterKeyOf(job)));
        if (job.isCancelled() && !stopped) {
            // The log was deleted meanwhile.
            postponed.remove(job.topicPartition());
        } else if (before == null || !before.reason().equals(reason)) {
            LOG.error(
                    "The log of {} in {} stays offline, and is tried again. {}",
                    job.topicPartition(),
                    job.directory().dir(),
                    reason);
        }
    }

    private static String masterKeyOf(LoadJob job) {
        return KeyFiles.storedIn(job.directory().dir().path().resolve(LogFileNames.directoryName(job.topicPartition())))
                .map(TopicKeyFile::masterKey)
                .orElse("");
    }

    /** The name of the master key in the key file of a postponed log; empty if it has none. */
    public String masterKeyOfPostponed(TopicPartition tp) {
        Postponed later = postponed.get(tp);
        return later == null ? "" : later.masterKey();
    }

    boolean isPostponed(TopicPartition tp) {
        return postponed.containsKey(tp);
    }

    /** The postponed logs, each with the reason why it is offline. */
    public SortedMap<TopicPartition, String> postponed() {
        SortedMap<TopicPartition, String> reasons = new TreeMap<>();
        postponed.forEach((tp, later) -> reasons.put(tp, later.reason()));
        return reasons;
    }

    /** Tries to load the postponed logs on the caller's thread, which may wait for the disk and the master key. */
    public void retryPostponed() {
        boolean any = false;
        for (TopicPartition tp : postponed().keySet()) {
            Postponed later = postponed.get(tp);
            if (later == null || later.job().directory().dir().isOffline()) {
                continue;
            }
            try {
                later.job().load(remainingSegments -> {}, log -> {
                    listener.onLoaded(log);
                    settle(later.job());
                });
                LOG.info("The log of {} is loaded now", tp);
                any = true;
            } catch (LoadCancelledException e) {
                LOG.debug("{}", e.getMessage());
            } catch (IOException | RuntimeException e) {
                postpone(
                        later.job(),
                        e instanceof LoadPostponedException ? requireNonNull(e.getMessage()) : e.toString());
            }
        }
        if (any) {
            requestRoles.run();
        }
    }

    /** Hands over a log that was loaded elsewhere. */
    void add(UnifiedLog log) {
        listener.onLoaded(log);
    }

    /** Whether every log that was found is open or deleted. */
    boolean isComplete() {
        return done.isDone() && jobs.isEmpty() && postponed.isEmpty() && !hasDamagedLogs;
    }

    private void settle(LoadJob job) {
        postponed.remove(job.topicPartition());
        job.directory().onSettled(job.topicPartition());
        jobs.remove(job.topicPartition());
    }

    private void report(LoadJob job, UnifiedLog log, long tookMs, int settled) {
        String line = "Completed load of {} with {} segments, local-log-start-offset {} and log-end-offset {} in {}ms "
                + "({}/{} completed in {})";
        LogDirLoader directory = job.directory();
        Object[] values = {
            log,
            log.numberOfSegments(),
            log.logStartOffset(),
            log.logEndOffset(),
            tookMs,
            settled,
            directory.partitions().size(),
            directory.dir()
        };
        loaded.incrementAndGet();
        // Each log gets a line at INFO only after an unclean shutdown.
        if (directory.hadCleanShutdown()) {
            LOG.debug(line, values);
        } else {
            LOG.info(line, values);
        }
    }

    private void onDone() {
        String took = "Loaded " + loaded.get() + " logs in " + (time.milliseconds() - startMs) + "ms";
        List<LogDir> unclean = directories.stream()
                .filter(directory -> !directory.hadCleanShutdown())
                .filter(directory -> !directory.partitions().isEmpty())
                .map(LogDirLoader::dir)
                .toList();
        LOG.info(unclean.isEmpty() ? took : took + " (unclean log dirs = " + unclean + ")");
        gauges.forEach(metrics::remove);
        done.complete(null);
    }
}
