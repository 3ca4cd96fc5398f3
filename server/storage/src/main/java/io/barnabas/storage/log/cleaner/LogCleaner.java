package io.barnabas.storage.log.cleaner;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.storage.log.DiskState;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.RewritableLog;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.manager.LogCleaning;
import io.barnabas.storage.manager.LogDirWatcher;
import io.barnabas.storage.manager.LogManager;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts the logs of a broker in the background. It keeps the newest record of every key; {@code
 * io.barnabas.storage.compaction} has the other rules. It checks the logs whose {@code cleanup.policy} contains {@code
 * compact} every {@code log.cleaner.backoff.ms}, and begins with the dirtiest. It also applies their retention.
 */
public final class LogCleaner implements LogCleaning, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogCleaner");
    private static final long STOP_LIMIT_S = 10;

    private final CleanerManager manager;
    private final CleanerCheckpoints checkpoints = new CleanerCheckpoints();
    private final Throttler throttler;
    private final Time time;
    private final IntFunction<ScheduledExecutorService> threads;

    @GuardedBy("this")
    private final List<ScheduledExecutorService> running = new ArrayList<>();
    /** The work of {@link #running}, in the same order. */
    private final List<CleanerThread> workers = new CopyOnWriteArrayList<>();

    private final Collection<LogDir> dirs;
    private final LogDirWatcher watcher;
    private final ReentrantLock pauseLock = new ReentrantLock();
    private final Condition stopped = pauseLock.newCondition();
    private volatile CleanerSettings settings;
    private volatile boolean stopping;
    private volatile Predicate<UnifiedLog> isIncluded = log -> true;

    /**
     * A cleaner that does nothing yet.
     *
     * @param threads makes the executor of a cleaner thread, of one thread, by its number; shut down here
     */
    public LogCleaner(
            CleanerSettings settings, LogManager logManager, IntFunction<ScheduledExecutorService> threads, Time time) {
        this.settings = settings;
        this.time = time;
        this.threads = threads;
        this.throttler = new Throttler(settings.maxIoBytesPerSecond(), time, this::pause);
        this.manager = new CleanerManager(
                new CleanerManager.Logs() {
                    @Override
                    public Collection<UnifiedLog> all() {
                        return logManager.allLogs().stream().filter(isIncluded).toList();
                    }

                    @Override
                    public boolean serves(RewritableLog log) {
                        return logManager.getLog(log.topicPartition()).orElse(null) == log;
                    }

                    @Override
                    public Collection<UnifiedLog> future() {
                        return logManager.futureLogs();
                    }
                },
                checkpoints,
                time);
        this.dirs = logManager.logDirs();
        this.watcher = logManager.watcher();
        dirs.stream().filter(dir -> !dir.isOffline()).forEach(checkpoints::read);
    }

    /** Publishes the values of Apache Kafka's {@code LogCleaner}, {@code LogCleanerManager} and {@code Throttler}. */
    public void register(Metrics metrics) {
        new CleanerMetrics(metrics, manager, workers).register(dirs);
        metrics.register(MetricName.of("kafka.utils", "Throttler", "cleaner-io"), throttler.bytes());
    }

    /** Limits compaction and retention to the logs that meet a condition at that time. */
    public void limitTo(Predicate<UnifiedLog> condition) {
        isIncluded = condition;
    }

    /** Makes tombstones and transaction markers wait for replicas. Call it before the first replicated log is cleaned. */
    public void useHolds(TombstoneHolds holds) {
        manager.useHolds(holds);
    }

    /** Starts the threads. */
    public synchronized void start() {
        LOG.info("Starting the log cleaner");
        resize(settings.threads());
        watcher.addListener(new LogDirWatcher.Listener() {
            @Override
            public void onStateChange(DiskState state) {
                if (state == DiskState.HANGING) {
                    replaceBlockedThreads();
                }
            }
        });
    }

    /** Starts new threads for those that work in a stalled directory. The old ones end when their disk responds. */
    private synchronized void replaceBlockedThreads() {
        for (int id = 0; id < running.size(); id++) {
            if (workers.get(id).isBlocked()) {
                LOG.warn("Log cleaner thread {} waits for a hanging log directory. A new thread takes its place", id);
                running.remove(id).shutdown();
                workers.remove(id);
                startThread(id);
            }
        }
    }

    /** Takes other settings: the number of threads and the rate at once, the rest with the next cleaning of each. */
    public synchronized void reconfigure(CleanerSettings newSettings) {
        throttler.updateRate(newSettings.maxIoBytesPerSecond());
        settings = newSettings;
        if (!stopping) {
            resize(newSettings.threads());
        }
    }

    @GuardedBy("this")
    private void resize(int count) {
        while (running.size() > count) {
            // The thread finishes its current cleaning.
            workers.remove(running.size() - 1);
            running.remove(running.size() - 1).shutdown();
        }
        while (running.size() < count) {
            startThread(running.size());
        }
    }

    @GuardedBy("this")
    private void startThread(int id) {
        ScheduledExecutorService executor = threads.apply(id);
        running.add(id, executor);
        CleanerThread thread = newWorker(id);
        workers.add(id, thread);
        executor.execute(() -> work(thread, executor));
    }

    private void work(CleanerThread thread, ScheduledExecutorService executor) {
        boolean goesOn = false;
        try {
            goesOn = thread.doWork();
        } catch (RuntimeException e) {
            LOG.error("Unexpected error in a log cleaner thread. The thread continues", e);
        } catch (Error e) {
            thread.onDeath();
            throw e;
        }
        Loop.trySchedule(executor, () -> work(thread, executor), goesOn ? 0 : settings.backoffMs());
    }

    /** Waits for the throttle, or the stop. */
    private void pause(long ns) {
        pauseLock.lock();
        try {
            long left = ns;
            while (left > 0 && !stopping) {
                left = stopped.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            pauseLock.unlock();
        }
    }

    CleanerThread newWorker(int id) {
        return newWorker(id, throttler);
    }

    /** Creates the work of a cleaner thread, but starts no thread. All its waits go through the throttler. */
    public CleanerThread newWorker(int id, Throttler throttler) {
        return new CleanerThread(id, manager, () -> settings, throttler, () -> stopping, time);
    }

    /** Partitions whose logs could not be cleaned. The broker's log has the reasons. */
    public Set<TopicPartition> uncleanablePartitions() {
        return manager.uncleanablePartitions();
    }

    @Override
    public boolean isEnabled() {
        return !stopping;
    }

    @Override
    public Map<TopicPartition, String> waitingForRoom() {
        return manager.roomWaits().reasons();
    }

    @Override
    public void onTruncated(RewritableLog log) {
        manager.onTruncated(log);
    }

    @Override
    public void forget(TopicPartition topicPartition, LogDir dir) {
        manager.forget(topicPartition, dir);
    }

    @Override
    public void onMoved(RewritableLog from, RewritableLog to) {
        manager.onMoved(from, to);
    }

    /** Stops the threads and aborts running cleanings. Call before the logs are closed. */
    @Override
    public synchronized void close() {
        LOG.info("Shutting down the log cleaner.");
        pauseLock.lock();
        try {
            stopping = true;
            stopped.signalAll();
        } finally {
            pauseLock.unlock();
        }
        running.forEach(ScheduledExecutorService::shutdown);
        try {
            for (ScheduledExecutorService executor : running) {
                if (!executor.awaitTermination(STOP_LIMIT_S, TimeUnit.SECONDS)) {
                    LOG.warn("A log cleaner thread did not stop within {} s", STOP_LIMIT_S);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        running.clear();
    }
}
