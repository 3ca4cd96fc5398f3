package io.barnabas.feature.group.rules.classic;

import io.barnabas.common.message.GroupMetadataValue;
import io.barnabas.common.message.GroupMetadataValue.MemberMetadata;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.feature.group.rules.common.GroupRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Converts a classic group to its record in the offsets topic, and restores members from that record. */
final class GroupMetadata {
    private static final byte[] NO_BYTES = new byte[0];

    private final Function<String, List<CoordinatorRecord>> replaced;

    /**
     * Creates the converter.
     *
     * @param replaced returns the tombstones that must precede the record of a group
     */
    GroupMetadata(Function<String, List<CoordinatorRecord>> replaced) {
        this.replaced = replaced;
    }

    /** Returns the records of the group with its current assignment. */
    List<CoordinatorRecord> records(ClassicGroup group) {
        return records(group, Map.of());
    }

    /** Returns the records of the group with new assignments by member id. Other members keep their assignments. */
    List<CoordinatorRecord> records(ClassicGroup group, Map<String, byte[]> assignment) {
        List<MemberMetadata> members = new ArrayList<>(group.size());
        for (ClassicGroupMember member : group.members()) {
            members.add(withoutSubscription(member)
                    .setSubscription(member.protocols().metadata(group.protocolName()))
                    .setAssignment(assignment.getOrDefault(member.id(), member.assignment())));
        }
        GroupMetadataValue value = new GroupMetadataValue()
                .setProtocolType(group.protocolType() == null ? "" : group.protocolType())
                .setGeneration(group.generation())
                .setProtocol(group.protocolName())
                .setLeader(group.leaderId())
                .setCurrentStateTimestamp(group.stateTimestampMs())
                .setMembers(members);
        List<CoordinatorRecord> records = new ArrayList<>(replaced.apply(group.id()));
        records.add(GroupRecords.groupMetadata(group.id(), value));
        return records;
    }

    static MemberMetadata withoutSubscription(ClassicGroupMember member) {
        return new MemberMetadata()
                .setMemberId(member.id())
                .setGroupInstanceId(member.instanceId())
                .setClientId(member.clientId())
                .setClientHost(member.clientHost())
                .setSessionTimeout(member.sessionTimeoutMs())
                .setRebalanceTimeout(member.rebalanceTimeoutMs())
                .setAssignment(member.assignment());
    }

    /** Restores a member from its record. */
    static ClassicGroupMember member(MemberMetadata kept, String protocolName, short version) {
        byte[] subscription = kept.subscription() == null ? NO_BYTES : kept.subscription();
        ClassicGroupMember member = new ClassicGroupMember(
                kept.memberId(), kept.groupInstanceId(), MemberProtocols.only(protocolName, subscription));
        member.setClient(kept.clientId(), kept.clientHost());
        // Version 0 has one timeout for both purposes.
        member.setTimeouts(version == 0 ? kept.sessionTimeout() : kept.rebalanceTimeout(), kept.sessionTimeout());
        member.setAssignment(kept.assignment() == null ? NO_BYTES : kept.assignment());
        return member;
    }
}
