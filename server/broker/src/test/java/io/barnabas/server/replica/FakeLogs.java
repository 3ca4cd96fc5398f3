package io.barnabas.server.replica;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.partition.InMemoryLog;
import io.barnabas.server.replica.logs.LogMove;
import io.barnabas.server.replica.logs.PartitionLogs;
import io.barnabas.server.replica.logs.PartitionLogs.LastBatch;
import io.barnabas.storage.log.DiskState;
import io.barnabas.storage.log.LogRepair;
import io.barnabas.storage.log.PartitionLog;
import io.barnabas.storage.manager.KeptLog;
import io.barnabas.storage.manager.LogDirAtStart;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Logs in memory. */
public final class FakeLogs implements PartitionLogs {
    final Map<TopicPartition, InMemoryLog> logs = new HashMap<>();
    public final Set<TopicPartition> broken = new HashSet<>();
    public final List<TopicPartition> deleted = new ArrayList<>();
    final Set<String> prepared = new HashSet<>();
    final Map<TopicPartition, Uuid> topicIds = new HashMap<>();
    final List<TopicPartition> setAside = new ArrayList<>();
    final Map<TopicPartition, DiskState> diskStates = new ConcurrentHashMap<>();
    int checkpoints;
    public boolean rolesRequested;
    LastBatch lastBatch;

    /** The number of deleted logs at each flush. */
    public final List<Integer> flushedDeletions = new ArrayList<>();

    /** If set, the log of every partition. */
    public PartitionLog given;

    /** Runs when a log has been looked up, before the caller gets it. */
    public Runnable afterLookUp = () -> {};

    /** If set, every directory exists, and this is the move into it. */
    public LogMove move;

    @Override
    public List<LogDirAtStart> atStart() {
        return List.of();
    }

    @Override
    public void prepare(Set<TopicPartition> partitions) {
        partitions.forEach(partition -> prepared.add(partition.topic()));
    }

    @Override
    public PartitionLog getOrCreate(TopicPartition topicPartition, Uuid topicId, boolean isNew) {
        if (broken.contains(topicPartition)) {
            throw new ApiException(Errors.KAFKA_STORAGE_ERROR, "the disk of " + topicPartition + " is broken");
        }
        PartitionLog log = given != null ? given : logs.computeIfAbsent(topicPartition, tp -> new InMemoryLog());
        afterLookUp.run();
        return log;
    }

    @Override
    public void delete(TopicPartition topicPartition) {
        logs.remove(topicPartition);
        deleted.add(topicPartition);
    }

    @Override
    public void setAside(TopicPartition topicPartition, String reason) {
        logs.remove(topicPartition);
        topicIds.remove(topicPartition);
        setAside.add(topicPartition);
    }

    @Override
    public void requestRoles() {
        rolesRequested = true;
    }

    @Override
    public Uuid topicId(TopicPartition topicPartition) {
        return topicIds.getOrDefault(topicPartition, Uuid.ZERO_UUID);
    }

    @Override
    public Optional<LastBatch> lastBatch(TopicPartition topicPartition) {
        return Optional.ofNullable(lastBatch);
    }

    @Override
    public void flushDeletions() {
        flushedDeletions.add(deleted.size());
    }

    @Override
    public boolean isDeletionDelayed(TopicPartition topicPartition) {
        return false;
    }

    @Override
    public DiskState diskState(TopicPartition topicPartition) {
        return diskStates.getOrDefault(topicPartition, DiskState.RESPONSIVE);
    }

    @Override
    public boolean isAnyDiskStalled() {
        return diskStates.values().stream().anyMatch(DiskState::isStalled);
    }

    @Override
    public void forget(String topic) {
        prepared.remove(topic);
    }

    @Override
    public Map<TopicPartition, Uuid> topicIds() {
        return Map.copyOf(topicIds);
    }

    @Override
    public List<Directory> describe() {
        return List.of();
    }

    @Override
    public void checkpointHighWatermarks() {
        checkpoints++;
    }

    @Override
    public void setFreeSpaceListener(Runnable listener) {}

    @Override
    public void allowCleanShutdown(boolean allowed) {}

    @Override
    public void deleteIfOutdated(TopicPartition topicPartition, Uuid topicId, int inSync) {}

    @Override
    public void withholdIfOutdated(TopicPartition topicPartition) {}

    @Override
    public Optional<KeptLog> kept(TopicPartition topicPartition) {
        return Optional.empty();
    }

    @Override
    public void putBack(KeptLog kept) {}

    @Override
    public void deleteReplaced(Predicate<TopicPartition> isInSync) {}

    @Override
    public Optional<LogRepair> repair(TopicPartition topicPartition) {
        return Optional.empty();
    }

    @Override
    public Errors checkDirectory(String directory) {
        return move == null ? Errors.LOG_DIR_NOT_FOUND : Errors.NONE;
    }

    @Override
    public void prefer(TopicPartition topicPartition, String directory) {}

    @Override
    public LogMove beginMove(TopicPartition topicPartition, String directory, Consumer<PartitionLog> onMoved) {
        return move;
    }
}
