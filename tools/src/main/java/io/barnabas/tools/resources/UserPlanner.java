package io.barnabas.tools.resources;

import io.barnabas.acl.AclClient;
import io.barnabas.acl.AclDecision;
import io.barnabas.acl.Acls;
import io.barnabas.clients.admin.ClientQuotaAlteration;
import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.tools.resources.Change.Action;
import io.barnabas.tools.resources.Change.State;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Compares the files of users with their ACLs, quotas and credentials. */
final class UserPlanner {
    /** No ACL has this character in its name, so a name that ends with it is matched only by prefixes and by the wildcard. */
    private static final String ANY_REST = "\0";

    private static final AclClient ANYBODY = new AclClient(AccessControlEntry.EVERYBODY, () -> "");

    private final Plan plan;
    private final ClusterState cluster;
    private final Passwords passwords;
    private final Acls before;
    private final Map<String, List<AclBinding>> aclsByPrincipal;

    UserPlanner(Plan plan, ClusterState cluster, Passwords passwords) {
        this.plan = plan;
        this.cluster = cluster;
        this.passwords = passwords;
        this.before = Acls.of(cluster.acls);
        this.aclsByPrincipal = cluster.acls.stream()
                .collect(Collectors.groupingBy(acl -> acl.entry().principal()));
    }

    void plan(Resources.User user) {
        if (user.name().startsWith(Resources.USER_PREFIX)) {
            plan.notes.add(user.origin() + ": The name " + user.name() + " means the principal " + user.principal()
                    + ". For the principal " + user.name() + ", remove User: from the name.");
        }
        compareQuotas(user);
        compareAcls(user);
        comparePassword(user);
    }

    private void compareQuotas(Resources.User user) {
        Map<String, Double> left = new TreeMap<>(cluster.quotas.getOrDefault(user.name(), Map.of()));
        user.quotas().forEach((quota, value) -> {
            Double old = left.remove(quota.key());
            if (!value.equals(old)) {
                Change<ClientQuotaAlteration.Op> change = new Change<>(
                        Action.SET_QUOTA,
                        user.principal(),
                        user.origin(),
                        "~ " + quota.field + ": " + (old == null ? "none" : Quota.text(old)) + " -> "
                                + Quota.text(value),
                        new ClientQuotaAlteration.Op(quota.key(), value));
                change.details.with("name", quota.field).with("before", old).with("after", value);
                plan.quotas.add(change);
            }
        });
        left.forEach((key, value) -> plan.notes.add(
                user.principal() + " keeps the quota " + key + "=" + Quota.text(value) + ", which its file omits."));
    }

    private void compareAcls(Resources.User user) {
        Set<AclBinding> left = new LinkedHashSet<>(aclsByPrincipal.getOrDefault(user.principal(), List.of()));
        user.acls().forEach((acl, origin) -> {
            if (!left.remove(acl)) {
                plan.addedAcls.add(addition(acl, origin));
                acl.pattern().warning().ifPresent(warning -> plan.notes.add(origin + ": " + warning));
            }
        });
        for (AclBinding acl : left) {
            if (AclRules.fits(acl)) {
                Change<AclBinding> change = change(Action.REMOVE_ACL, "- ", acl, user.origin());
                change.danger = AclRules.isDenial(acl)
                        ? "The user may get access."
                        : "The user may lose access. A resource without any ACL may be open to all.";
                plan.removedAcls.add(change);
            } else {
                plan.notes.add(
                        user.principal() + " keeps the ACL " + AclRules.text(acl) + ", which a file cannot express.");
            }
        }
    }

    private Change<AclBinding> addition(AclBinding acl, Origin origin) {
        Change<AclBinding> change = change(Action.ADD_ACL, "+ ", acl, origin);
        if (!cluster.hasAuthorizer) {
            change.stop(
                    State.REFUSED,
                    "The brokers have no authorizer. Set authorizer.class.name and restart them, or remove authorization from the file.");
        } else if (acl.entry().deniesNobody()) {
            change.stop(State.REFUSED, AccessControlEntry.HOST_ADVICE);
        } else if (AclRules.isDenial(acl)) {
            change.danger = "A DENY overrides every ALLOW.";
        } else if (isFirst(acl.pattern())) {
            change.danger = "The first ACL of a resource locks out all who rely on allow.everyone.if.no.acl.found.";
        }
        if (!AclRules.isDenial(acl) && acl.entry().matchesNoHost()) {
            // It is not refused, because the export of a cluster that has such an ACL must reproduce it.
            change.danger = "This allows nobody. " + AccessControlEntry.HOST_ADVICE
                    + (change.danger == null ? "" : " " + change.danger);
        }
        return change;
    }

    /** Whether the pattern matches a name to which no ACL applies so far, neither directly nor through a prefix or the wildcard. */
    private boolean isFirst(ResourcePattern pattern) {
        String name = pattern.name();
        if (pattern.patternType() == PatternType.PREFIXED) {
            name += ANY_REST;
        } else if (name.equals(ResourcePattern.WILDCARD)) {
            name = ANY_REST;
        }
        return before.decide(ANYBODY, AclOperation.DESCRIBE, pattern.resourceType(), name)
                        .outcome()
                == AclDecision.Outcome.NO_ACLS;
    }

    private static Change<AclBinding> change(Action action, String sign, AclBinding acl, Origin origin) {
        Change<AclBinding> change =
                new Change<>(action, acl.entry().principal(), origin, sign + AclRules.text(acl), acl);
        change.details
                .with("resourceType", acl.pattern().resourceType().name())
                .with("resourceName", acl.pattern().name())
                .with("patternType", acl.pattern().patternType().name())
                .with("operation", acl.entry().operation().name())
                .with("permissionType", acl.entry().permissionType().name())
                .with("host", acl.entry().host());
        return change;
    }

    private void comparePassword(Resources.User user) {
        List<ScramMechanism> mechanisms = cluster.credentials.getOrDefault(user.name(), List.of());
        boolean exists = mechanisms.contains(ScramMechanism.SCRAM_SHA_512);
        mechanisms.stream()
                .filter(mechanism -> user.secret() == null || mechanism != ScramMechanism.SCRAM_SHA_512)
                .forEach(mechanism -> plan.notes.add(user.principal() + " keeps its password for "
                        + mechanism.mechanismName() + ", which its file omits."));
        if (user.secret() == null || (exists && !passwords.isReset(user))) {
            return;
        }
        Change<Resources.User> change = new Change<>(
                Action.SET_PASSWORD,
                user.principal(),
                user.origin(),
                (exists ? "~" : "+") + " password from the secret " + user.secret(),
                user);
        change.details.with("secret", user.secret());
        if (!passwords.hasSource(user)) {
            change.stop(
                    exists ? State.REFUSED : State.MANUAL,
                    "Add --secret-file " + user.secret() + "=FILE or --secret-env " + user.secret() + "=VARIABLE.");
        }
        plan.passwords.add(change);
    }
}
