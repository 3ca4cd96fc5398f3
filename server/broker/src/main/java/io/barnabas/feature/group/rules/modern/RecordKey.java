package io.barnabas.feature.group.rules.modern;

import io.barnabas.common.message.ConsumerGroupCurrentMemberAssignmentKey;
import io.barnabas.common.message.ConsumerGroupMemberMetadataKey;
import io.barnabas.common.message.ConsumerGroupMetadataKey;
import io.barnabas.common.message.ConsumerGroupRegularExpressionKey;
import io.barnabas.common.message.ConsumerGroupTargetAssignmentMemberKey;
import io.barnabas.common.message.ConsumerGroupTargetAssignmentMetadataKey;
import io.barnabas.common.message.ShareGroupCurrentMemberAssignmentKey;
import io.barnabas.common.message.ShareGroupMemberMetadataKey;
import io.barnabas.common.message.ShareGroupMetadataKey;
import io.barnabas.common.message.ShareGroupStatePartitionMetadataKey;
import io.barnabas.common.message.ShareGroupTargetAssignmentMemberKey;
import io.barnabas.common.message.ShareGroupTargetAssignmentMetadataKey;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.coordinator.common.CoordinatorRecord;
import org.jspecify.annotations.Nullable;

/**
 * The key of a record of a {@link ModernGroup}.
 *
 * @param name the member id or the regular expression; empty if the record is about the whole group
 */
record RecordKey(GroupType type, Part part, String groupId, String name) {
    /** The part of a group that a record describes. */
    enum Part {
        GROUP,
        TARGET_EPOCH,
        SUBSCRIPTION,
        TARGET,
        PROGRESS,
        /** The topics of a regular expression; only in consumer groups. */
        REGEX,
        /** The partitions that have state; only in share groups. */
        STATE_TOPICS
    }

    static RecordKey of(ModernGroup group, Part part, String name) {
        return new RecordKey(group.groupType(), part, group.id(), name);
    }

    /** Converts a key message. Returns null for the keys of offsets and classic groups. */
    static @Nullable RecordKey of(ApiMessage message) {
        if (message instanceof ConsumerGroupCurrentMemberAssignmentKey key) {
            return new RecordKey(GroupType.CONSUMER, Part.PROGRESS, key.groupId(), key.memberId());
        } else if (message instanceof ConsumerGroupTargetAssignmentMemberKey key) {
            return new RecordKey(GroupType.CONSUMER, Part.TARGET, key.groupId(), key.memberId());
        } else if (message instanceof ConsumerGroupMemberMetadataKey key) {
            return new RecordKey(GroupType.CONSUMER, Part.SUBSCRIPTION, key.groupId(), key.memberId());
        } else if (message instanceof ConsumerGroupMetadataKey key) {
            return new RecordKey(GroupType.CONSUMER, Part.GROUP, key.groupId(), "");
        } else if (message instanceof ConsumerGroupTargetAssignmentMetadataKey key) {
            return new RecordKey(GroupType.CONSUMER, Part.TARGET_EPOCH, key.groupId(), "");
        } else if (message instanceof ConsumerGroupRegularExpressionKey key) {
            return new RecordKey(GroupType.CONSUMER, Part.REGEX, key.groupId(), key.regularExpression());
        }
        return ofShare(message);
    }

    private static @Nullable RecordKey ofShare(ApiMessage message) {
        if (message instanceof ShareGroupCurrentMemberAssignmentKey key) {
            return new RecordKey(GroupType.SHARE, Part.PROGRESS, key.groupId(), key.memberId());
        } else if (message instanceof ShareGroupTargetAssignmentMemberKey key) {
            return new RecordKey(GroupType.SHARE, Part.TARGET, key.groupId(), key.memberId());
        } else if (message instanceof ShareGroupMemberMetadataKey key) {
            return new RecordKey(GroupType.SHARE, Part.SUBSCRIPTION, key.groupId(), key.memberId());
        } else if (message instanceof ShareGroupMetadataKey key) {
            return new RecordKey(GroupType.SHARE, Part.GROUP, key.groupId(), "");
        } else if (message instanceof ShareGroupTargetAssignmentMetadataKey key) {
            return new RecordKey(GroupType.SHARE, Part.TARGET_EPOCH, key.groupId(), "");
        } else if (message instanceof ShareGroupStatePartitionMetadataKey key) {
            return new RecordKey(GroupType.SHARE, Part.STATE_TOPICS, key.groupId(), "");
        }
        return null;
    }

    /**
     * Creates a record with this key.
     *
     * @param value null for a tombstone. All values have version 0
     */
    CoordinatorRecord with(@Nullable ApiMessage value) {
        ApiMessage key = message();
        return new CoordinatorRecord(key, key.apiKey(), value, (short) 0);
    }

    CoordinatorRecord tombstone() {
        return with(null);
    }

    private ApiMessage message() {
        boolean share = type == GroupType.SHARE;
        return switch (part) {
            case GROUP ->
                share
                        ? new ShareGroupMetadataKey().setGroupId(groupId)
                        : new ConsumerGroupMetadataKey().setGroupId(groupId);
            case TARGET_EPOCH ->
                share
                        ? new ShareGroupTargetAssignmentMetadataKey().setGroupId(groupId)
                        : new ConsumerGroupTargetAssignmentMetadataKey().setGroupId(groupId);
            case SUBSCRIPTION ->
                share
                        ? new ShareGroupMemberMetadataKey().setGroupId(groupId).setMemberId(name)
                        : new ConsumerGroupMemberMetadataKey()
                                .setGroupId(groupId)
                                .setMemberId(name);
            case TARGET ->
                share
                        ? new ShareGroupTargetAssignmentMemberKey()
                                .setGroupId(groupId)
                                .setMemberId(name)
                        : new ConsumerGroupTargetAssignmentMemberKey()
                                .setGroupId(groupId)
                                .setMemberId(name);
            case PROGRESS ->
                share
                        ? new ShareGroupCurrentMemberAssignmentKey()
                                .setGroupId(groupId)
                                .setMemberId(name)
                        : new ConsumerGroupCurrentMemberAssignmentKey()
                                .setGroupId(groupId)
                                .setMemberId(name);
            case REGEX ->
                new ConsumerGroupRegularExpressionKey().setGroupId(groupId).setRegularExpression(name);
            case STATE_TOPICS -> new ShareGroupStatePartitionMetadataKey().setGroupId(groupId);
        };
    }
}
