package io.barnabas.feature.group.rules.classic;

import io.barnabas.common.message.SyncGroupResponseData;
import io.barnabas.common.protocol.Errors;

/** Builds SyncGroup responses. */
final class SyncResponses {
    private SyncResponses() {}

    static SyncGroupResponseData error(Errors error) {
        return new SyncGroupResponseData()
                .setErrorCode(error.code())
                .setProtocolType(null)
                .setProtocolName(null);
    }

    /** The response with the member's assignment in the group's generation. */
    static SyncGroupResponseData assignment(ClassicGroup group, ClassicGroupMember member) {
        return new SyncGroupResponseData()
                .setProtocolType(group.protocolType())
                .setProtocolName(group.protocolName())
                .setAssignment(member.assignment());
    }
}
