package io.barnabas.storage.manager;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.LogConfigKeys;
import io.barnabas.storage.log.LogContext;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.LogLoader;
import io.barnabas.storage.log.StrayDir;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** The logs that were set aside in stray directories. Such a log can be deleted when its new copy is complete, or be put back. */
public final class SetAsideLogs {
    private final LogDirs dirs;
    private final BiFunction<LogDir, TopicPartition, LogContext> contexts;
    private final LogConfigs configs;
    private final LogLoading loading;

    /** Work on a log that is open only for it. */
    @FunctionalInterface
    public interface Work {
        void run(UnifiedLog log) throws IOException;
    }

    SetAsideLogs(
            LogDirs dirs,
            BiFunction<LogDir, TopicPartition, LogContext> contexts,
            LogConfigs configs,
            LogLoading loading) {
        this.dirs = dirs;
        this.contexts = contexts;
        this.configs = configs;
        this.loading = loading;
    }

    /** The stray directories of the log directories that are online. It does not access the disk. */
    public List<StrayDir> all() {
        return dirs.online().stream()
                .flatMap(dir -> dir.strays().all().stream())
                .toList();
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
                && dirOf(stray).strays().tryChange(stray.path(), () -> PlatformFiles.deleteTree(stray.path()));
    }

    /** The most complete log that was set aside for this copy, and continues it. A copy that has diverged from it counts as complete. */
    public Optional<KeptLog> keptFor(UnifiedLog copy) throws IOException {
        // After a crash, an empty copy may lack its mark.
        if (!copy.repair().isIncomplete() && copy.logEndOffset() > 0) {
            return Optional.empty();
        }
        List<KeptLog> found = new ArrayList<>();
        for (StrayDir stray : all()) {
            if (stray.mayBeOf(copy.topicPartition())) {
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
        dir.checkName(LogFileNames.directoryName(tp));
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

    LogDir dirOf(StrayDir stray) {
        return dirs.at(requireNonNull(stray.path().getParent()).toString()).orElseThrow();
    }

    static void change(LogDir dir, Path stray, PlatformFiles.Change change) throws IOException {
        if (!dir.strays().tryChange(stray, change)) {
            throw new IOException("Records are being set aside in " + stray);
        }
    }

    /** Opens a stray directory as a log for the work. */
    void open(LogDir dir, Path directory, String topic, boolean encrypted, Work work) throws IOException {
        TopicPartition tp =
                LogFileNames.partition(directory.getFileName().toString()).orElseThrow();
        LogLoader loader = new LogLoader(
                contexts.apply(dir, tp),
                directory,
                configs.of(topic).withOverrides(Map.of(LogConfigKeys.ENCRYPTION, Boolean.toString(encrypted))),
                new LogLoader.Checkpoint(0, 0, 0, false));
        change(dir, directory, () -> {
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
        });
    }
}
