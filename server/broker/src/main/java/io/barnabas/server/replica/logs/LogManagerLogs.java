package io.barnabas.server.replica.logs;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.Tiering;
import io.barnabas.server.replica.logs.PartitionLogs.LastBatch;
import io.barnabas.storage.log.DiskState;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.LogRepair;
import io.barnabas.storage.log.PartitionLog;
import io.barnabas.storage.log.StrayDir;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.manager.KeptLog;
import io.barnabas.storage.manager.LogDirAtStart;
import io.barnabas.storage.manager.LogManager;
import io.barnabas.storage.manager.ReplacedLog;
import io.barnabas.storage.space.DiskSpace;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements {@link PartitionLogs} with the logs that {@link LogManager} keeps. The simulation extends it to watch them. */
public class LogManagerLogs implements PartitionLogs {
    private static final Logger LOG = LoggerFactory.getLogger(LogManagerLogs.class);

    private final LogManager logManager;
    private final TopicOverrides overrides;

    /** @param overrides what the log manager was started with */
    public LogManagerLogs(LogManager logManager, TopicOverrides overrides) {
        this.logManager = logManager;
        this.overrides = overrides;
    }

    @Override
    public List<LogDirAtStart> atStart() {
        return logManager.atStart();
    }

    @Override
    public void prepare(Set<TopicPartition> partitions) {
        Set<String> topics = partitions.stream()
                .filter(tp -> logManager.getLog(tp).isEmpty() || overrides.addIfAbsent(tp.topic()))
                .map(TopicPartition::topic)
                .collect(Collectors.toSet());
        if (!topics.isEmpty()) {
            overrides.learn(topics);
        }
    }

    @Override
    public PartitionLog getOrCreate(TopicPartition topicPartition, Uuid topicId, boolean isNew) {
        if (overrides.isUnknown(topicPartition.topic())
                && logManager.getLog(topicPartition).isEmpty()) {
            // With other settings, the log might store records readable, or delete them too early.
            throw new ApiException(Errors.KAFKA_STORAGE_ERROR, "The settings of its topic could not be read yet");
        }
        // A log that was open before its topic became tiered knows its true start.
        if (Tiering.isOn(overrides.apply(topicPartition.topic()))
                && logManager.getLog(topicPartition).isEmpty()
                && logManager.tier() == null) {
            // This error makes the controller treat the replica as offline.
            throw new ApiException(Errors.KAFKA_STORAGE_ERROR, TieredTopics.refusal(topicPartition.topic()));
        }
        Optional<Uuid> id = topicId.equals(Uuid.ZERO_UUID) ? Optional.empty() : Optional.of(topicId);
        return logManager.getOrCreateLog(topicPartition, id, isNew);
    }

    @Override
    public void setFreeSpaceListener(Runnable listener) {
        logManager.setFreeSpaceListener(listener);
        overrides.setRetryListener(listener);
    }

    @Override
    public void requestRoles() {
        logManager.requestRoles();
    }

    @Override
    public void delete(TopicPartition topicPartition) {
        logManager.asyncDelete(topicPartition);
    }

    @Override
    public void flushDeletions() {
        logManager.logDirs().forEach(LogDir::flushDeletions);
    }

    @Override
    public boolean isDeletionDelayed(TopicPartition topicPartition) {
        return logManager.logDirs().stream().anyMatch(dir -> dir.delaysDeletion(topicPartition));
    }

    @Override
    public DiskState diskState(TopicPartition topicPartition) {
        return logManager.watcher().state(topicPartition);
    }

    @Override
    public boolean isAnyDiskStalled() {
        return logManager.watcher().isAnyStalled();
    }

