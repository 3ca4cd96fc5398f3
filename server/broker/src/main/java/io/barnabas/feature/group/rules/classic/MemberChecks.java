package io.barnabas.feature.group.rules.classic;

import io.barnabas.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Checks that a request comes from the member that it names and carries the group's generation. */
final class MemberChecks {
    private MemberChecks() {}

    /**
     * Returns NONE if the member is in the group and no other has taken its place (KIP-345).
     *
     * @param instanceId null for a dynamic member
     */
    static Errors member(ClassicGroup group, String memberId, @Nullable String instanceId) {
        if (instanceId != null) {
            String current = group.staticMemberId(instanceId);
            if (current == null) {
                return Errors.UNKNOWN_MEMBER_ID;
            }
            return current.equals(memberId) ? Errors.NONE : Errors.FENCED_INSTANCE_ID;
        }
        return group.has(memberId) ? Errors.NONE : Errors.UNKNOWN_MEMBER_ID;
    }

    /** Like the check of the member, and also checks the generation. */
    static Errors generation(ClassicGroup group, String memberId, @Nullable String instanceId, int generation) {
        if (group.is(ClassicGroupState.DEAD)) {
            return Errors.COORDINATOR_NOT_AVAILABLE;
        }
        Errors error = member(group, memberId, instanceId);
        if (error == Errors.NONE && generation != group.generation()) {
            return Errors.ILLEGAL_GENERATION;
        }
        return error;
    }
}
