package io.barnabas.storage.manager;

import io.barnabas.common.TopicPartition;
import io.barnabas.storage.encryption.TopicKeyFile;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.StrayDir;
import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The port for rewriting: the copies of a partition's records besides its open log, which an erasure or a change of encryption must reach
 * too. These are future logs, postponed logs, and the directories of deleted and stray logs.
 */
public final class LogCopies {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogManager");

    private final LogDirs dirs;
    private final FutureLogs futureLogs;
    private final PartitionLocks locks;
    private final LogLoading loading;
    private final SetAsideLogs strays;

    /**
     * Creates the port over the parts of the log manager.
     *
     * @param locks under which logs are created and deleted
     */
    LogCopies(LogDirs dirs, FutureLogs futureLogs, PartitionLocks locks, LogLoading loading, SetAsideLogs strays) {
        this.dirs = dirs;
        this.futureLogs = futureLogs;
        this.locks = locks;
        this.loading = loading;
        this.strays = strays;
    }

    /** Whether a log of the partition is being copied to another directory, or is postponed. */
    public boolean hasOtherLog(TopicPartition tp) {
        return futureLogs.has(tp) || loading.isPostponed(tp);
    }

    /** Whether a move that began before the topic was encrypted has written readable records. */
    public boolean hasPlainCopy(TopicPartition tp) {
        return futureLogs.all().stream()
                .filter(copy -> copy.topicPartition().equals(tp))
                .flatMap(copy -> copy.logSegments().stream())
                .anyMatch(segment -> segment.size() > 0 && !segment.isEncrypted());
    }

    /** Deletes what interrupted moves of these partitions have left behind. Otherwise it stays until their next move. */
    public void deleteOldCopies(Set<TopicPartition> partitions) throws IOException {
        deleteLeftovers(directory -> {
            String name = directory.getFileName().toString();
            return LogFileNames.isMarked(name, LogFileNames.FUTURE_DIR)
                    && LogFileNames.partition(name).filter(partitions::contains).isPresent();
        });
    }

    /**
     * Deals with the directories of a topic that are not replicas in use. Those of deleted replicas and interrupted moves are deleted now.
     * Those that were set aside as stray are kept for an operator, so they are opened for the work.
     */
    public void sweep(String topic, SetAsideLogs.Work onStray) throws IOException {
        Predicate<Path> ofTopic =
                directory -> LogFileNames.isOf(topic, directory.getFileName().toString());
        deleteLeftovers(ofTopic);
        for (LogDir dir : dirs.online()) {
            for (Path directory :
                    marked(dir, LogFileNames.STRAY_DIR).filter(ofTopic).toList()) {
                // A directory without a key gets none, because its topic may be gone or another one.
                boolean hasKey = Files.exists(directory.resolve(TopicKeyFile.NAME));
                strays.open(dir, directory, topic, hasKey, onStray);
            }
            PlatformFiles.flushDirectory(dir.path());
        }
    }

    /** Opens a stray directory as a log whose settings require no encryption. */
    public void openAsPlain(StrayDir stray, SetAsideLogs.Work work) throws IOException {
        strays.open(strays.dirOf(stray), stray.path(), stray.partition().topic(), false, work);
    }

    void deleteLeftovers(Predicate<Path> which) throws IOException {
        List<Path> found = new ArrayList<>();
        // A log that is being deleted gets its new name first.
        locks.awaitRunning();
        for (LogDir dir : dirs.online()) {
            Stream.concat(marked(dir, LogFileNames.DELETE_DIR), marked(dir, LogFileNames.FUTURE_DIR))
                    .forEach(found::add);
        }
        // A future log that is being created has its directory before it is known.
        locks.awaitRunning();
        futureLogs.all().forEach(log -> found.remove(log.directory()));
        for (Path directory : found) {
            if (which.test(directory)) {
                LOG.info("Deleting {} now", directory);
                PlatformFiles.deleteTree(directory);
            }
        }
    }

    private static Stream<Path> marked(LogDir dir, String mark) throws IOException {
        return LogFileNames.list(dir.path()).stream()
                .sorted()
                .filter(name -> LogFileNames.isMarked(name, mark))
                .map(dir.path()::resolve);
    }
}
