package io.barnabas.storage.manager;

import io.barnabas.storage.log.DiskWatch;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.checkpoint.CleanShutdownFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Flushes and closes the logs of all directories, and marks the directories that need no recovery. It does not wait for a directory that
 * hangs, and never marks it.
 */
final class LogClosing {
    /** The minimum number of threads per directory. Each log is flushed, and a file system combines concurrent flushes. */
    private static final int MIN_THREADS = 8;

    /** The longest stop, in time-outs of a log directory. A single file can hang on a disk that responds to probes. */
    private static final int MAX_TIMEOUTS = 20;

    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogManager");

    private final LogDirs dirs;
    private final LogLoading loading;
    private final LogDirWatcher watcher;
    private final int threadsPerDirectory;
    private final LogEnvironment.Pools pools;

    LogClosing(
            LogDirs dirs,
            LogLoading loading,
            LogDirWatcher watcher,
            int threadsPerDirectory,
            LogEnvironment.Pools pools) {
        this.watcher = watcher;
        this.pools = pools;
        this.dirs = dirs;
        this.loading = loading;
        this.threadsPerDirectory = threadsPerDirectory;
    }

    /**
     * Closes the logs of all online directories in parallel, writes their checkpoints, and unlocks all directories.
     *
     * @param stopWork stops the background work of a directory, and waits for it
     * @param logsIn the open logs of a directory
     */
    void close(Consumer<LogDir> stopWork, Function<LogDir, Collection<UnifiedLog>> logsIn, long brokerEpoch) {
        watcher.removeListeners();
        watcher.onStopping();
        ExecutorService threads = pools.create("log-dir-closing", dirs.all().size());
        Map<LogDir, Future<?>> closings = new LinkedHashMap<>();
        for (LogDir dir : dirs.all()) {
            closings.put(dir, threads.submit(() -> close(dir, stopWork, logsIn, brokerEpoch)));
        }
        threads.shutdown();
        closings.forEach(this::await);
        watcher.stop();
    }

    /** Waits for a directory. It also watches the directories, because the scheduler has stopped. */
    private void await(LogDir dir, Future<?> closing) {
        for (long leftMs = MAX_TIMEOUTS * watcher.timeoutMs();
                leftMs > 0 && !watcher.isGivenUp(dir);
                leftMs -= DiskWatch.TICK_MS) {
            try {
                closing.get(DiskWatch.TICK_MS, TimeUnit.MILLISECONDS);
                return;
            } catch (TimeoutException e) {
                watcher.tick();
            } catch (ExecutionException e) {
                LOG.error("Error while closing the logs. The next start may recover those in {}", dir, e.getCause());
                return;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                break;
            }
        }
        watcher.giveUp(dir);
        LOG.warn("The stop does not wait for log directory {}, which hangs. The next start recovers its logs", dir);
    }

    private Void close(
            LogDir dir, Consumer<LogDir> stopWork, Function<LogDir, Collection<UnifiedLog>> logsIn, long brokerEpoch)
            throws IOException {
        try {
            stopWork.accept(dir);
            loading.stop(dir);
            for (LogDirLoader directory : loading.directories()) {
                if (directory.dir() == dir && !dir.isOffline() && !watcher.isGivenUp(dir)) {
                    close(directory, logsIn.apply(dir), brokerEpoch);
                }
            }
            return null;
        } finally {
            LogDirs.unlock(dir);
        }
    }

    private void close(LogDirLoader directory, Collection<UnifiedLog> open, long brokerEpoch) throws IOException {
        LogDir dir = directory.dir();
        List<Callable<Void>> jobs = new ArrayList<>(open.size());
        for (UnifiedLog log : open) {
            jobs.add(() -> {
                close(log);
                return null;
            });
        }
        new Workers(pools, "log-closing-" + dir).run(Math.max(threadsPerDirectory, MIN_THREADS), jobs);
        LogCheckpoints checkpoints = dirs.checkpoints(dir);
        checkpoints.writeRecoveryPoints(() -> open);
        checkpoints.writeLogStartOffsets(() -> open);
        checkpoints.writeHighWatermarks(() -> open);
        if (loading.isSettled(directory) && !watcher.isGivenUp(dir)) {
            CleanShutdownFile mark = new CleanShutdownFile(dir.path());
            mark.write(brokerEpoch < 0 ? directory.brokerEpoch() : brokerEpoch);
            if (watcher.isGivenUp(dir)) {
                mark.delete();
            }
        } else {
            int left = loading.unloaded(dir).size();
            LOG.info("{} does not count as cleanly shut down. The next start recovers it ({} logs wait)", dir, left);
        }
    }

    private static void close(UnifiedLog log) throws IOException {
        DiskWatch watch = log.logDir().watch();
        log.repair().check();
        log.flush();
        boolean forced = log.recoveryPoint() >= log.logEndOffset();
        log.close();
        watch.onProgress();
        if (!forced) {
            throw new IOException("There was no room to close " + log);
        }
    }
}
