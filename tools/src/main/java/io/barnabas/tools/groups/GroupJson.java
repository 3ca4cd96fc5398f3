package io.barnabas.tools.groups;

import io.barnabas.clients.admin.ConsumerGroupDescription;
import io.barnabas.clients.admin.ConsumerGroupState;
import io.barnabas.clients.admin.GroupType;
import io.barnabas.clients.admin.MemberAssignment;
import io.barnabas.clients.admin.MemberDescription;
import io.barnabas.common.Node;
import io.barnabas.tools.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** The JSON that the results for consumer groups and share groups have in common. */
final class GroupJson {
    private GroupJson() {}

    /** The fields that every description of a group starts with. */
    static JsonObject of(ConsumerGroupDescription group) {
        Node coordinator = group.coordinator();
        String assignor = group.partitionAssignor();
        return new JsonObject()
                .with("group", group.groupId())
                // Brokers describe a group that does not exist as a classic one.
                .with(
                        "type",
                        group.state() == ConsumerGroupState.DEAD
                                ? null
                                : group.type().name())
                .with("state", group.state().name())
                .with(
                        "coordinator",
                        new JsonObject()
                                .with("brokerId", coordinator.id())
                                .with("host", coordinator.host())
                                .with("port", coordinator.port()))
                .with("assignor", assignor == null || assignor.isEmpty() ? null : assignor)
                .with("groupEpoch", group.groupEpoch().orElse(null))
                .with("targetAssignmentEpoch", group.targetAssignmentEpoch().orElse(null))
                .with("memberCount", group.members().size());
    }

    static JsonObject withMembers(ConsumerGroupDescription group) {
        List<MemberDescription> members = new ArrayList<>(group.members());
        members.sort(Comparator.comparing(MemberDescription::consumerId));
        return of(group).withEach("members", members, member -> identity(member)
                .with("memberEpoch", member.memberEpoch().orElse(null))
                .with("classicProtocol", group.type() == GroupType.CLASSIC || member.classic())
                .with("assignment", partitions(member.assignment()))
                .with(
                        "targetAssignment",
                        member.targetAssignment().map(GroupJson::partitions).orElse(null)));
    }

    static JsonObject identity(MemberDescription member) {
        return new JsonObject()
                .with("memberId", member.consumerId())
                .with("groupInstanceId", member.groupInstanceId().orElse(null))
                .with("clientId", member.clientId())
                // Brokers send an address as Java prints it: /10.0.0.1.
                .with("host", member.host().replaceFirst("^/", ""));
    }

    private static List<JsonObject> partitions(MemberAssignment assignment) {
        return assignment.topicPartitions().stream()
                .sorted()
                .map(JsonObject::ofPartition)
                .toList();
    }

    /**
     * Adds the total lag. It is the sum of the known lags, so that one partition without a leader or an offset does not hide the backlog
     * of the others. For the same reason, an offset beyond the end of its log counts as 0.
     *
     * @param lags that of each partition, or null where it is unknown
     */
    static JsonObject withTotalLag(ConsumerGroupDescription group, List<Long> lags) {
        List<Long> known = lags.stream().filter(Objects::nonNull).toList();
        return of(group)
                .with(
                        "totalLag",
                        known.isEmpty()
                                ? null
                                : known.stream()
                                        .mapToLong(lag -> Math.max(0, lag))
                                        .sum())
                .with("unknownLagCount", lags.size() - known.size());
    }
}
