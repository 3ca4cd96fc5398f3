package io.barnabas.feature.group.coordinator;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.metrics.Histogram;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.CompressionType;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.coordinator.common.CoordinatorMemory;
import io.barnabas.coordinator.common.CoordinatorResult;
import io.barnabas.feature.group.rules.GroupCoordinatorShard;
import io.barnabas.feature.group.rules.common.GroupConfig;
import io.barnabas.feature.group.rules.common.GroupRecords;
import io.barnabas.feature.group.rules.common.GroupRequest;
import io.barnabas.feature.group.rules.modern.ModernPorts;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.partition.InMemoryLog;
import io.barnabas.partition.LeaderAndIsrState;
import io.barnabas.partition.Partition;
import io.barnabas.server.coordinator.runtime.CompactedRecords;
import io.barnabas.server.coordinator.runtime.CoordinatorShards;
import io.barnabas.server.coordinator.runtime.RecordSerde;
import io.barnabas.server.coordinator.runtime.ShardMeters;
import io.barnabas.server.coordinator.runtime.ShardSettings;
import io.barnabas.server.coordinator.runtime.ShardThreads;
import io.barnabas.server.replica.hosted.OwnedPartition;
import io.barnabas.storage.log.AppendContext;
import io.barnabas.storage.log.FetchIsolation;
import io.barnabas.storage.log.LogAppendInfo;
import io.barnabas.storage.producer.VerificationGuard;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One partition of {@code __consumer_offsets} with a follower that acknowledges when the test says so, and the shards of
 * group coordinators on it: the one that leads, and any others that only read.
 */
public final class OffsetsPartition implements OwnedPartition {
    static final int INDEX = 7;
    private static final TopicPartition TOPIC_PARTITION = new TopicPartition("__consumer_offsets", INDEX);
    private static final RecordSerde SERDE = new RecordSerde(GroupRecords::newKey, GroupRecords::newValue);
    private static final GroupConfig CONFIG = new GroupConfig(0, 6000, 1_800_000, 0, 100, 60_000, 100);

    private static final ShardMeters METERS = new ShardMeters(new Histogram(1), records -> {});

    public final InMemoryLog log = new InMemoryLog();
    public final ManualLoop loader = new ManualLoop();
    private final ManualLoop timers = new ManualLoop();
    final Set<String> absentTopics = new HashSet<>();
    long nowMs = 1_000_000;
    private final Partition partition = new Partition(TOPIC_PARTITION, 0, 30_000, () -> nowMs, dead -> true);
    private final List<Runnable> held = new ArrayList<>();
    private boolean holding;
    private int epoch;
    private CoordinatorShards<GroupCoordinatorShard> shards = newShards();

    private CoordinatorShards<GroupCoordinatorShard> newShards() {
        Time time = new Time() {
            @Override
            public long milliseconds() {
                return nowMs;
            }

            @Override
            public long nanoseconds() {
                return nowMs * 1_000_000;
            }
        };
        ShardSettings<GroupCoordinatorShard> settings = new ShardSettings<>(
                new GroupLoadReporter(0), Compression.of(CompressionType.NONE), (short) -1, 5_000, 300, METERS);
        return new CoordinatorShards<>(
                (of, leaderEpoch, timer) -> new GroupCoordinatorShard(
                        CONFIG,
                        of,
                        timer,
                        Uuid::randomUuid,
                        topic -> !absentTopics.contains(topic),
                        new ModernPorts(
                                () -> MetadataImage.EMPTY,
                                null,
                                null,
                                null,
                                null,
                                new CoordinatorMemory(Long.MAX_VALUE))),
                SERDE,
                settings,
                new ShardThreads(time, timers, loader));
    }

    /** This broker leads in a new epoch, and has not read the partition yet: {@link #loader} does. */
    public void becomeLeader() {
        epoch++;
        partition.makeLeader(new LeaderAndIsrState(1, 0, epoch, epoch, List.of(0, 1), List.of(0, 1)), log);
        shards.onLeader(this, epoch);
        shards.onHighWatermark(this);
    }

