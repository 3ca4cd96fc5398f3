package io.barnabas.feature.share.rules.state;

import io.barnabas.common.message.ShareSnapshotKey;
import io.barnabas.common.message.ShareSnapshotValue;
import io.barnabas.common.message.ShareUpdateKey;
import io.barnabas.common.message.ShareUpdateValue;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.feature.group.rules.modern.ShareKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The records of {@code __share_group_state}, in Kafka's format. An update is a change since its key's last snapshot. */
public final class ShareRecords {
    private static final short SNAPSHOT = 0;
    private static final short UPDATE = 1;
    private static final short VALUE_VERSION = 0;

    private ShareRecords() {}

    /** An empty key of this type; null if the type is unknown. */
    public static @Nullable ApiMessage newKey(short type) {
        return switch (type) {
            case SNAPSHOT -> new ShareSnapshotKey();
            case UPDATE -> new ShareUpdateKey();
            default -> null;
        };
    }

    /** An empty value for a key of this known type. */
    public static ApiMessage newValue(short type) {
        return type == SNAPSHOT ? new ShareSnapshotValue() : new ShareUpdateValue();
    }

    static CoordinatorRecord snapshot(ShareKey key, int snapshotEpoch, ShareState state, long nowMs) {
        ShareSnapshotValue value = new ShareSnapshotValue()
                .setSnapshotEpoch(snapshotEpoch)
                .setStateEpoch(state.stateEpoch())
                .setLeaderEpoch(state.leaderEpoch())
                .setStartOffset(state.startOffset())
                .setDeliveryCompleteCount(state.deliveryCompleteCount())
                .setCreateTimestamp(nowMs)
                .setWriteTimestamp(nowMs);
        for (StateBatch batch : state.batches()) {
            value.stateBatches()
                    .add(new ShareSnapshotValue.StateBatch()
                            .setFirstOffset(batch.firstOffset())
                            .setLastOffset(batch.lastOffset())
                            .setDeliveryState(batch.state().id())
                            .setDeliveryCount(batch.deliveryCount()));
        }
        return new CoordinatorRecord(snapshotKey(key), SNAPSHOT, value, VALUE_VERSION);
    }

    static CoordinatorRecord update(ShareKey key, int snapshotEpoch, ShareState change) {
        ShareUpdateValue value = new ShareUpdateValue()
                .setSnapshotEpoch(snapshotEpoch)
                .setLeaderEpoch(change.leaderEpoch())
                .setStartOffset(change.startOffset());
        for (StateBatch batch : change.batches()) {
            value.stateBatches()
                    .add(new ShareUpdateValue.StateBatch()
                            .setFirstOffset(batch.firstOffset())
                            .setLastOffset(batch.lastOffset())
                            .setDeliveryState(batch.state().id())
                            .setDeliveryCount(batch.deliveryCount()));
        }
        ShareUpdateKey updateKey = new ShareUpdateKey()
                .setGroupId(key.groupId())
                .setTopicId(key.partition().topicId())
                .setPartition(key.partition().index());
        return new CoordinatorRecord(updateKey, UPDATE, value, VALUE_VERSION);
    }

    static CoordinatorRecord tombstone(ShareKey key) {
        return CoordinatorRecord.tombstone(snapshotKey(key), SNAPSHOT);
    }

    private static ShareSnapshotKey snapshotKey(ShareKey key) {
        return new ShareSnapshotKey()
                .setGroupId(key.groupId())
                .setTopicId(key.partition().topicId())
                .setPartition(key.partition().index());
    }

    static ShareKey keyOf(CoordinatorRecord record) {
        if (record.key() instanceof ShareSnapshotKey key) {
            return new ShareKey(key.groupId(), new PartitionId(key.topicId(), key.partition()));
        }
        ShareUpdateKey key = (ShareUpdateKey) record.key();
        return new ShareKey(key.groupId(), new PartitionId(key.topicId(), key.partition()));
    }

    static ShareState stateOf(ShareSnapshotValue value) {
        List<StateBatch> batches = value.stateBatches().stream()
                .map(b -> new StateBatch(
                        b.firstOffset(), b.lastOffset(), DeliveryState.forId(b.deliveryState()), b.deliveryCount()))
                .toList();
        return new ShareState(
                value.stateEpoch(), value.leaderEpoch(), value.startOffset(), value.deliveryCompleteCount(), batches);
    }

    static ShareState changeOf(ShareUpdateValue value) {
        List<StateBatch> batches = value.stateBatches().stream()
                .map(b -> new StateBatch(
                        b.firstOffset(), b.lastOffset(), DeliveryState.forId(b.deliveryState()), b.deliveryCount()))
                .toList();
        return new ShareState(0, value.leaderEpoch(), value.startOffset(), 0, batches);
    }
}
