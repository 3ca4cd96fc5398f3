package io.barnabas.simulation.broker;

import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.LogSettings;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.replica.logs.TopicOverrides;
import io.barnabas.simulation.disk.SimDiskThreads;
import io.barnabas.simulation.disk.SimLogs;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.simulation.world.SimExecutor;
import io.barnabas.simulation.world.SimProcess;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.SegmentReplacement;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.cleaner.LogCleaner;
import io.barnabas.storage.log.cleaner.Throttler;
import io.barnabas.storage.log.cleaner.TombstoneHolds;
import io.barnabas.storage.log.segment.LogSegment;
import io.barnabas.storage.manager.LogEnvironment;
import io.barnabas.storage.manager.LogManager;
import io.barnabas.storage.manager.LogManagerSettings;
import io.barnabas.storage.space.FileDescriptors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The production log manager and log cleaner of one process, on simulated threads. */
final class SimStorage {
    private static final int MAX_POOL_DELAY_MS = 300;
    private static final int SLOW_READS_ONE_IN = 10;

    private final EventQueue queue;
    private final SimProcess process;
    private final KafkaConfig config;
    private final SimExecutor scheduler;
    private final LogManager manager;
    private final TopicOverrides overrides = SimLogs.overrides();
    private final SimDiskThreads diskThreads;
    private LogCleaner cleaner;
    private String mount;

    SimStorage(
            EventQueue queue, SimProcess process, KafkaConfig config, List<Path> paths, Time time, Supplier<Uuid> ids) {
        this.queue = queue;
        this.process = process;
        this.config = config;
        this.diskThreads = new SimDiskThreads(new SimExecutor(queue, process, "log-writer"));
        // The flush of a rolled segment throws after it has taken its directory offline.
        this.scheduler = new SimExecutor(
                queue,
                process,
                "log-scheduler",
                thrown -> thrown instanceof ApiException known && known.error() == Errors.KAFKA_STORAGE_ERROR);
        // Rolled segments stay unflushed for a while.
        scheduler.beBusy(queue.random().nextInt(1_000));
        LogManagerSettings settings = LogSettings.of(config, paths);
        LogEnvironment environment = new LogEnvironment(
                (name, threads) -> pool(name), FileDescriptors.unlimited(), ids, file -> Optional.ofNullable(mount));
        this.manager =
                new LogManager(settings, LogConfig.of(config.topicConfigDefaults()), scheduler, time, environment);
    }

    /** Lets the process tell a kill from a power cut. Call it before {@link #start}. */
    void setMount(String identity) {
        mount = identity;
    }

    LogManager manager() {
        return manager;
    }

    SimDiskThreads diskThreads() {
        return diskThreads;
    }

    SimExecutor scheduler() {
        return scheduler;
    }

    /** Starts to load the logs. */
    void start() throws IOException {
        manager.startLoading(overrides);
        // The cleaner has no thread: see cleanOnce().
        cleaner = new LogCleaner(LogSettings.cleaner(config), manager, id -> scheduler, queue.cleanerTime());
        manager.useCleaning(cleaner);
    }

    /** Passes on a topic's settings, as if they came from the store. */
    void setTopicSettings(String topic, Map<String, String> changes) {
        Map<String, String> configs = new TreeMap<>(overrides.apply(topic));
        configs.putAll(changes);
        overrides.onConfigChange(ConfigEntity.topic(topic), configs);
        manager.updateTopicConfig(topic, configs);
    }

    boolean hasOfflineDirectory() {
        return manager.logDirs().stream().anyMatch(LogDir::isOffline);
    }

    /** Compacts the dirtiest log, if one is due. */
    void cleanOnce(TombstoneHolds holds) {
        cleaner.useHolds(holds);
        // It must not wait for room: the deletion of files needs the same thread.
        cleaner.newWorker(0, new Throttler(Double.MAX_VALUE, queue.cleanerTime(), ns -> {}))
                .doWork();
        if (!cleaner.uncleanablePartitions().isEmpty() && !hasOfflineDirectory()) {
            throw new IllegalStateException(process + " cannot clean " + cleaner.uncleanablePartitions());
        }
    }

    /** Makes all records of a log due for compaction, also those that are clean or in the active segment. */
    void makeDirty(UnifiedLog log) {
        LogSegment active = log.logSegments().get(log.numberOfSegments() - 1);
        if (active.size() > 0) {
            try (SegmentReplacement replacement = log.replacements().begin()) {
                replacement.rollIfActive(active);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        cleaner.forget(log.topicPartition(), log.logDir());
    }

    /** Its tasks start late, except for most reads. After the end of the process they run at once, because the shutdown waits for them. */
    private ExecutorService pool(String name) {
        SimExecutor thread = new SimExecutor(queue, process, name);
        return new AbstractExecutorService() {
            @Override
            public void execute(Runnable task) {
                if (manager.logDirs().stream()
                        .anyMatch(dir -> name.equals("log-probe-" + dir) && diskThreads.tryHold(dir, task))) {
                    return;
                }
                if (process.isAlive()) {
                    boolean isQuick =
                            name.startsWith("log-reader") && queue.random().nextInt(SLOW_READS_ONE_IN) > 0;
                    thread.schedule(
                            task, queue.random().nextInt(isQuick ? 3 : MAX_POOL_DELAY_MS), TimeUnit.MILLISECONDS);
                } else {
                    task.run();
                }
            }

            @Override
            public void shutdown() {
                thread.shutdown();
            }

            @Override
            public List<Runnable> shutdownNow() {
                return thread.shutdownNow();
            }

            @Override
            public boolean isShutdown() {
                return thread.isShutdown();
            }

            @Override
            public boolean isTerminated() {
                return thread.isTerminated();
            }

            @Override
            public boolean awaitTermination(long timeout, TimeUnit unit) {
                return true;
            }
        };
    }
}
