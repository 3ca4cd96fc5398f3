package io.barnabas.feature.group.rules.common;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.GroupMetadataKey;
import io.barnabas.common.message.GroupMetadataValue;
import io.barnabas.common.message.OffsetCommitKey;
import io.barnabas.common.message.OffsetCommitValue;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.common.ShardMemory;
import io.barnabas.feature.group.rules.offsets.CommittedOffsets;
import io.barnabas.feature.group.rules.offsets.OffsetAndMetadata;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The persisted state of the groups in one partition of {@code __consumer_offsets}: the last record of each group, and the
 * offsets. Only replay changes it. A client that only commits offsets has no group record.
 */
public final class StoredGroups {
    /** The heap of a group's record, and of each member in it, without their texts and bytes. */
    private static final long PART_BYTES = 300;

    private final Map<String, CoordinatorRecord> groups = new HashMap<>();

    private final CommittedOffsets offsets;
    private final ShardMemory memory;

    public StoredGroups(ShardMemory memory) {
        this.memory = memory;
        this.offsets = new CommittedOffsets(memory);
    }

    /** The account of this state, and of all groups that are built on it. */
    public ShardMemory memory() {
        return memory;
    }

    /**
     * Applies a committed or uncommitted record outside transactions.
     *
     * @throws IllegalArgumentException if it is neither an offset nor a classic group
     */
    public void replay(long offset, CoordinatorRecord record) {
        if (record.key() instanceof OffsetCommitKey key) {
            TopicPartition partition = partition(key);
            if (record.isTombstone()) {
                offsets.replayTombstone(offset, key.group(), partition);
            } else {
                offsets.replayCommit(key.group(), partition, OffsetAndMetadata.of(offset, (OffsetCommitValue)
                        requireNonNull(record.value())));
            }
        } else if (record.key() instanceof GroupMetadataKey key) {
            CoordinatorRecord before =
                    record.isTombstone() ? groups.remove(key.group()) : groups.put(key.group(), record);
            memory.add(bytesOf(key.group(), record) - bytesOf(key.group(), before));
        } else {
            throw new IllegalArgumentException("Not a record of a group: " + record.key());
        }
    }

    private static long bytesOf(String groupId, @Nullable CoordinatorRecord record) {
        if (record == null || !(record.value() instanceof GroupMetadataValue value)) {
            return 0;
        }
        long bytes = PART_BYTES
                + bytesOf(groupId)
                + bytesOf(value.protocolType())
                + bytesOf(value.protocol())
                + bytesOf(value.leader());
        for (GroupMetadataValue.MemberMetadata member : value.members()) {
            bytes += PART_BYTES
                    + bytesOf(member.memberId())
                    + bytesOf(member.groupInstanceId())
                    + bytesOf(member.clientId());
            bytes += bytesOf(member.subscription()) + bytesOf(member.assignment());
        }
        return bytes;
    }

    private static long bytesOf(@Nullable String text) {
        return text == null ? 0 : 2L * text.length();
    }

    private static long bytesOf(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    /** The size of the assignments in the group's last record. */
    public long assignmentBytes(String groupId) {
        CoordinatorRecord record = groups.get(groupId);
        return record != null && record.value() instanceof GroupMetadataValue value
                ? value.members().stream()
                        .mapToLong(member -> bytesOf(member.assignment()))
                        .sum()
                : 0;
    }

    /** Applies the record of an offset in an open transaction. */
    public void replayTransactional(long producerId, long offset, CoordinatorRecord record) {
        OffsetCommitKey key = (OffsetCommitKey) record.key();
        TopicPartition partition = partition(key);
        if (record.isTombstone()) {
            offsets.replayPendingTombstone(producerId, key.group(), partition);
        } else {
            offsets.replayPendingCommit(
                    producerId, key.group(), partition, OffsetAndMetadata.of(offset, (OffsetCommitValue)
                            requireNonNull(record.value())));
        }
    }

    /** Shares the topic's name, because every record has its own copy. The JVM drops the name with its last use. */
    private static TopicPartition partition(OffsetCommitKey key) {
        return new TopicPartition(key.topic().intern(), key.partition());
    }

    /** Returns the last record of each group by group id. */
    public Map<String, CoordinatorRecord> groups() {
        return Collections.unmodifiableMap(groups);
    }

    /** Returns the committed and pending offsets of all groups. */
    public CommittedOffsets offsets() {
        return offsets;
    }
}
