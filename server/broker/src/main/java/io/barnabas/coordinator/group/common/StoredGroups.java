package io.barnabas.coordinator.group.common;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.GroupMetadataKey;
import io.barnabas.common.message.OffsetCommitKey;
import io.barnabas.common.message.OffsetCommitValue;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.group.offsets.CommittedOffsets;
import io.barnabas.coordinator.group.offsets.OffsetAndMetadata;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * The persisted state of the groups in one partition of {@code __consumer_offsets}: the last record of each group, and the
 * offsets. Only replay changes it. A client that only commits offsets has no group record.
 */
public final class StoredGroups {
    private final Map<String, CoordinatorRecord> groups = new HashMap<>();

    private final CommittedOffsets offsets = new CommittedOffsets();
    /** Shares the names of topics, because every record has its own copy. */
    private final Map<String, String> topicNames = new HashMap<>();

    /** Applies a committed or uncommitted record outside transactions. */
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
            if (record.isTombstone()) {
                groups.remove(key.group());
            } else {
                groups.put(key.group(), record);
            }
        } else {
            throw new IllegalArgumentException("Not a record of a group: " + record.key());
        }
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

    private TopicPartition partition(OffsetCommitKey key) {
        String known = topicNames.putIfAbsent(key.topic(), key.topic());
        return new TopicPartition(known == null ? key.topic() : known, key.partition());
    }

    /** A topic was deleted. */
    public void forgetName(String topic) {
        topicNames.remove(topic);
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
