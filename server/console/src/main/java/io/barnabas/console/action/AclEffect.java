package io.barnabas.console.action;

import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.console.access.User;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.server.security.KafkaPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Finds the reasons why new ACLs would have no effect. */
final class AclEffect {
    private final UserNames users;
    private final Supplier<MetadataImage> metadata;

    AclEffect(UserNames users, Supplier<MetadataImage> metadata) {
        this.users = users;
        this.metadata = metadata;
    }

    /**
     * Returns a sentence for each reason.
     *
     * @param added all for the same principal
     */
    List<String> doubts(List<AclBinding> added, List<AclBinding> present, BrokerIdentity known, User user) {
        List<String> doubts = new ArrayList<>();
        KafkaPrincipal principal = KafkaPrincipal.parse(added.get(0).entry().principal());
        if (principal.type().equals(KafkaPrincipal.USER_TYPE)) {
            users.unknown(principal.name(), known, user).ifPresent(doubts::add);
        } else {
            doubts.add("Only a plugin can give a client a principal of the type " + principal.type()
                    + ". For a user with this name, enter User:" + principal + ".");
        }
        added.stream()
                .map(AclBinding::pattern)
                .distinct()
                .filter(pattern -> lacksTopic(pattern, user))
                .forEach(pattern -> doubts.add("There is no topic "
                        + (pattern.patternType() == PatternType.PREFIXED ? "that begins with " : "") + pattern.name()
                        + " yet. The ACL applies as soon as there is one."));
        if (added.stream().anyMatch(acl -> present.stream().anyMatch(old -> overrules(old, acl)))) {
            doubts.add(
                    "An existing ACL denies this, and a denial always wins. To give the access, delete that ACL too.");
        }
        return doubts;
    }

    /** Whether no topic matches. For names that the user may not describe, the preview must not tell. */
    private boolean lacksTopic(ResourcePattern pattern, User user) {
        return pattern.resourceType() == ResourceType.TOPIC
                && !pattern.name().equals(ResourcePattern.WILDCARD)
                && user.maySeeTopic(pattern.name())
                && metadata.get().topicNames().stream()
                        .noneMatch(topic -> covers(pattern, ResourcePattern.literal(ResourceType.TOPIC, topic))
                                && user.maySeeTopic(topic));
    }

    private static boolean overrules(AclBinding old, AclBinding added) {
        AccessControlEntry denial = old.entry();
        AccessControlEntry entry = added.entry();
        return denial.permissionType() == AclPermissionType.DENY
                && entry.permissionType() == AclPermissionType.ALLOW
                && List.of(entry.principal(), AccessControlEntry.EVERYBODY).contains(denial.principal())
                && List.of(entry.host(), AccessControlEntry.ANY_HOST).contains(denial.host())
                && List.of(entry.operation(), AclOperation.ALL).contains(denial.operation())
                && covers(old.pattern(), added.pattern());
    }

    /** Whether the first pattern matches every name that the second one matches. */
    private static boolean covers(ResourcePattern wide, ResourcePattern narrow) {
        return wide.resourceType() == narrow.resourceType()
                && (wide.patternType() == PatternType.PREFIXED
                        ? narrow.name().startsWith(wide.name())
                        : wide.name().equals(ResourcePattern.WILDCARD) || wide.equals(narrow));
    }
}
