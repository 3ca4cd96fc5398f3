package io.barnabas.feature.group.rules.classic;

import io.barnabas.common.message.DescribeGroupsResponseData.DescribedGroup;
import io.barnabas.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.jspecify.annotations.Nullable;

/** Builds the descriptions in a DescribeGroups response. */
final class DescribeResponses {
    private DescribeResponses() {}

    /**
     * Describes one group, or null for an unknown one. It includes the members' metadata and assignments only in a
     * stable state.
     */
    static DescribedGroup describe(String groupId, @Nullable ClassicGroup group) {
        if (group == null) {
            return new DescribedGroup().setGroupId(groupId).setGroupState(ClassicGroupState.DEAD.toString());
        }
        boolean settled = group.is(ClassicGroupState.STABLE);
        DescribedGroup described = new DescribedGroup()
                .setGroupId(groupId)
                .setGroupState(group.state().toString())
                .setProtocolType(group.protocolType() == null ? "" : group.protocolType())
                .setProtocolData(settled ? group.protocolName() : "");
        for (ClassicGroupMember member : group.members()) {
            DescribedGroupMember answer = new DescribedGroupMember()
                    .setMemberId(member.id())
                    .setGroupInstanceId(member.instanceId())
                    .setClientId(member.clientId())
                    .setClientHost(member.clientHost());
            if (settled) {
                answer.setMemberMetadata(member.protocols().metadata(group.protocolName()))
                        .setMemberAssignment(member.assignment());
            }
            described.members().add(answer);
        }
        return described;
    }
}
