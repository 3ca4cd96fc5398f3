package io.barnabas.coordination.acl;

import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.znode.AclZNode;
import org.jspecify.annotations.Nullable;

/** Checks new ACLs, with Apache Kafka's error messages. */
final class AclRules {
    private static final String REFUSED = "Failed to create ACL";

    private AclRules() {}

    /** Returns null if the ACL can be created. */
    static @Nullable ApiException fault(AclBinding acl) {
        String fault = text(acl);
        return fault == null ? null : new ApiException(Errors.INVALID_REQUEST, fault);
    }

    private static @Nullable String text(AclBinding acl) {
        ResourcePattern pattern = acl.pattern();
        String name = pattern.name();
        if (pattern.resourceType() == ResourceType.CLUSTER && !name.equals(ResourceType.CLUSTER_NAME)) {
            return "The only valid name for the CLUSTER resource is " + ResourceType.CLUSTER_NAME;
        }
        if (name.isEmpty()) {
            return "Invalid empty resource name";
        }
        if (!AclZNode.RESOURCE_TYPES.contains(pattern.resourceType())
                || !pattern.patternType().isSpecific()
                || !acl.entry().isValid()) {
            return REFUSED
                    + ": it must name a resource, a principal like User:alice, an operation, and Allow or Deny, but it"
                    + " is " + acl;
        }
        boolean storable = !name.equals(".")
                && !name.equals("..")
                && name.indexOf('/') < 0
                && name.chars().noneMatch(Character::isISOControl);
        return storable ? null : REFUSED + ": ZooKeeper cannot store the name '" + name + "'";
    }
}
