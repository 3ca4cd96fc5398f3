package io.barnabas.tools.acls;

import io.barnabas.acl.AclClient;
import io.barnabas.acl.AclDecision;
import io.barnabas.acl.Acls;
import io.barnabas.cli.UsageException;
import io.barnabas.common.acl.AccessControlEntryFilter;
import io.barnabas.common.acl.AclBindingFilter;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePatternFilter;
import io.barnabas.common.acl.ResourceType;
import java.util.List;

/**
 * Says whether a user may do something, and which ACL decides.
 *
 * @param principal the user, as {@code User:alice}
 * @param operation the operation
 * @param type the type of the resource
 * @param name the name of the resource
 */
record AclExplanation(String principal, AclOperation operation, ResourceType type, String name) {
    /** @param words user, operation and resource */
    static AclExplanation parse(List<String> words) {
        String user = words.get(0);
        AclOperation operation = AclOperation.ofTitle(words.get(1));
        String resource = words.get(2);
        int colon = resource.indexOf(':');
        ResourceType type = ResourceType.ofName(
                resource.substring(0, colon < 0 ? resource.length() : colon).replace('-', '_'));
        if (type.operations().isEmpty() || colon < 0 && type != ResourceType.CLUSTER) {
            throw new UsageException("expected a resource like topic:orders, group:billing, transactional-id:t1 or"
                    + " cluster but got " + resource);
        }
        if (!type.operations().contains(operation)) {
            throw new UsageException(
                    "expected an operation of " + type.title() + " (" + titles(type) + ") but got " + words.get(1));
        }
        return new AclExplanation(
                user.indexOf(':') < 0 ? "User:" + user : user,
                operation,
                type,
                type == ResourceType.CLUSTER ? ResourceType.CLUSTER_NAME : resource.substring(colon + 1));
    }

    private static String titles(ResourceType type) {
        return String.join(
                ", ",
                type.operations().stream().sorted().map(AclOperation::title).toList());
    }

    /** Selects the ACLs that can decide. */
    AclBindingFilter relevant() {
        return new AclBindingFilter(
                new ResourcePatternFilter(type, name, PatternType.MATCH), AccessControlEntryFilter.ANY);
    }

    AclDecision decide(Acls acls, String host) {
        return acls.decide(new AclClient(principal, () -> host), operation, type, name);
    }
}
