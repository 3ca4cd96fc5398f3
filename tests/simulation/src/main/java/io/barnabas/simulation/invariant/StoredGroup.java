package io.barnabas.simulation.invariant;

import io.barnabas.common.message.ConsumerGroupCurrentMemberAssignmentKey;
import io.barnabas.common.message.ConsumerGroupCurrentMemberAssignmentValue;
import io.barnabas.common.message.ConsumerGroupMetadataKey;
import io.barnabas.common.message.ConsumerGroupMetadataValue;
import io.barnabas.common.message.ConsumerGroupTargetAssignmentMetadataValue;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.coordinator.common.PartitionId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A consumer group of KIP-848 as the committed records describe it. It shares no logic with the coordinator. */
final class StoredGroup {
    /** @param since the member epoch since which it has had each partition, also one that it must give up */
    record Member(int epoch, boolean stable, Map<PartitionId, Integer> since) {}

    final Map<String, Member> members = new TreeMap<>();

    /** The keys of the new protocol's records that have no tombstone. */
    final Set<String> keys = new TreeSet<>();

    /** False while it is a classic group, or does not exist. */
    boolean exists;

    private int epoch;
    private int targetEpoch;

    void onClassicRecord() {
        exists = false;
        members.clear();
    }

    /** @param value null for a tombstone */
    void onRecord(ApiMessage key, ApiMessage value) {
        if (value == null) {
            keys.remove(key.toString());
        } else {
            keys.add(key.toString());
        }
        if (key instanceof ConsumerGroupMetadataKey) {
            exists = value != null;
            epoch = value instanceof ConsumerGroupMetadataValue group ? group.epoch() : 0;
        } else if (value instanceof ConsumerGroupTargetAssignmentMetadataValue target) {
            targetEpoch = target.assignmentEpoch();
        } else if (key instanceof ConsumerGroupCurrentMemberAssignmentKey of) {
            members.compute(
                    of.memberId(),
                    (id, before) ->
                            value == null ? null : next(before, (ConsumerGroupCurrentMemberAssignmentValue) value));
        }
    }

    private static Member next(Member before, ConsumerGroupCurrentMemberAssignmentValue value) {
        Map<PartitionId, Integer> since = new TreeMap<>();
        for (var topics : List.of(value.assignedPartitions(), value.partitionsPendingRevocation())) {
            PartitionId.fromTopics(topics, each -> each.topicId(), each -> each.partitions())
                    .forEach(partition -> since.put(partition, value.memberEpoch()));
        }
        if (before != null) {
            since.replaceAll(before.since::getOrDefault);
        }
        return new Member(value.memberEpoch(), value.state() == 0, since);
    }

    boolean isStable() {
        return exists
                && epoch == targetEpoch
                && members.values().stream().allMatch(member -> member.stable && member.epoch == epoch);
    }

    @Override
    public String toString() {
        return "epoch " + epoch + ", target epoch " + targetEpoch + ", members " + members;
    }
}
