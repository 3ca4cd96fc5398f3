package io.barnabas.console.action;

import io.barnabas.acl.AclClient;
import io.barnabas.acl.AclDecision;
import io.barnabas.acl.Acls;
import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourcePatternFilter;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.console.access.User;
import io.barnabas.server.security.KafkaPrincipal;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the permissions that a change of ACLs takes from the brokers and from the user, by deciding with the ACLs before and after it. */
final class AclLockout {
    /** Stands for the rest of a name that no other ACL matches. */
    private static final String ANY_REST = "\u2026";
    /** The resource types on which brokers need permissions. */
    private static final Set<ResourceType> OF_BROKERS =
            Set.of(ResourceType.CLUSTER, ResourceType.TOPIC, ResourceType.GROUP);

    private static final Resource CLUSTER = new Resource(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);

    private final BrokerIdentity brokers;
    private final List<AclBinding> present;
    private final List<AclBinding> changed;
    private final Acls before;
    private final Acls after;
    /** One sample resource for each combination of ACLs that the change affects. */
    private final Set<Resource> affected = new LinkedHashSet<>();

    private record Resource(ResourceType type, String name) {
        /** A resource that the pattern matches, and no narrower one. */
        static Resource of(ResourcePattern pattern) {
            if (pattern.resourceType() == ResourceType.CLUSTER) {
                return CLUSTER;
            } else if (pattern.patternType() == PatternType.PREFIXED) {
                return new Resource(pattern.resourceType(), pattern.name() + ANY_REST);
            }
            boolean isWildcard = pattern.name().equals(ResourcePattern.WILDCARD);
            return new Resource(pattern.resourceType(), isWildcard ? ANY_REST : pattern.name());
        }

        @Override
        public String toString() {
            return type == ResourceType.CLUSTER ? "the cluster" : type.title() + " " + name.replace(ANY_REST, "*");
        }
    }

    /** @param changed the ACLs to create, or else to delete */
    AclLockout(BrokerIdentity brokers, List<AclBinding> present, List<AclBinding> changed, boolean isCreation) {
        this.brokers = brokers;
        this.present = present;
        this.changed = changed;
        this.before = Acls.of(present);
        this.after = Acls.of(
                isCreation
                        ? Stream.concat(present.stream(), changed.stream()).toList()
                        : present.stream().filter(acl -> !changed.contains(acl)).toList());
        Stream.concat(changed.stream(), present.stream())
                .map(acl -> Resource.of(acl.pattern()))
                .filter(resource -> {
                    var applying = new ResourcePatternFilter(resource.type(), resource.name(), PatternType.MATCH);
                    return changed.stream().anyMatch(acl -> applying.matches(acl.pattern()));
                })
                .forEach(affected::add);
    }

    /** Throws an {@link ActionException} if the brokers lose a permission. */
    void refuseForBrokers() {
        List<Resource> needed = affected.stream()
                .filter(each -> OF_BROKERS.contains(each.type()))
                .toList();
        Set<String> named = Stream.concat(changed.stream(), present.stream())
                .map(acl -> acl.entry().host())
                .collect(Collectors.toSet());
        // Addresses that no ACL names get the same decisions.
        List<String> hosts = brokers.addresses().stream()
                .map(InetAddress::getHostAddress)
                .map(host -> named.contains(host) ? host : AccessControlEntry.ANY_HOST)
                .distinct()
                .toList();
        for (KafkaPrincipal principal : brokers.principals()) {
            for (String host : hosts) {
                loss(principal.toString(), host, needed).ifPresent(loss -> {
                    throw new ActionException(
                            "This would lock out the brokers: their user " + principal + " loses " + loss
                                    + ". Add that user to super.users first, or keep its permissions with an ACL that allows them.");
                });
            }
        }
    }

    /** The warning for the user; null if there is no reason for one. */
    String warning(User user) {
        List<String> warnings = new ArrayList<>();
        String own = user.principal().toString();
        String host = user.clientAddress().getHostAddress();
        loss(own, host, affected)
                .ifPresent(loss -> warnings.add("You lock yourself out: " + own + " loses " + loss + "."));
        if (loses(own, host, AclOperation.DESCRIBE, CLUSTER)) {
            warnings.add("You can then no longer open the console.");
        } else if (loses(own, host, AclOperation.ALTER, CLUSTER)) {
            warnings.add("You cannot undo this yourself.");
        }
        // Brokers with names of their own are unknown until they send this one a request.
        present.stream()
                .filter(acl -> acl.pattern().resourceType() == ResourceType.CLUSTER)
                .map(AclBinding::entry)
                .filter(entry -> !entry.principal().equals(own))
                .filter(entry -> loses(entry.principal(), entry.host(), AclOperation.CLUSTER_ACTION, CLUSTER))
                .findFirst()
                .ifPresent(entry -> warnings.add(entry.principal()
                        + " loses ClusterAction. A broker that logs in as this user stops replicating."));
        if (brokers.rules().allowEveryoneIfNoAclIsFound()) {
            affected.stream()
                    .filter(resource -> isOpen(before, resource) != isOpen(after, resource))
                    .findFirst()
                    .ifPresent(resource -> warnings.add(
                            isOpen(before, resource)
                                    ? "This is the first ACL for " + resource
                                            + ", so all users without an ACL lose their access."
                                    : "This is the last ACL for " + resource + ", so all users get full access."));
        }
        return warnings.isEmpty() ? null : String.join(" ", warnings);
    }

    /** Such as {@code Read, Describe on Topic orders}, for the first resource with a loss. */
    private Optional<String> loss(String principal, String host, Collection<Resource> resources) {
        for (Resource resource : resources) {
            List<String> lost = resource.type().operations().stream()
                    .filter(operation -> loses(principal, host, operation, resource))
                    .sorted()
                    .map(AclOperation::title)
                    .toList();
            if (!lost.isEmpty()) {
                return Optional.of(String.join(", ", lost) + " on " + resource);
            }
        }
        return Optional.empty();
    }

    private boolean loses(String principal, String host, AclOperation operation, Resource resource) {
        AclClient client = new AclClient(principal, () -> host);
        Predicate<Acls> allow = acls -> acls.decide(client, operation, resource.type(), resource.name())
                .isAllowed(brokers.rules().allowEveryoneIfNoAclIsFound());
        return !brokers.isSuperUser(principal) && allow.test(before) && !allow.test(after);
    }

    private static boolean isOpen(Acls acls, Resource resource) {
        return acls.decide(new AclClient("", () -> ""), AclOperation.DESCRIBE, resource.type(), resource.name())
                        .outcome()
                == AclDecision.Outcome.NO_ACLS;
    }
}
