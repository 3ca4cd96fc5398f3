package io.barnabas.feature.group.rules.common;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ConsumerGroupCurrentMemberAssignmentKey;
import io.barnabas.common.message.ConsumerGroupCurrentMemberAssignmentValue;
import io.barnabas.common.message.ConsumerGroupMemberMetadataKey;
import io.barnabas.common.message.ConsumerGroupMemberMetadataValue;
import io.barnabas.common.message.ConsumerGroupMetadataKey;
import io.barnabas.common.message.ConsumerGroupMetadataValue;
import io.barnabas.common.message.ConsumerGroupRegularExpressionKey;
import io.barnabas.common.message.ConsumerGroupRegularExpressionValue;
import io.barnabas.common.message.ConsumerGroupTargetAssignmentMemberKey;
import io.barnabas.common.message.ConsumerGroupTargetAssignmentMemberValue;
import io.barnabas.common.message.ConsumerGroupTargetAssignmentMetadataKey;
import io.barnabas.common.message.ConsumerGroupTargetAssignmentMetadataValue;
import io.barnabas.common.message.GroupMetadataKey;
import io.barnabas.common.message.GroupMetadataValue;
import io.barnabas.common.message.OffsetCommitKey;
import io.barnabas.common.message.OffsetCommitValue;
import io.barnabas.common.message.ShareGroupCurrentMemberAssignmentKey;
import io.barnabas.common.message.ShareGroupCurrentMemberAssignmentValue;
import io.barnabas.common.message.ShareGroupMemberMetadataKey;
import io.barnabas.common.message.ShareGroupMemberMetadataValue;
import io.barnabas.common.message.ShareGroupMetadataKey;
import io.barnabas.common.message.ShareGroupMetadataValue;
import io.barnabas.common.message.ShareGroupStatePartitionMetadataKey;
import io.barnabas.common.message.ShareGroupStatePartitionMetadataValue;
import io.barnabas.common.message.ShareGroupTargetAssignmentMemberKey;
import io.barnabas.common.message.ShareGroupTargetAssignmentMemberValue;
import io.barnabas.common.message.ShareGroupTargetAssignmentMetadataKey;
import io.barnabas.common.message.ShareGroupTargetAssignmentMetadataValue;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.coordinator.common.CoordinatorRecord;
import org.jspecify.annotations.Nullable;

/** The records of {@code __consumer_offsets}, in the versions that Kafka 3.9 writes them, and those of Kafka 4's groups. */
public final class GroupRecords {
    /** Key version of a committed offset. */
    public static final short OFFSET_COMMIT_KEY_VERSION = 1;
    /** Key version of a committed offset as Kafka wrote it before 0.8.2; the same fields. */
    public static final short OLD_OFFSET_COMMIT_KEY_VERSION = 0;
    /** Key version of a group. */
    public static final short GROUP_METADATA_KEY_VERSION = 2;

    private static final short OFFSET_COMMIT_VALUE_VERSION = 3;
    /** The only version with a time of expiry of its own. */
    private static final short EXPIRING_OFFSET_COMMIT_VALUE_VERSION = 1;

    private static final short GROUP_METADATA_VALUE_VERSION = 3;

    private GroupRecords() {}

    /** Returns an empty message for a key of this version, or null if the version is unknown. */
    public static @Nullable ApiMessage newKey(short keyVersion) {
        return switch (keyVersion) {
            case OLD_OFFSET_COMMIT_KEY_VERSION, OFFSET_COMMIT_KEY_VERSION -> new OffsetCommitKey();
            case GROUP_METADATA_KEY_VERSION -> new GroupMetadataKey();
            case 3 -> new ConsumerGroupMetadataKey();
            case 5 -> new ConsumerGroupMemberMetadataKey();
            case 6 -> new ConsumerGroupTargetAssignmentMetadataKey();
            case 7 -> new ConsumerGroupTargetAssignmentMemberKey();
            case 8 -> new ConsumerGroupCurrentMemberAssignmentKey();
            case 10 -> new ShareGroupMemberMetadataKey();
            case 11 -> new ShareGroupMetadataKey();
            case 12 -> new ShareGroupTargetAssignmentMetadataKey();
            case 13 -> new ShareGroupTargetAssignmentMemberKey();
            case 14 -> new ShareGroupCurrentMemberAssignmentKey();
            case 15 -> new ShareGroupStatePartitionMetadataKey();
            case 16 -> new ConsumerGroupRegularExpressionKey();
            default -> null;
        };
    }

    /** Returns an empty message for the value to a key of this version, or null if the version is unknown. */
    public static @Nullable ApiMessage newValue(short keyVersion) {
        return switch (keyVersion) {
            case OLD_OFFSET_COMMIT_KEY_VERSION, OFFSET_COMMIT_KEY_VERSION -> new OffsetCommitValue();
            case GROUP_METADATA_KEY_VERSION -> new GroupMetadataValue();
            case 3 -> new ConsumerGroupMetadataValue();
            case 5 -> new ConsumerGroupMemberMetadataValue();
            case 6 -> new ConsumerGroupTargetAssignmentMetadataValue();
            case 7 -> new ConsumerGroupTargetAssignmentMemberValue();
            case 8 -> new ConsumerGroupCurrentMemberAssignmentValue();
            case 10 -> new ShareGroupMemberMetadataValue();
            case 11 -> new ShareGroupMetadataValue();
            case 12 -> new ShareGroupTargetAssignmentMetadataValue();
            case 13 -> new ShareGroupTargetAssignmentMemberValue();
            case 14 -> new ShareGroupCurrentMemberAssignmentValue();
            case 15 -> new ShareGroupStatePartitionMetadataValue();
            case 16 -> new ConsumerGroupRegularExpressionValue();
            default -> null;
        };
    }

    public static CoordinatorRecord offsetCommit(String groupId, TopicPartition partition, OffsetCommitValue value) {
        boolean expires = value.expireTimestamp() != -1L;
        return new CoordinatorRecord(
                offsetKey(groupId, partition),
                OFFSET_COMMIT_KEY_VERSION,
                value,
                expires ? EXPIRING_OFFSET_COMMIT_VALUE_VERSION : OFFSET_COMMIT_VALUE_VERSION);
    }

    public static CoordinatorRecord offsetTombstone(String groupId, TopicPartition partition) {
        return CoordinatorRecord.tombstone(offsetKey(groupId, partition), OFFSET_COMMIT_KEY_VERSION);
    }

    private static OffsetCommitKey offsetKey(String groupId, TopicPartition partition) {
        return new OffsetCommitKey()
                .setGroup(groupId)
                .setTopic(partition.topic())
                .setPartition(partition.partition());
    }

    public static CoordinatorRecord groupMetadata(String groupId, GroupMetadataValue value) {
        return new CoordinatorRecord(
                new GroupMetadataKey().setGroup(groupId),
                GROUP_METADATA_KEY_VERSION,
                value,
                GROUP_METADATA_VALUE_VERSION);
    }

    public static CoordinatorRecord groupTombstone(String groupId) {
        return CoordinatorRecord.tombstone(new GroupMetadataKey().setGroup(groupId), GROUP_METADATA_KEY_VERSION);
    }
}
