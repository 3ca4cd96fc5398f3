package io.barnabas.simulation.invariant;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.record.EmptiedBatch;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.TopicPartitionZNode;
import io.barnabas.coordinator.common.GroupPartitioner;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.simulation.client.Witness;
import io.barnabas.simulation.disk.StoredBatch;
import io.barnabas.simulation.world.EventQueue;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Compares the responses to clients with the actual state. Each method that can fail names its rule. */
public final class ClientWitness implements Witness {
    /** Whether every acknowledgement is added to the trace. */
    private static final boolean TRACE = Boolean.getBoolean("simulation.trace");

    private final Histories histories;
    private final ConsumerGroups groups;
    private final EventQueue queue;
    private final Map<String, Long> confirmedOffsets = new HashMap<>();
    private final Map<String, String> owners = new HashMap<>();
    private long acknowledged;
    private long read;
    private long commits;

    /** @param transactions the known state of the groups' logs */
    public ClientWitness(Histories histories, Transactions transactions, EventQueue queue) {
        this.histories = histories;
        this.groups = transactions.groups();
        this.queue = queue;
    }

    /** Records acknowledged with acks=all so far. */
    public long acknowledged() {
        return acknowledged;
    }

    /** Batches read so far, repetitions included. */
    public long read() {
        return read;
    }

    /** Offsets committed and confirmed so far. */
    public long commits() {
        return commits;
    }

    private void require(String invariant, TopicPartition partition, boolean holds, Supplier<String> message) {
        PartitionHistory history = histories.of(partition);
        if (!holds && history != null && !history.forgiven) {
            queue.fail(new InvariantViolation(invariant, partition + ": " + message.get()));
        }
    }

    @Override
    public void onAcknowledged(TopicPartition partition, long offset, long producerId, int sequence, int count) {
        acknowledged += count;
        if (TRACE) {
            queue.note(partition + ": sequence " + sequence + "+" + count + " of " + producerId + " is at " + offset);
        }
        PartitionHistory history = histories.of(partition);
        StoredBatch batch = history == null ? null : history.committedAt(offset);
        RecordBatch view = batch == null ? null : batch.view();
        boolean there = view != null && view.producerId() == producerId && view.baseSequence() == sequence;
        require(
                "AcknowledgedMeansCommitted",
                partition,
                there,
                () -> "producer " + producerId
                        + " was told that sequence " + sequence + " is at offset " + offset + ", where " + batch
                        + " is committed");
        if (history != null) {
            history.acknowledged.add(new PartitionHistory.Acknowledged(producerId, sequence));
        }
    }

    @Override
    public boolean onLostSequence(TopicPartition partition, int brokerId, String what) {
        PartitionHistory history = histories.of(partition);
        boolean deposed = history == null
                || history.state == null
                || history.state.leaderAndIsr().leader() != brokerId;
        require("ProducersAreRemembered", partition, deposed, () -> what);
        return history != null && history.forgiven;
    }

    @Override
    public boolean isOnlyRemote(TopicPartition partition, long producerId, int baseSequence) {
        PartitionHistory history = histories.of(partition);
        return history != null
                && history.committed.stream()
                        .takeWhile(batch -> batch.lastOffset() < history.highestLocalStart)
                        .map(StoredBatch::view)
                        .anyMatch(batch -> batch.producerId() == producerId && batch.baseSequence() == baseSequence);
    }

    @Override
    public void onFetched(TopicPartition partition, long fetchOffset, long highWatermark, MemoryRecords records) {
        PartitionHistory history = histories.of(partition);
        if (history == null) {
            return;
        }
        require(
                "ReadersSeeOnlyCommitted",
                partition,
                highWatermark <= history.committedEnd(),
                () -> "a consumer was told of the high watermark " + highWatermark + ", but only records below "
                        + history.committedEnd() + " are committed");
        long expected = -1;
        boolean followsErased = false;
        for (RecordBatch batch : records.batches()) {
            read++;
            require(
                    "ReadersGetNoEmptyPairs",
                    partition,
                    !followsErased || batch.count() != 0,
                    () -> "a consumer got a second empty batch in a row at offset " + batch.baseOffset());
            followsErased = EmptiedBatch.isErased(batch);
            StoredBatch known = history.committedAt(batch.baseOffset());
            long next = expected;
            require(
                    "ReadersSeeOnlyCommitted",
                    partition,
                    known != null
                            && (isSame(partition, known, batch) || history.isErasedForm(StoredBatch.of(batch), known)),
                    () -> "a consumer read a batch at offset " + batch.baseOffset() + " where " + known
                            + " is committed");
            require(
                    "ReadersMissNothing",
                    partition,
                    next < 0 || batch.baseOffset() == next || isGap(history, next, batch.baseOffset()),
                    () -> "offset " + batch.baseOffset() + " was read where " + next + " comes next");
            require(
                    "ReadersMissNothing",
                    partition,
                    next >= 0 || batch.baseOffset() <= fetchOffset || isGap(history, fetchOffset, batch.baseOffset()),
                    () -> "offset " + batch.baseOffset() + " was read where " + fetchOffset + " was asked for");
            expected = batch.nextOffset();
        }
    }