    @Override
    public void setAside(TopicPartition topicPartition, String reason) {
        logManager.getLog(topicPartition).ifPresent(log -> {
            // After a kill, an empty replacement that is not marked yet would pass for intact.
            log.logDir().withdrawStamp();
            Path stray = logManager.setAside(log);
            LOG.warn(
                    "Set the log of {} aside in {}. {} See \"Stray logs\" in docs/repair/disks.md",
                    topicPartition,
                    stray,
                    reason);
            // Without a topic id, nothing could prove that a later log is its copy.
            if (log.repair().isOutdated() && log.topicId().isPresent()) {
                try {
                    long end = log.logEndOffset();
                    new ReplacedLog(log.logStartOffset(), end, log.epochForOffset(end - 1))
                            .write(stray, log.topicId().get());
                } catch (IOException e) {
                    LOG.warn("{} has erased records, and stays until you delete it: {}", stray, e.toString());
                }
            }
        });
    }

    @Override
    public void withholdIfOutdated(TopicPartition topicPartition) {
        logManager.getLog(topicPartition).ifPresent(log -> {
            boolean outdated;
            try {
                outdated = logManager.loading().hook().isOutdated(log);
            } catch (IOException e) {
                log.repair().onMarkFailed();
                throw log.failed("Error while writing the erasure mark of " + topicPartition, e);
            }
            if (outdated && !log.repair().isOutdated()) {
                LOG.warn(
                        "{} is older than an erasure of its topic, and is not served. It is copied anew when another"
                                + " replica leads. If none can, use kafka-erase.sh --accept-restored. See \"Restored"
                                + " disks\" in docs/secure/erasure.md",
                        log.directory());
            }
            log.repair().setWithheld(outdated, logManager.loading().hook().mustErase(topicPartition));
        });
    }

    @Override
    public Optional<KeptLog> kept(TopicPartition topicPartition) {
        return logManager.getLog(topicPartition).flatMap(copy -> {
            try {
                return logManager.strays().keptFor(copy);
            } catch (IOException e) {
                throw new ApiException(Errors.KAFKA_STORAGE_ERROR, "Its old log cannot be read: " + e, e);
            }
        });
    }

    @Override
    public void putBack(KeptLog kept) {
        StrayDir stray = kept.stray();
        String reason = "It is an incomplete copy of " + stray.path() + ", which is put back to lead.";
        try {
            logManager.strays().putBack(kept, () -> setAside(kept.partition(), reason));
        } catch (IOException | RuntimeException e) {
            throw new ApiException(Errors.KAFKA_STORAGE_ERROR, stray.path() + " cannot be put back: " + e, e);
        }
    }

    @Override
    public void deleteReplaced(Predicate<TopicPartition> isInSync) {
        for (StrayDir stray : logManager.strays().all()) {
            // The topic id in the stray directory decides among several.
            List<UnifiedLog> copies = stray.mayBeShortened()
                    ? logManager.allLogs().stream()
                            .filter(log -> stray.mayBeOf(log.topicPartition()))
                            .toList()
                    : logManager.getLog(stray.partition()).stream().toList();
            try {
                for (UnifiedLog copy : copies) {
                    if (isInSync.test(copy.topicPartition())
                            && logManager.strays().deleteIfCopied(stray, copy)) {
                        LOG.info("Deleted {}, because the new copy of its log is in sync", stray.path());
                    }
                }
            } catch (IOException | ApiException e) {
                LOG.warn("{} stays until the next check: {}", stray.path(), e.toString());
            }
        }
    }

    @Override
    public void allowCleanShutdown(boolean allowed) {
        logManager.loading().allowCleanShutdown(allowed);
    }

    @Override
    public void deleteIfOutdated(TopicPartition topicPartition, Uuid topicId, int inSync) {
        logManager
                .getLog(topicPartition)
                .filter(log -> logManager.loading().hook().mayHaveErasedRecords(topicPartition.topic())
                        && log.topicId().orElse(topicId).equals(topicId)
                        // With fewer, this replica may be eligible for an election, which relies on its records.
                        && inSync >= log.config().minInSyncReplicas())
                .ifPresent(log -> {
                    LOG.info("Copying {} anew, because its old log may have missed an erasure", topicPartition);
                    delete(topicPartition);
                });
    }

    @Override
    public Optional<LogRepair> repair(TopicPartition topicPartition) {
        return logManager.getLog(topicPartition).map(UnifiedLog::repair);
    }

