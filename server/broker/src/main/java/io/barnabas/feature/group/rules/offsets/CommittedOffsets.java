package io.barnabas.feature.group.rules.offsets;

import io.barnabas.common.TopicPartition;
import io.barnabas.coordinator.common.ShardMemory;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The offsets of all groups of one partition of {@code __consumer_offsets}, committed ones and those of open
 * transactions. The record's offset in the partition decides which commit is newer. This also applies to transactions:
 * their commits count from the offset of their records, not of the end marker. So compaction, which keeps the last
 * record of each key, changes nothing.
 */
public final class CommittedOffsets {
    private static final long GROUP_BYTES = 200;

    /** The heap that open transactions may hold while it is full, which is about 5,000 offsets. */
    private static final long RESERVED_PENDING_BYTES = 2 << 20;

    private final Map<String, Map<TopicPartition, OffsetAndMetadata>> byGroup = new HashMap<>();
    private final PendingOffsets pending;
    private final UncommittedChanges uncommitted = new UncommittedChanges();
    private final ShardMemory memory;

    public CommittedOffsets(ShardMemory memory) {
        this.memory = memory;
        this.pending = new PendingOffsets(memory::addOpen);
    }

    /** Applies an offset commit. Only for replay. */
    public void replayCommit(String groupId, TopicPartition partition, OffsetAndMetadata offset) {
        uncommitted.add(offset.recordOffset(), groupId, partition, put(groupId, partition, offset), false);
    }

    /** Stores an offset, and returns the one that it replaces. */
    private @Nullable OffsetAndMetadata put(String groupId, TopicPartition partition, OffsetAndMetadata offset) {
        Map<TopicPartition, OffsetAndMetadata> offsets = byGroup.computeIfAbsent(groupId, id -> new HashMap<>());
        long ofGroup = offsets.isEmpty() ? bytesOfGroup(groupId) : 0;
        OffsetAndMetadata before = offsets.put(partition, offset);
        memory.add(ofGroup + OffsetAndMetadata.bytesOf(offset) - OffsetAndMetadata.bytesOf(before));
        return before;
    }

    private static long bytesOfGroup(String groupId) {
        return GROUP_BYTES + 2L * groupId.length();
    }

    /** How much more heap a commit with this metadata takes than the offset that it replaces, if any. */
    public long growthOf(String groupId, TopicPartition partition, @Nullable String metadata) {
        return OffsetAndMetadata.bytes(metadata)
                - OffsetAndMetadata.bytesOf(of(groupId).get(partition));
    }

    /** Whether this many further offsets in transactions fit into their reserve. */
    public boolean fitPendingReserve(String groupId, int count) {
        return memory.fitsOpenReserve(count * PendingOffsets.bytesOfKey(groupId), RESERVED_PENDING_BYTES);
    }

    /** Applies a tombstone. It also removes the pending offsets that transactions wrote before it. Only for replay. */
    public void replayTombstone(long recordOffset, String groupId, TopicPartition partition) {
        Map<TopicPartition, OffsetAndMetadata> offsets = byGroup.get(groupId);
        OffsetAndMetadata before = offsets == null ? null : offsets.remove(partition);
        if (offsets != null && before != null) {
            uncommitted.add(recordOffset, groupId, partition, before, false);
            memory.add(-OffsetAndMetadata.bytesOf(before));
            if (offsets.isEmpty()) {
                memory.add(-bytesOfGroup(groupId));
                byGroup.remove(groupId);
            }
        }
        pending.removeAll(groupId, partition);
    }

    /** Applies an offset commit that takes effect when the producer's transaction is committed. Only for replay. */
    public void replayPendingCommit(
            long producerId, String groupId, TopicPartition partition, OffsetAndMetadata offset) {
        pending.put(producerId, groupId, partition, offset);
    }

    /** Removes the offset that the producer's transaction has pending for this partition. Only for replay. */
    public void replayPendingTombstone(long producerId, String groupId, TopicPartition partition) {
        pending.remove(producerId, groupId, partition);
    }

    /** Applies the end of a producer's transaction. Only for replay. */
    public void replayMarker(long producerId, long markerOffset, boolean committed) {
        pending.take(producerId, (groupId, partition, offset) -> {
            if (committed) {
                OffsetAndMetadata before = of(groupId).get(partition);
                uncommitted.add(markerOffset, groupId, partition, before, true);
                put(groupId, partition, before == null ? offset : OffsetAndMetadata.newer(before, offset));
            }
        });
    }

    /** Marks the records below this offset as committed. Records replayed before the first call count as committed too. */
    public void onHighWatermark(long highWatermark) {
        uncommitted.onHighWatermark(highWatermark);
    }

    /** Whether the result of {@link #committedOf} is valid now. If not, it is after the high watermark has moved. */
    public boolean areCommittedKnown() {
        return uncommitted.areComplete();
    }

    /** The group's offsets without the changes above the high watermark, which can still be lost. */
    public Map<TopicPartition, OffsetAndMetadata> committedOf(String groupId) {
        return uncommitted.undo(groupId, of(groupId));
    }

    /** The partitions with an offset in a transaction that is open or whose marker is above the high watermark. */
    public Set<TopicPartition> unstableOf(String groupId) {
        Set<TopicPartition> ended = uncommitted.byTransactions(groupId);
        if (ended.isEmpty()) {
            return pending.of(groupId);
        }
        Set<TopicPartition> unstable = new HashSet<>(ended);
        unstable.addAll(pending.of(groupId));
        return unstable;
    }

    /** Whether the group has committed or pending offsets. */
    public boolean has(String groupId) {
        return byGroup.containsKey(groupId) || pending.groupIds().contains(groupId);
    }

    /** The groups that have committed or pending offsets. */
    public Set<String> groupIds() {
        if (pending.groupIds().isEmpty()) {
            return Collections.unmodifiableSet(byGroup.keySet());
        }
        Set<String> all = new LinkedHashSet<>(byGroup.keySet());
        all.addAll(pending.groupIds());
        return all;
    }

    /** The group's offsets, empty if it has none; a live view. */
    public Map<TopicPartition, OffsetAndMetadata> of(String groupId) {
        return Collections.unmodifiableMap(byGroup.getOrDefault(groupId, Map.of()));
    }

    /** The number of committed offsets of all groups. */
    public int size() {
        int size = 0;
        for (Map<TopicPartition, OffsetAndMetadata> offsets : byGroup.values()) {
            size += offsets.size();
        }
        return size;
    }

    /** The partitions for which open transactions have an offset of the group; a live view. */
    public Set<TopicPartition> pendingOf(String groupId) {
        return pending.of(groupId);
    }

    /** Whether an open transaction may change this offset. */
    public boolean isPending(String groupId, TopicPartition partition) {
        return pending.has(groupId, partition);
    }

    /** The whole state, for comparisons in tests. */
    @Override
    public String toString() {
        return byGroup + ", pending " + pending;
    }
}
