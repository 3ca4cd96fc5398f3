package io.barnabas.storage.log;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.storage.encryption.TopicKey;
import io.barnabas.storage.encryption.TopicKeyFile;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives encryption and erasure what lies outside the open logs: keys, logs that wait to be loaded, and directories that are out of use. */
public final class LogUpkeep {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.log.LogManager");

    private final LogDirs dirs;
    private final FutureLogs futureLogs;
    private final Object creationLock;
    private final BiFunction<LogDir, TopicPartition, LogContext> contexts;
    private final LogConfigs configs;
    private final Runnable askForRoles;
    private volatile LoadHook hook = LoadHook.NONE;
    /** Null until the logs are found. */
    private volatile LogLoading loading;

    /** Works on a log. */
    @FunctionalInterface
    public interface Work {
        void run(UnifiedLog log) throws IOException;
    }

    /** @param creationLock the monitor under which logs are created and deleted */
    LogUpkeep(
            LogDirs dirs,
            FutureLogs futureLogs,
            Object creationLock,
            BiFunction<LogDir, TopicPartition, LogContext> contexts,
            LogConfigs configs,
            Runnable askForRoles) {
        this.dirs = dirs;
        this.futureLogs = futureLogs;
        this.creationLock = creationLock;
        this.contexts = contexts;
        this.configs = configs;
        this.askForRoles = askForRoles;
    }

    public KeyFiles keys() {
        return dirs.keys();
    }

    /** Call before the logs are loaded. */
    public void beforeServing(LoadHook work) {
        hook = work;
    }

    public LoadHook hook() {
        return hook;
    }

    void follow(LogLoading started) {
        loading = started;
    }

    /** The settings of a topic, also if it has no open log. */
    public LogConfig config(String topic) {
        return configs.of(topic);
    }

    /** The cluster's default for {@link LogConfig#encrypted}. */
    public boolean encryptsByDefault() {
        return configs.defaults().encrypted();
    }

    /** Why logs are offline that may yet be loaded. */
    public SortedMap<TopicPartition, String> postponed() {
        return loading == null ? new TreeMap<>() : loading.postponed();
    }

    /** The name in the key file of such a log; empty if it has none. */
    public String masterKeyOfPostponed(TopicPartition tp) {
        return loading == null ? "" : loading.masterKeyOfPostponed(tp);
    }

    /**
     * Tries again to load them, on this thread.
     *
     * @param hasMasterKey whether it works now. Then the logs that were not created for lack of it get another chance too
     */
    public void retry(boolean hasMasterKey) {
        boolean loaded = loading != null && loading.retryPostponed();
        if ((hasMasterKey && keys().forgetRefused()) || loaded) {
            askForRoles.run();
        }
    }

    /** Asks the controller for the roles while some of these logs lack records. Call it once a second. */
    void reportGaps(Collection<UnifiedLog> logs) {
        for (LogDir dir : dirs.online()) {
            if (dir.isGapReportDue(() -> logs.stream().map(UnifiedLog::repair).anyMatch(LogRepair::awaitsRole))) {
                askForRoles.run();
            }
        }
    }

    /** Has the controller send all roles again. It does not block. */
    public void askForRoles() {
        askForRoles.run();
    }

    /** While this is false, no log directory gets the marker of a clean shutdown. */
    public void allowCleanShutdown(boolean allowed) {
        if (loading != null) {
            loading.allowCleanShutdown(allowed);
        }
    }