    /** Another broker leads, and what was not committed is lost if {@code truncate}. */
    public void resign(boolean truncate) {
        epoch++;
        partition.makeFollower(new LeaderAndIsrState(1, 1, epoch, epoch, List.of(0, 1), List.of(0, 1)), log);
        shards.onResigned(this);
        if (truncate) {
            log.truncateTo(log.highWatermark());
        }
    }

    /** Advances the high watermark to this offset and notifies the coordinator. */
    public void advanceWatermark(long offset) {
        log.updateHighWatermark(offset);
        onHighWatermark();
    }

    public void run(Function<GroupCoordinatorShard, CoordinatorResult> event, Consumer<Errors> refused) {
        shards.run(INDEX, event, refused);
    }

    /** Ten seconds pass, and every alarm rings in time. */
    public void ringTimers() {
        for (int i = 0; i < 100; i++) {
            nowMs += 100;
            timers.advance(100);
        }
    }

    GroupRequest from() {
        return new GroupRequest(nowMs, (short) 3, "client", "");
    }

    /** As WriteTxnMarkers does. */
    public void appendMarker(long producerId, boolean committed) {
        ControlRecordType type = committed ? ControlRecordType.COMMIT : ControlRecordType.ABORT;
        MemoryRecords marker = new RecordBatchBuilder(Compression.NONE)
                .producerState(producerId, (short) 0, RecordBatch.NO_SEQUENCE)
                .transactional(true)
                .control(true)
                .appendControlRecord(nowMs, type, new EndTransactionMarker(type, 0).serializeValue())
                .build();
        long end = append(marker, (short) -1).lastOffset() + 1;
        shards.onTransactionMarker(this, producerId, (short) 0, committed, end);
    }

    /** All batches, as they lie there. */
    MemoryRecords records() {
        return (MemoryRecords)
                log.read(0, Integer.MAX_VALUE, FetchIsolation.LOG_END, true).records();
    }

    /** Loads a new shard from the partition's current records. */
    GroupCoordinatorShard freshlyLoaded() {
        return loadedFrom(records());
    }

    /** Loads a new shard from the partition's compacted records. */
    GroupCoordinatorShard loadedAfterCompaction() {
        return loadedFrom(CompactedRecords.of(records()));
    }

    private GroupCoordinatorShard loadedFrom(MemoryRecords records) {
        OffsetsPartition reader = new OffsetsPartition(this, records);
        List<GroupCoordinatorShard> read = new ArrayList<>();
        reader.becomeLeader();
        reader.loader.run();
        reader.advanceWatermark(reader.log.logEndOffset());
        reader.run(
                shard -> {
                    read.add(shard);
                    return CoordinatorResult.nothing();
                },
                error -> {
                    throw new AssertionError(error);
                });
        return read.get(0);
    }

    public OffsetsPartition() {}

    private OffsetsPartition(OffsetsPartition other, MemoryRecords records) {
        absentTopics.addAll(other.absentTopics);
        nowMs = other.nowMs;
        if (records.sizeInBytes() > 0) {
            log.appendAsFollower(records);
        }
    }

    @Override
    public Partition partition() {
        return partition;
    }

    @Override
    public boolean execute(Runnable event) {
        event.run();
        return true;
    }

    @Override
    public void executeOnDiskThread(Runnable event) {
        executeAlways(() -> ThreadRules.runBlocking(event));
    }

    @Override
    public void executeAlways(Runnable event) {
        if (holding) {
            held.add(event);
        } else {
            event.run();
        }
    }

    /** Events that cannot be refused wait for their turn until {@link #release}. */
    public void hold() {
        holding = true;
    }

    public void release() {
        holding = false;
        held.forEach(Runnable::run);
        held.clear();
    }

    @Override
    public void onHighWatermark() {
        shards.onHighWatermark(this);
    }

    @Override
    public LogAppendInfo append(MemoryRecords records, short requiredAcks, VerificationGuard guard) {
        return partition.appendAsLeader(records, requiredAcks, AppendContext.COORDINATOR);
    }
}
