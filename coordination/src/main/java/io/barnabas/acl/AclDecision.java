package io.barnabas.acl;

import io.barnabas.common.acl.AclBinding;

/**
 * The result of checking one operation of a client against the ACLs.
 *
 * @param outcome the decision
 * @param acl the ACL that decides; null if none applies
 */
public record AclDecision(Outcome outcome, AclBinding acl) {
    /** The kinds of decisions. */
    public enum Outcome {
        /** An ACL allows it, and none denies it. */
        ALLOWED,
        /** An ACL denies it. */
        DENIED,
        /** There are ACLs for the resource, but none of them allows it. It is denied. */
        NOT_ALLOWED,
        /** There is no ACL for the resource. A setting of the broker decides. */
        NO_ACLS
    }

    static final AclDecision NOT_ALLOWED = new AclDecision(Outcome.NOT_ALLOWED, null);
    static final AclDecision NO_ACLS = new AclDecision(Outcome.NO_ACLS, null);

    /**
     * Whether the operation is allowed.
     *
     * @param withoutAcls the answer for a resource without ACLs
     */
    public boolean isAllowed(boolean withoutAcls) {
        return outcome == Outcome.ALLOWED || outcome == Outcome.NO_ACLS && withoutAcls;
    }
}