    /** Whether a log of the partition is being loaded or copied to another directory, or waits for its load. */
    public boolean hasOtherLog(TopicPartition tp) {
        return futureLogs.has(tp) || loading == null || loading.isLoading(tp) || loading.isPostponed(tp);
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

    /** Lets Apache Kafka use the log directories again if no log needs a key any more. */
    public void unmarkIfUnused() throws IOException {
        if (keys().isMarked() && loading != null && loading.isComplete()) {
            // Nobody else would delete the copies that a move has left behind.
            deleteLeftovers(directory -> Files.exists(directory.resolve(TopicKeyFile.NAME)));
            keys().unmarkIfUnused();
        }
    }

    /**
     * Deals with the directories of a topic that are not replicas in use. Those of deleted replicas and interrupted moves are deleted now.
     * Those that were set aside as stray are kept for an operator, so they are opened for the work.
     */
    public void sweep(String topic, Work onStray) throws IOException {
        Predicate<Path> ofTopic =
                directory -> LogFileNames.isOf(topic, directory.getFileName().toString());
        deleteLeftovers(ofTopic);
        for (LogDir dir : dirs.online()) {
            for (Path directory :
                    marked(dir, LogFileNames.STRAY_DIR).filter(ofTopic).toList()) {
                // A directory without a key gets none, because its topic may be gone or another one.
                boolean hasKey = Files.exists(directory.resolve(TopicKeyFile.NAME));
                change(dir, directory, () -> open(dir, directory, topic, hasKey, onStray));
            }
            PlatformFiles.flushDirectory(dir.path());
        }
    }

    /** The stray directories of the log directories that are online. It does not access the disk. */
    public List<StrayDir> strays() {
        return dirs.online().stream()
                .flatMap(dir -> dir.strays().all().stream())
                .toList();
    }

    /** Gives a stray directory the key that a rotation asks for. */
    public void renewKey(StrayDir stray) throws IOException {
        LogDir dir = dirOf(stray);
        change(dir, stray.path(), () -> {
            TopicKey key = keys().open(contexts.apply(dir, stray.partition()), stray.path());
            if (key != null) {
                keys().store(
                                dir,
                                stray.path(),
                                keys().ring().renew(stray.partition().topic(), key));
            }
        });
    }

    /** Call when a topic was deleted. Its stray directories stay, so a rotation may still need their keys from memory. */
    public void forgetKeys(String topic) {
        boolean hasStrays = strays().stream()
                .anyMatch(stray ->
                        LogFileNames.isOf(topic, stray.path().getFileName().toString()));
        keys().ring().forget(topic, hasStrays);
    }

    /** Opens a stray directory as a log whose settings ask for no encryption. */
    public void openAsPlain(StrayDir stray, Work work) throws IOException {
        LogDir dir = dirOf(stray);
        change(
                dir,
                stray.path(),
                () -> open(dir, stray.path(), stray.partition().topic(), false, work));
    }

    /** Deletes a stray directory if it is a {@link ReplacedLog} whose last record the copy has committed. Returns whether it did. */
    public boolean deleteIfCopied(StrayDir stray, UnifiedLog copy) throws IOException {
        ReplacedLog old = ReplacedLog.read(stray.path(), copy.topicId().orElse(Uuid.ZERO_UUID))
                .orElse(null);
        if (old == null
                || copy.highWatermark() < old.endOffset()
                || copy.repair().awaitsRole()) {
            return false;
        }
        if (copy.logStartOffset() < old.endOffset() && copy.epochForOffset(old.endOffset() - 1) != old.lastEpoch()) {
            // The leader has other records there.
            return false;
        }
        copy.flush();
        return copy.recoveryPoint() >= old.endOffset()
                && dirOf(stray).strays().tryChange(stray.path(), () -> LocalLog.deleteTree(stray.path()));
    }

    /** The most complete log that was set aside for this copy, and continues it. A copy that has diverged from it counts as complete. */
    public Optional<KeptLog> keptFor(UnifiedLog copy) throws IOException {
        // After a crash, an empty copy may lack its mark.
        if (!copy.repair().isIncomplete() && copy.logEndOffset() > 0) {
            return Optional.empty();
        }
        TopicPartition tp = copy.topicPartition();
        List<KeptLog> found = new ArrayList<>();
        for (StrayDir stray : strays()) {
            if (stray.partition().partition() == tp.partition()
                    && LogFileNames.isOf(tp.topic(), stray.path().getFileName().toString())) {
                KeptLog.read(stray, copy).ifPresent(found::add);
            }
        }
        Optional<KeptLog> best = found.stream()
                .max(Comparator.comparingInt((KeptLog kept) -> kept.end().epoch())
                        .thenComparingLong(kept -> kept.end().endOffset()));
        if (best.isPresent() && best.get().divergesFrom(copy)) {
            copy.repair().markComplete();
            return Optional.empty();
        }
        return best;
    }

    /**
     * Makes a kept log its partition's log again. It reads only the last segment, because the log was flushed when it was set aside.
     *
     * @param removeCopy takes the present log out of service. It runs only if the kept one could be loaded
     */
    public void putBack(KeptLog kept, Runnable removeCopy) throws IOException {
        StrayDir stray = kept.stray();
        TopicPartition tp = kept.partition();
        LogDir dir = dirOf(stray);
        long start = kept.note().startOffset();
        LogLoader loader = new LogLoader(
                contexts.apply(dir, tp),
                stray.path(),
                configs.of(tp.topic()),
                new LogLoader.Checkpoint(kept.note().endOffset(), start, start, false));
        change(dir, stray.path(), () -> {
            try {
                UnifiedLog log = loader.load();
                removeCopy.run();
                dirs.checkpoints(dir).forget(tp);
                log.lifecycle().renameDirOfOpenLog(LogFileNames.directoryName(tp));
                loading.add(log);
            } catch (IOException | RuntimeException e) {
                loader.abandon();
                throw e;
            }
        });
        dir.strays().forgetRemoved();
        PlatformFiles.flushDirectory(dir.path());
    }

    private LogDir dirOf(StrayDir stray) {
        return dirs.at(stray.path().getParent().toString()).orElseThrow();
    }

    private static void change(LogDir dir, Path stray, PlatformFiles.Change change) throws IOException {
        if (!dir.strays().tryChange(stray, change)) {
            throw new IOException("Records are being set aside in " + stray);
        }
    }

    private void open(LogDir dir, Path directory, String topic, boolean encrypted, Work work) throws IOException {
        TopicPartition tp =
                LogFileNames.partition(directory.getFileName().toString()).orElseThrow();
        LogLoader loader = new LogLoader(
                contexts.apply(dir, tp),
                directory,
                configs.of(topic).withOverrides(Map.of(LogConfigKeys.ENCRYPTION, Boolean.toString(encrypted))),
                new LogLoader.Checkpoint(0, 0, 0, false));
        try {
            UnifiedLog log = loader.loadIfUndamaged();
            try {
                work.run(log);
            } finally {
                log.close();
            }
        } finally {
            loader.abandon();
        }
    }

    private void deleteLeftovers(Predicate<Path> which) throws IOException {
        List<Path> found = new ArrayList<>();
        synchronized (creationLock) {
            for (LogDir dir : dirs.online()) {
                Stream.concat(marked(dir, LogFileNames.DELETE_DIR), marked(dir, LogFileNames.FUTURE_DIR))
                        .forEach(found::add);
            }
            futureLogs.all().forEach(log -> found.remove(log.directory()));
        }
        for (Path directory : found) {
            if (which.test(directory)) {
                LOG.info("Deleting {} now", directory);
                LocalLog.deleteTree(directory);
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
