package io.barnabas.simulation.disk;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.replica.logs.LogManagerLogs;
import io.barnabas.server.replica.logs.LogMove;
import io.barnabas.server.replica.logs.TopicOverrides;
import io.barnabas.storage.log.LogConfigKeys;
import io.barnabas.storage.log.PartitionLog;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.manager.LogManager;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** The real logs of a process. Each one that the broker gets is watched. */
public final class SimLogs extends LogManagerLogs {
    /** The topics whose logs are compacted. */
    public static final Set<String> COMPACTED = Set.of("__consumer_offsets", "__transaction_state", "table");

    /** The only topic with retention. */
    public static final String RECENT = "recent";

    public static final int RETENTION_BYTES = 3_072;

    private final LogManager manager;
    private final SimDisk disk;
    private final SimDiskThreads threads;
    private final Function<WatchedLog, PartitionLog> wrapper;
    private final Map<TopicPartition, WatchedLog> open = new LinkedHashMap<>();
    private final Map<TopicPartition, PartitionLog> wrapped = new LinkedHashMap<>();

    /** @param wrapper returns the log that the broker uses: the log itself, or one with a deliberate defect */
    public SimLogs(
            LogManager manager, SimDisk disk, SimDiskThreads threads, Function<WatchedLog, PartitionLog> wrapper) {
        super(manager, overrides());
        this.manager = manager;
        this.threads = threads;
        this.disk = disk;
        this.wrapper = wrapper;
    }

    /** The settings of the topics. They do not come from the store, because the only thread cannot wait for it. */
    public static TopicOverrides overrides() {
        TopicOverrides overrides = new TopicOverrides(null, 0);
        for (String topic : COMPACTED) {
            overrides.onConfigChange(ConfigEntity.topic(topic), Map.of(LogConfigKeys.CLEANUP_POLICY, "compact"));
        }
        overrides.onConfigChange(
                ConfigEntity.topic(RECENT),
                Map.of(
                        LogConfigKeys.RETENTION_BYTES,
                        Integer.toString(RETENTION_BYTES),
                        LogConfigKeys.SEGMENT_BYTES,
                        "1024"));
        return overrides;
    }

    /** The logs that the broker has asked for, in a fixed order. */
    public Collection<WatchedLog> open() {
        return open.values();
    }

    /** The logs that are loaded, but that the broker has not asked for yet. */
    public List<UnifiedLog> withoutRole() {
        return manager.allLogs().stream()
                .filter(log -> !open.containsKey(log.topicPartition()))
                .toList();
    }

    /** The log of a partition, null when the broker has not asked for it. */
    public WatchedLog log(TopicPartition partition) {
        return open.get(partition);
    }

    @Override
    public void prepare(Set<TopicPartition> partitions) {
        // See overrides().
    }

    @Override
    public void forget(String topic) {
        // See overrides().
    }

    @Override
    public PartitionLog getOrCreate(TopicPartition topicPartition, Uuid topicId, boolean isNew) {
        UnifiedLog real = (UnifiedLog) super.getOrCreate(topicPartition, topicId, isNew);
        if (!open.containsKey(topicPartition)) {
            watch(real);
        }
        real.topicId().ifPresent(open.get(topicPartition).files()::topicId);
        return wrapped.get(topicPartition);
    }

    private PartitionLog watch(UnifiedLog real) {
        TopicPartition partition = real.topicPartition();
        WatchedLog log = new WatchedLog(real, disk.logOrNew(partition), disk, threads);
        open.put(partition, log);
        wrapped.put(partition, wrapper.apply(log));
        return wrapped.get(partition);
    }

    /** The copy is checked like a recovered log. It must end where the original does. */
    @Override
    public LogMove beginMove(TopicPartition topicPartition, String directory, Consumer<PartitionLog> onMoved) {
        WatchedLog original = open.get(topicPartition);
        return super.beginMove(topicPartition, directory, copy -> {
            original.files().beforeRecovery();
            onMoved.accept(watch((UnifiedLog) copy));
        });
    }

    @Override
    public void delete(TopicPartition topicPartition) {
        super.delete(topicPartition);
        onRemoved(topicPartition);
    }

    @Override
    public void setAside(TopicPartition topicPartition, String reason) {
        super.setAside(topicPartition, reason);
        onRemoved(topicPartition);
    }

    private void onRemoved(TopicPartition topicPartition) {
        open.remove(topicPartition);
        wrapped.remove(topicPartition);
        disk.onDeleted(topicPartition);
    }
}
