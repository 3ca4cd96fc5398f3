package io.barnabas.storage.manager;

import io.barnabas.common.TopicPartition;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.LogLoader;
import io.barnabas.storage.log.checkpoint.BrokerMetadataCheckpoint;
import io.barnabas.storage.log.checkpoint.CleanShutdownFile;
import io.barnabas.storage.log.checkpoint.OffsetCheckpointFile;
import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the logs of one log directory, and their checkpointed offsets.
 *
 * <p>It also tells a kill from a power cut, by a {@link LogDir#stamp stamp} with the id of the run and the identity of the mount. The
 * stamp is written only when all logs are loaded: after an interrupted recovery, the next one would not see what has been cut off.
 */
final class LogDirLoader {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogManager");

    private final LogDir dir;
    private final LogCheckpoints checkpoints;
    private final boolean clean;
    private final List<TopicPartition> found = new ArrayList<>();
    private final List<Path> deleted = new ArrayList<>();
    private long brokerEpoch = -1;
    private boolean lacksLogs;

    private final Set<TopicPartition> unsettled = ConcurrentHashMap.newKeySet();
    private @Nullable String mount;
    private @Nullable String run;
    private @Nullable String killedRun;
    /** The logs in which the load has found records missing or damaged. */
    private final Set<TopicPartition> withLoss = ConcurrentHashMap.newKeySet();

    /** Those of them whose newest segments have vanished. For elections, such a log is gone. */
    private final Set<TopicPartition> withoutEnd = ConcurrentHashMap.newKeySet();

    LogDirLoader(LogDir dir, LogCheckpoints checkpoints) {
        this.dir = dir;
        this.checkpoints = checkpoints;
        this.clean = new CleanShutdownFile(dir.path()).exists();
    }

    LogDir dir() {
        return dir;
    }

    /** True if the last broker here stopped cleanly. */
    boolean hadCleanShutdown() {
        return clean;
    }

    /** Whether the directory was not shut down cleanly, is new, or lacks logs or records that it had. */
    boolean mayHaveLost() {
        return !clean || lacksLogs || !withLoss.isEmpty();
    }

    LogDirAtStart atStart() {
        Set<TopicPartition> logs = new HashSet<>(found);
        logs.removeAll(withoutEnd);
        Set<TopicPartition> intact = new HashSet<>(clean ? logs : Set.of());
        intact.removeAll(withLoss);
        return new LogDirAtStart(dir.toString(), mayHaveLost(), brokerEpoch, intact, logs, run, killedRun);
    }

    /** Records that the recovery of a log has found records missing or damaged. */
    void onLostRecords(TopicPartition tp) {
        withLoss.add(tp);
    }

    void onLostEnd(TopicPartition tp) {
        withLoss.add(tp);
        withoutEnd.add(tp);
    }

    /**
     * Whether the start counts as one after a kill, although records have turned out to be lost. The registration reports the kill for
     * the sake of the other logs, and the controller stores no correction. So the next start must report a possible loss, however this
     * run ends.
     */
    boolean hasUnreportedLoss() {
        return killedRun != null && !withLoss.isEmpty();
    }

    /** The epoch in the marker of the last clean shutdown; -1 if there is none. */
    long brokerEpoch() {
        return brokerEpoch;
    }

    /** The partitions whose logs are here. */
    List<TopicPartition> partitions() {
        return found;
    }

    /** Directories of deleted partitions that were still waiting for their deletion. */
    List<Path> deletedDirectories() {
        return deleted;
    }

    LogLoader.Checkpoint checkpoint(TopicPartition tp) {
        return checkpoints.checkpoint(tp, clean);
    }

    /** Drops the checkpointed values from the broker's start, because the partition's log is loaded or deleted. */
    void onSettled(TopicPartition tp) {
        checkpoints.settle(tp);
        if (unsettled.remove(tp)) {
            maybeStamp();
        }
    }

    private void maybeStamp() {
        if (unsettled.isEmpty() && !hasUnreportedLoss()) {
            dir.stamp(run + " " + mount);
        }
    }

    /** Gives a log that was found the name of a stray one, so that it is not loaded. */
    Path setAside(TopicPartition tp, String uniqueId) throws IOException {
        Path stray = dir.path().resolve(LogFileNames.strayDirectoryName(tp, uniqueId));
        PlatformFiles.rename(dir.path().resolve(LogFileNames.directoryName(tp)), stray);
        PlatformFiles.flushDirectory(dir.path());
        dir.strays().add(stray);
        found.remove(tp);
        onSettled(tp);
        return stray;
    }

    /** Reads the checkpoints and lists the directory. From here on a crash leads to a recovery. */
    void find(LogEnvironment environment) throws IOException {
        brokerEpoch = new CleanShutdownFile(dir.path()).brokerEpoch();
        // "rm -rf DIR/*" leaves the marker, because its name begins with a dot.
        boolean emptied = !Files.exists(dir.path().resolve(OffsetCheckpointFile.RECOVERY_POINT));
        checkpoints.read();
        list();
        lacksLogs = emptied || !Set.copyOf(found).containsAll(checkpoints.partitions());
        if (found.isEmpty()) {
            LOG.info("No logs found to be loaded in {}", dir);
        } else if (clean) {
            LOG.info("Skipping recovery of {} logs from {} since clean shutdown file was found", found.size(), dir);
        } else {
            LOG.info("Recovering {} logs from {} since no clean shutdown file was found", found.size(), dir);
        }
        checkpoints.await(found);
        new CleanShutdownFile(dir.path()).delete();
        beginRun(environment);
    }

    private void beginRun(LogEnvironment environment) throws IOException {
        String stamp = dir.takeStamp();
        // The broker hardly ever writes this file, but a copy of the directory that is put back replaces it.
        Path anchor = dir.path().resolve(BrokerMetadataCheckpoint.NAME);
        mount = environment.mounts().apply(anchor).orElse(null);
        if (mount == null) {
            return;
        }
        if (!clean && !lacksLogs && stamp.endsWith(" " + mount) && !hasLinkedLogs()) {
            killedRun = stamp.substring(0, stamp.indexOf(' '));
            LOG.info("The last broker in {} was killed, and the file system has stayed mounted since", dir);
        }
        run = environment.ids().get().toString();
        unsettled.addAll(found);
        maybeStamp();
    }

    /** Whether a log may be on another file system. */
    private boolean hasLinkedLogs() {
        return found.stream().anyMatch(tp -> Files.isSymbolicLink(dir.path().resolve(LogFileNames.directoryName(tp))));
    }

    private void list() throws IOException {
        try (Stream<Path> children = Files.list(dir.path())) {
            for (Path child : (Iterable<Path>) children.sorted()::iterator) {
                String name = child.getFileName().toString();
                if (LogFileNames.isMarked(name, LogFileNames.DELETE_DIR)) {
                    deleted.add(child);
                } else if (LogFileNames.isMarked(name, LogFileNames.STRAY_DIR)) {
                    LOG.info("Ignoring {} because it was set aside", child);
                    dir.strays().add(child);
                } else if (LogFileNames.isMarked(name, LogFileNames.FUTURE_DIR)) {
                    LOG.info("Ignoring {} because it is not a replica in use", child);
                } else if (name.equals("remote-log-index-cache")) {
                    LOG.info("Ignoring {}, a cache of Apache Kafka. It may be deleted", child);
                } else if (!name.startsWith(".") && Files.isDirectory(child)) {
                    Optional<TopicPartition> tp = LogFileNames.partition(name);
                    if (tp.isPresent()) {
                        found.add(tp.get());
                    } else {
                        LOG.warn("Skipping directory {} because its name is not of the form topic-partition", child);
                    }
                }
            }
        }
    }
}
