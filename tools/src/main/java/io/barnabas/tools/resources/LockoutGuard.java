package io.barnabas.tools.resources;

import io.barnabas.acl.AclClient;
import io.barnabas.acl.AclDecision;
import io.barnabas.acl.Acls;
import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.config.ConfigProviders;
import io.barnabas.common.config.Password;
import io.barnabas.common.security.jaas.JaasConfig;
import io.barnabas.tools.resources.Change.Action;
import io.barnabas.tools.resources.Change.State;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Refuses changes of the cluster resource's ACLs that could stop the brokers, which need ClusterAction, or keep this command from
 * repairing a mistake, for which it needs Alter. A client sees neither {@code super.users} nor {@code allow.everyone.if.no.acl.found}, so
 * the guard assumes the worst: that a cluster without ACLs is open to all, and that only those named in an option are super users.
 */
final class LockoutGuard {
    /** Stands for all principals, or all hosts, that no ACL names. */
    private static final String OTHER = "";

    private final ResourcesOptions options;
    private final String ownPrincipal;
    private final List<Change<AclBinding>> changes;
    private final Acls before;
    private final Acls after;
    private final boolean isFirst;

    /** The hosts that ACLs name, by principal. */
    private final Map<String, Set<String>> hosts = new TreeMap<>();

    /** @param ownPrincipal the user of this command, or null if that is not known */
    LockoutGuard(Plan plan, ClusterState cluster, ResourcesOptions options, String ownPrincipal) {
        this.options = options;
        this.ownPrincipal = ownPrincipal;
        this.changes = Stream.concat(plan.addedAcls.stream(), plan.removedAcls.stream())
                .filter(change -> AclRules.isOfCluster(change.value) && change.state == State.PLANNED)
                .toList();
        Set<AclBinding> acls =
                cluster.acls.stream().filter(AclRules::isOfCluster).collect(Collectors.toCollection(HashSet::new));
        this.before = Acls.of(acls);
        changes.forEach(change -> acls.add(change.value));
        acls.forEach(acl -> hosts.computeIfAbsent(acl.entry().principal(), principal -> new HashSet<>())
                .add(acl.entry().host()));
        plan.removedAcls.forEach(change -> acls.remove(change.value));
        this.after = Acls.of(acls);
        this.isFirst = decide(before, OTHER, OTHER, AclOperation.ALTER).outcome() == AclDecision.Outcome.NO_ACLS;
    }

    /**
     * Returns the principal as which a client with these settings logs in. Returns null for certificates, Kerberos and tokens, because only
     * the brokers know the name that they make of those.
     */
    static String principalOf(Map<String, String> clientSettings) {
        Map<String, ?> settings = ConfigProviders.resolve(clientSettings);
        String protocol =
                Objects.toString(settings.get("security.protocol"), "PLAINTEXT").toUpperCase(Locale.ROOT);
        if (protocol.equals("PLAINTEXT")) {
            return Resources.USER_PREFIX + "ANONYMOUS";
        } else if (!protocol.startsWith("SASL")
                || !String.valueOf(settings.get("sasl.mechanism")).matches("PLAIN|SCRAM-.*")) {
            return null;
        }
        Object inline = settings.get("sasl.jaas.config");
        return (inline == null
                        ? JaasConfig.section("KafkaClient")
                        : Optional.of(JaasConfig.parse("sasl.jaas.config", new Password(inline.toString()))))
                .filter(login -> !Boolean.parseBoolean(login.option("tokenauth")))
                .map(login -> login.option("username"))
                .map(name -> Resources.USER_PREFIX + name)
                .orElse(null);
    }

    void check() {
        if (changes.isEmpty()) {
            return;
        }
        Set<String> everybody = new TreeSet<>(hosts.keySet());
        if (!isFirst) {
            everybody.forEach(principal -> protect(
                    principal,
                    AclOperation.CLUSTER_ACTION,
                    "It may be a broker. If it is none, make this change with kafka-acls.sh."));
        } else if (options.brokerPrincipals.isEmpty()) {
            refuse(
                    changes,
                    "The first ACL of the cluster resource can lock out the brokers. Name their principal with"
                            + " --broker-principal.");
        } else {
            options.brokerPrincipals.forEach(broker -> protectUnlessSuper(broker, AclOperation.CLUSTER_ACTION));
        }
        if (ownPrincipal != null) {
            protectUnlessSuper(ownPrincipal, AclOperation.ALTER);
        } else {
            everybody.add(OTHER);
            everybody.forEach(principal -> protect(
                    principal,
                    AclOperation.ALTER,
                    "This command cannot tell whether that is its own user. Name its user with --own-principal."));
        }
    }

    private void protectUnlessSuper(String principal, AclOperation operation) {
        if (!options.superUsers.contains(principal)) {
            protect(
                    principal,
                    operation,
                    "Allow it in the file of that user. If the user is in super.users, add --super-user " + principal
                            + ".");
        }
    }

    /** Refuses the changes that take the operation from the principal, on any host. */
    private void protect(String principal, AclOperation operation, String advice) {
        Set<String> relevantHosts = new HashSet<>(Set.of(OTHER));
        relevantHosts.addAll(hosts.getOrDefault(principal, Set.of()));
        relevantHosts.addAll(hosts.getOrDefault(AccessControlEntry.EVERYBODY, Set.of()));
        if (relevantHosts.stream()
                .anyMatch(host -> decide(before, principal, host, operation).isAllowed(true)
                        && !decide(after, principal, host, operation).isAllowed(false))) {
            refuse(
                    changes.stream()
                            .filter(change -> isFirst || takes(change, principal, operation))
                            .toList(),
                    (principal.equals(OTHER) ? "Some user" : principal) + " would lose " + operation.title()
                            + " on the cluster. " + advice);
        }
    }

    private static boolean takes(Change<AclBinding> change, String principal, AclOperation operation) {
        return (change.subject.equals(principal) || change.subject.equals(AccessControlEntry.EVERYBODY))
                && (change.value.entry().operation().bit() & operation.deniedBy()) != 0
                && AclRules.isDenial(change.value) == (change.action == Action.ADD_ACL);
    }

    private static void refuse(List<Change<AclBinding>> culprits, String reason) {
        culprits.stream()
                .filter(change -> change.state == State.PLANNED)
                .forEach(change -> change.stop(State.REFUSED, reason));
    }

    private static AclDecision decide(Acls acls, String principal, String host, AclOperation operation) {
        return acls.decide(
                new AclClient(principal, () -> host), operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }
}
