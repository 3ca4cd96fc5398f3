package io.barnabas.feature.group.rules.modern;

import io.barnabas.coordinator.common.PartitionId;

/** One partition of one share group: a "share partition". */
public record ShareKey(String groupId, PartitionId partition) {
    /** The key of FindCoordinator, whose hash selects the partition of {@code __share_group_state}. */
    @Override
    public String toString() {
        return groupId + ":" + partition.topicId() + ":" + partition.index();
    }
}
