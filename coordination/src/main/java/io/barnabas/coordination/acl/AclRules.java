package io.barnabas.coordination.acl;

import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.znode.AclZNode;
import org.jspecify.annotations.Nullable;

/** Checks new ACLs, with Apache Kafka's error messages. */
public final class AclRules {
    private static final String REFUSED = "Failed to create ACL";

    private AclRules() {}

    /** Returns INVALID_REQUEST if the ACL cannot be stored in ZooKeeper or is a DENY that matches no client, or else null. */
    static @Nullable ApiException fault(AclBinding acl) {
        ApiException general = faultForAnyAuthorizer(acl);
        return general == null ? error(whyRefused(acl)) : general;
    }

    /** Returns INVALID_REQUEST if not even a third-party authorizer may get the ACL, or else null. Its principal can have any form. */
    public static @Nullable ApiException faultForAnyAuthorizer(AclBinding acl) {
        ResourcePattern pattern = acl.pattern();
        if (pattern.resourceType() == ResourceType.CLUSTER && !pattern.name().equals(ResourceType.CLUSTER_NAME)) {
            return error("The only valid name for the CLUSTER resource is " + ResourceType.CLUSTER_NAME);
        }
        if (pattern.name().isEmpty()) {
            return error("Invalid empty resource name");
        }
        AccessControlEntry entry = acl.entry();
        boolean isSpecific = AclZNode.RESOURCE_TYPES.contains(pattern.resourceType())
                && pattern.patternType().isSpecific()
                && new AccessControlEntry(
                                AccessControlEntry.EVERYBODY, entry.host(), entry.operation(), entry.permissionType())
                        .isValid();
        return isSpecific ? null : error(incomplete(acl));
    }

    private static @Nullable ApiException error(@Nullable String text) {
        return text == null ? null : new ApiException(Errors.INVALID_REQUEST, text);
    }

    private static String incomplete(AclBinding acl) {
        return REFUSED
                + ": it must name a resource, a principal like User:alice, an operation, and Allow or Deny, but it"
                + " is " + acl;
    }

    private static @Nullable String whyRefused(AclBinding acl) {
        if (!acl.entry().isValid()) {
            return incomplete(acl);
        }
        // Apache Kafka 3.9 stores such a DENY and ignores it, so its author believes in a protection that is missing.
        if (acl.entry().deniesNobody()) {
            return REFUSED + ": the DENY for the host " + acl.entry().host() + " would not be enforced. "
                    + AccessControlEntry.HOST_ADVICE;
        }
        String name = acl.pattern().name();
        boolean storable = !name.equals(".")
                && !name.equals("..")
                && name.indexOf('/') < 0
                && name.chars().noneMatch(Character::isISOControl);
        return storable ? null : REFUSED + ": ZooKeeper cannot store the name '" + name + "'";
    }
}