    private static boolean isSame(TopicPartition partition, StoredBatch known, RecordBatch batch) {
        return known.view().crc() == batch.crc()
                || CompactedKeepsTheNewest.isCompacted(partition)
                        && StoredBatch.of(batch).isSameOrCompacted(known);
    }

    /** Returns whether compaction or an erasure explains the gap between the two offsets. */
    private static boolean isGap(PartitionHistory history, long expected, long found) {
        return found > expected
                && (CompactedKeepsTheNewest.isCompacted(history.partition) || history.mayBeErased(expected, found));
    }

    private static String key(String group, TopicPartition partition) {
        return group + "/" + partition;
    }

    @Override
    public void onCommitted(String group, TopicPartition partition, long offset) {
        commits++;
        confirmedOffsets.merge(key(group, partition), offset, Math::max);
    }

    @Override
    public long confirmed(String group, TopicPartition partition) {
        return confirmedOffsets.getOrDefault(key(group, partition), -1L);
    }

    @Override
    public long brokerEpoch(int brokerId) {
        Node registration = histories.store().peek(BrokerIdZNode.path(brokerId));
        return registration == null ? -1 : registration.stat().czxid();
    }

    @Override
    public void onOffsetFetched(
            String group, int coordinator, long brokerEpoch, TopicPartition partition, long offset, long atLeast) {
        if (offset < atLeast
                && mustKnowOffsets(group, coordinator, brokerEpoch)
                && !histories.areInternalTopicsForgiven()) {
            queue.fail(new InvariantViolation(
                    "CommittedOffsetsSurvive",
                    "group " + group + " had committed offset " + atLeast + " of " + partition + ", and is told "
                            + offset));
        }
    }

    /**
     * Whether the broker leads the group's partition, or has registered again since the partition's state was written.
     * Only one that was replaced and cannot know it yet may answer with old offsets. Members read some records again then.
     */
    private boolean mustKnowOffsets(String group, int broker, long brokerEpoch) {
        List<PartitionHistory> offsets = histories.all().stream()
                .filter(history -> history.partition.topic().equals(InternalTopics.GROUP_METADATA))
                .toList();
        int partition = GroupPartitioner.partitionFor(group, offsets.size());
        return offsets.stream()
                .filter(history -> history.partition.partition() == partition)
                .filter(history -> history.state != null)
                .anyMatch(
                        history -> history.state.leaderAndIsr().leader() == broker || brokerEpoch > stateZxid(history));
    }

    private long stateZxid(PartitionHistory history) {
        return histories
                .store()
                .peek(TopicPartitionZNode.statePath(history.partition))
                .stat()
                .mzxid();
    }

    @Override
    public void onHolds(String group, String client, String member, Collection<PartitionId> partitions) {
        groups.onHolds(group, client, member, partitions);
    }

    @Override
    public void onAssigned(
            String group, int generation, String client, String member, Collection<TopicPartition> partitions) {
        queue.note(member + " owns " + partitions + " in generation " + generation + " of " + group);
        onHolds(group, client, member, partitions.stream().map(histories::id).toList());
        for (TopicPartition partition : partitions) {
            String owner =
                    owners.putIfAbsent(key(group, partition) + "/" + groups.life(group) + "/" + generation, member);
            if (owner != null && !owner.equals(member) && !histories.areInternalTopicsForgiven()) {
                queue.fail(new InvariantViolation(
                        "OneOwnerPerGeneration",
                        owner + " and " + member + " both own " + partition + " in generation " + generation + " of "
                                + group));
            }
        }
    }
}
