package io.barnabas.storage.manager;

import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.checkpoint.CleanShutdownFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Flushes and closes the logs of all directories, and marks the directories that need no recovery. */
final class LogClosing {
    /** The minimum number of threads per directory. Each log is flushed, and a file system combines concurrent flushes. */
    private static final int MIN_THREADS = 8;

    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogManager");

    private final LogDirs dirs;
    private final LogLoading loading;
    private final int threadsPerDirectory;
    private final LogEnvironment.Pools pools;

    /**
     * Creates the closing of the logs, after their loading has been stopped.
     *
     * @param loading which has been stopped
     */
    LogClosing(LogDirs dirs, LogLoading loading, int threadsPerDirectory, LogEnvironment.Pools pools) {
        this.pools = pools;
        this.dirs = dirs;
        this.loading = loading;
        this.threadsPerDirectory = threadsPerDirectory;
    }

    /**
     * Closes the logs of all online directories in parallel, and writes their checkpoints.
     *
     * @param logsIn the open logs of a directory
     */
    void close(Function<LogDir, Collection<UnifiedLog>> logsIn, long brokerEpoch) {
        List<Callable<Void>> closings = new ArrayList<>();
        for (LogDirLoader directory : loading.directories()) {
            if (!directory.dir().isOffline()) {
                closings.add(() -> close(directory, logsIn.apply(directory.dir()), brokerEpoch));
            }
        }
        try {
            new Workers(pools, "log-dir-closing").run(closings.size(), closings);
        } catch (IOException e) {
            LOG.error("Error while closing the logs. The next start may recover those in {}", dirs.all(), e);
        }
    }

    private Void close(LogDirLoader directory, Collection<UnifiedLog> open, long brokerEpoch) throws IOException {
        LogDir dir = directory.dir();
        List<Callable<Void>> jobs = new ArrayList<>(open.size());
        for (UnifiedLog log : open) {
            jobs.add(() -> {
                log.checkFiles();
                log.flush();
                boolean forced = log.recoveryPoint() >= log.logEndOffset();
                log.close();
                if (!forced) {
                    throw new IOException("There was no room to close " + log);
                }
                return null;
            });
        }
        new Workers(pools, "log-closing-" + dir).run(Math.max(threadsPerDirectory, MIN_THREADS), jobs);
        LogCheckpoints checkpoints = dirs.checkpoints(dir);
        checkpoints.writeRecoveryPoints(() -> open);
        checkpoints.writeLogStartOffsets(() -> open);
        checkpoints.writeHighWatermarks(() -> open);
        if (loading.isSettled(directory)) {
            new CleanShutdownFile(dir.path()).write(brokerEpoch < 0 ? directory.brokerEpoch() : brokerEpoch);
        } else {
            int left = loading.unloaded(dir).size();
            LOG.info("{} does not count as cleanly shut down. The next start recovers it ({} logs wait)", dir, left);
        }
        return null;
    }
}