    @Override
    public void forget(String topic) {
        overrides.forget(topic);
        logManager.keys().forget(topic);
    }

    @Override
    public Map<TopicPartition, Uuid> topicIds() {
        Map<TopicPartition, Uuid> ids = new HashMap<>();
        logManager.allLogs().forEach(log -> log.topicId().ifPresent(id -> ids.put(log.topicPartition(), id)));
        return ids;
    }

    @Override
    public Uuid topicId(TopicPartition topicPartition) {
        return logManager.getLog(topicPartition).flatMap(UnifiedLog::topicId).orElse(Uuid.ZERO_UUID);
    }

    @Override
    public Optional<LastBatch> lastBatch(TopicPartition topicPartition) {
        return logManager.getLog(topicPartition).map(UnifiedLog::lastBatch).map(LastBatch::of);
    }

    @Override
    public List<Directory> describe() {
        Map<LogDir, Map<TopicPartition, LogDescription>> logs = new HashMap<>();
        for (UnifiedLog log : logManager.allLogs()) {
            logs.computeIfAbsent(log.logDir(), dir -> new HashMap<>())
                    .put(log.topicPartition(), new LogDescription(log.size(), log.logEndOffset(), false));
        }
        for (UnifiedLog log : logManager.futureLogs()) {
            logs.computeIfAbsent(log.logDir(), dir -> new HashMap<>())
                    .put(log.topicPartition(), new LogDescription(log.size(), log.logEndOffset(), true, lag(log)));
        }
        List<Directory> directories = new ArrayList<>();
        for (LogDir dir : logManager.logDirs()) {
            directories.add(describe(dir, logs.getOrDefault(dir, Map.of())));
        }
        return directories;
    }

    private long lag(UnifiedLog future) {
        return logManager
                .getLog(future.topicPartition())
                .map(present -> Math.max(0, present.logEndOffset() - future.logEndOffset()))
                .orElse(0L);
    }

    private static Directory describe(LogDir dir, Map<TopicPartition, LogDescription> logs) {
        String path = dir.path().toString();
        if (dir.isOffline()) {
            return new Directory(path, Errors.KAFKA_STORAGE_ERROR, -1, -1, Map.of());
        }
        // The values of the last check, because the volume may hang.
        DiskSpace.Room room = dir.space().lastRoom();
        if (!room.equals(DiskSpace.Room.UNKNOWN) || dir.watch().state().isStalled()) {
            return new Directory(path, Errors.NONE, room.totalBytes(), room.usableBytes(), logs);
        }
        try {
            FileStore volume = Files.getFileStore(dir.path());
            return new Directory(path, Errors.NONE, volume.getTotalSpace(), volume.getUsableSpace(), logs);
        } catch (IOException e) {
            ApiException failure = dir.failed("Error while asking for the room left", e);
            LOG.error("{}", failure.getMessage());
            return new Directory(path, failure.error(), -1, -1, Map.of());
        }
    }

    @Override
    public Errors checkDirectory(String directory) {
        LogDir dir = logManager.logDir(directory).orElse(null);
        if (dir == null) {
            return Errors.LOG_DIR_NOT_FOUND;
        }
        return dir.isOffline() || dir.watch().state().isStalled() ? Errors.KAFKA_STORAGE_ERROR : Errors.NONE;
    }

    @Override
    public void prefer(TopicPartition topicPartition, String directory) {
        logManager.logDir(directory).ifPresent(dir -> logManager.preferLogDir(topicPartition, dir));
    }

    @Override
    public LogMove beginMove(TopicPartition topicPartition, String directory, Consumer<PartitionLog> onMoved) {
        UnifiedLog present = logManager.getLog(topicPartition).orElseThrow(Errors.KAFKA_STORAGE_ERROR::exception);
        LogDir dir = logManager.logDir(directory).orElseThrow(Errors.LOG_DIR_NOT_FOUND::exception);
        return new UnifiedLogMove(logManager, present, logManager.createFutureLog(present, dir), onMoved);
    }

    @Override
    public void checkpointHighWatermarks() {
        logManager.checkpointHighWatermarks();
    }
}
