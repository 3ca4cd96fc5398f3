package io.barnabas.common.acl;

/** An ACL: an entry and the resources to which it applies. */
public record AclBinding(ResourcePattern pattern, AccessControlEntry entry) {
    /** Uses the format of Apache's commands and logs. */
    @Override
    public String toString() {
        return "(pattern=" + pattern + ", entry=" + entry + ")";
    }
}
