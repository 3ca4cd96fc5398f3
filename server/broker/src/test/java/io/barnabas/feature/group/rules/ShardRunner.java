package io.barnabas.feature.group.rules;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorMemory;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.common.CoordinatorResult;
import io.barnabas.feature.group.rules.assignor.Assignor;
import io.barnabas.feature.group.rules.common.GroupConfig;
import io.barnabas.feature.group.rules.common.GroupDecision;
import io.barnabas.feature.group.rules.common.GroupRecords;
import io.barnabas.feature.group.rules.modern.ModernPorts;
import io.barnabas.feature.share.rules.state.ShareStateStore;
import io.barnabas.metadata.MetadataDelta;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.server.coordinator.runtime.RecordSerde;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** A runtime in memory: a log whose appends can fail and whose commits can be held, timers, and a clock. */
public final class ShardRunner {
    private static final RecordSerde SERDE = new RecordSerde(GroupRecords::newKey, GroupRecords::newValue);

    public final List<CoordinatorRecord> log = new ArrayList<>();
    final Set<String> absentTopics = new HashSet<>();
    public ManualTimer timer = new ManualTimer();
    /** The topics that Kafka 4's groups see. */
    public MetadataImage image = MetadataImage.EMPTY;

    public ModernPorts.Limits limits =
            new ModernPorts.Limits(5, 5, List.of(Assignor.UNIFORM, Assignor.RANGE), true, true, 600_000);
    /** Work that waits while {@link #holdBackground} is set. */
    private final Deque<Supplier<Consumer<GroupDecision>>> background = new ArrayDeque<>();

    public CoordinatorMemory memory = new CoordinatorMemory(Long.MAX_VALUE);
    public ShareStateStore shareStates;
    public boolean holdBackground;
    public GroupCoordinatorShard shard;
    public boolean holdCommits;
    public Errors nextAppendError;
    GroupConfig config;

    private final Deque<CoordinatorResult> pending = new ArrayDeque<>();
    private long nextMemberId = 1;
    private long committedEnd;

    public ShardRunner(GroupConfig config) {
        this.config = config;
        load();
    }

    private void load() {
        ManualTimer fresh = new ManualTimer();
        fresh.nowMs = timer.nowMs;
        timer = fresh;
        shard = new GroupCoordinatorShard(
                config,
                new TopicPartition("__consumer_offsets", 0),
                timer,
                () -> new Uuid(0, nextMemberId++),
                topic -> !absentTopics.contains(topic),
                new ModernPorts(
                        () -> image,
                        (type, groupId) -> new ModernPorts.Timing(45_000, 5_000, 1_000),
                        limits,
                        new Background(),
                        shareStates,
                        memory));
        background.clear();
        for (int i = 0; i < log.size(); i++) {
            shard.replay(i, timer.nowMs, copy(log.get(i)));
        }
        shard.onReplayed();
        shard.onLoaded(timer.nowMs);
        committedEnd = log.size();
        shard.onHighWatermark(committedEnd);
    }

    /** The broker stops leading and leads again: everything in memory is lost. */
    void reload(Errors error) {
        unload(error);
        load();
    }

    public void unload(Errors error) {
        settlePending(error);
        shard.onUnloaded(error);
    }

    /** Simulates a crash of the broker. Waiting requests get no response. */
    public void crash() {
        pending.clear();
        load();
    }

    public void run(Function<GroupCoordinatorShard, CoordinatorResult> event) {
        settle(event.apply(shard));
    }

    private void settle(CoordinatorResult result) {
        if (result.records().isEmpty()) {
            if (result.afterPending() && !pending.isEmpty()) {
                pending.add(result);
            } else {
                result.onCommitted().run();
            }
            return;
        }
        if (nextAppendError != null) {
            Errors error = nextAppendError;
            nextAppendError = null;
            result.onFailed().accept(error);
            return;
        }
        if (!holdCommits) {
            committedEnd = (long) log.size() + result.records().size();
        }
        shard.onHighWatermark(committedEnd);
        for (CoordinatorRecord record : result.records()) {
            log.add(copy(record));
            shard.replay(log.size() - 1L, timer.nowMs, record);
        }
        if (holdCommits) {
            pending.add(result);
        } else {
            result.onCommitted().run();
        }
    }

    /** With NONE, commits the pending records. With an error, fails their requests. */
    public void settlePending(Errors outcome) {
        if (outcome == Errors.NONE) {
            committedEnd = log.size();
            shard.onHighWatermark(committedEnd);
        }
        while (!pending.isEmpty()) {
            CoordinatorResult result = pending.remove();
            if (outcome == Errors.NONE) {
                result.onCommitted().run();
            } else {
                result.onFailed().accept(outcome);
            }
        }
    }

    /** Advances the time and fires the timers that are due. */
    public void waitMs(long ms) {
        long until = timer.nowMs + ms;
        runBackground();
        for (var due = timer.takeDue(until); due.isPresent(); due = timer.takeDue(until)) {
            settle(due.get().event().apply(timer.nowMs));
            runBackground();
        }
        timer.nowMs = until;
    }

    private final class Background implements ModernPorts.Background {
        private final ManualTimer term = timer;

        @Override
        public void execute(Supplier<Consumer<GroupDecision>> work) {
            background.add(work);
        }

        @Override
        public void resume(Consumer<GroupDecision> event, Runnable unloaded) {
            if (term == timer) {
                background.add(() -> event);
            } else {
                unloaded.run();
            }
        }
    }

    private void runBackground() {
        while (!holdBackground && !background.isEmpty()) {
            decide(background.remove().get());
        }
    }

    public void decide(Consumer<GroupDecision> event) {
        GroupDecision decision = new GroupDecision(nowMs());
        event.accept(decision);
        settle(decision.result());
    }

    public long nowMs() {
        return timer.nowMs;
    }

    /** Creates a topic or adds partitions. Returns its id. */
    public Uuid setTopic(String name, int partitions) {
        Uuid topicId = new Uuid(1, name.hashCode());
        MetadataDelta delta = new MetadataDelta(image);
        delta.setTopicId(name, topicId);
        for (int i = 0; i < partitions; i++) {
            delta.setAssignment(name, i, new ReplicaAssignment(List.of(0), List.of(), List.of()));
        }
        image = delta.apply();
        return topicId;
    }

    /** Keeps only the last record of each key, as the log cleaner does. */
    public void compact() {
        Map<ByteBuffer, CoordinatorRecord> last = new LinkedHashMap<>();
        for (CoordinatorRecord record : log) {
            last.remove(SERDE.writeKey(record));
            last.put(SERDE.writeKey(record), record);
        }
        log.clear();
        log.addAll(last.values());
    }

    /** Serializes and parses the record, as a write and a read of the log would. */
    private static CoordinatorRecord copy(CoordinatorRecord record) {
        return SERDE.read(SERDE.writeKey(record), SERDE.writeValue(record));
    }
}
