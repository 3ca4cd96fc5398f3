package io.barnabas.tools.zookeeperbackup;

import io.barnabas.coordination.znode.BrokerProfileZNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The warnings of a plan: the losses that neither the backup nor the disks can make up for. */
final class Warnings {

    private static final List<String> OF_RESTORE = List.of(
            "Users, passwords, delegation tokens and ACLs that were revoked since the backup are valid again.",
            "Newer users, ACLs, quotas and settings are lost, also newer DENY rules.",
            "Erasures since the backup are forgotten, and open ones do not finish. Request them again.");

    private static final List<String> OF_REBUILD = List.of(
            "All ACLs are lost, also DENY rules. So are SCRAM users, delegation tokens and quotas.",
            "The settings of topics are lost, such as retention, cleanup.policy and min.insync.replicas.",
            "The dynamic settings of brokers and groups are lost, also the default of barnabas.encryption.",
            "The preferred leaders, the levels of features and the balancer's orders are lost.",
            "transaction.version is off. If it was on, as in a cluster that Barnabas has created, run this when all brokers"
                    + " are back: bin/kafka-features.sh --bootstrap-server HOST:PORT upgrade --feature transaction.version=2",
            "All erasures are forgotten, and open ones do not finish. Request them again.");

    private Warnings() {}

    static List<String> of(Evidence evidence) {
        boolean isRestore = evidence.backup().exists();
        List<String> warnings = new ArrayList<>(isRestore ? OF_RESTORE : OF_REBUILD);
        warnings.add(
                "The retention freeze does not stop programs that manage topics. Stop them: they may delete topics, or set"
                        + " their own retention. Committed offsets and transactional ids expire as usual.");
        List<Integer> apache = evidence.inventories().keySet().stream()
                .filter(broker -> !evidence.isOurs(broker))
                .toList();
        if (!apache.isEmpty()) {
            warnings.add("The brokers " + Evidence.ids(apache) + " are Apache's, so the inventories alone choose the"
                    + " leaders. If any broker has run since, take them again, or its newer records can be deleted.");
        }
        List<Integer> open = brokers(evidence, settings -> settings.hasAuthorizer() && settings.allowEveryone());
        if (!open.isEmpty()) {
            warnings.add(
                    "allow.everyone.if.no.acl.found=true on brokers " + Evidence.ids(open) + ": EVERY USER MAY READ,"
                            + " WRITE AND DELETE "
                            + (isRestore ? "each topic and group that has no ACL in the backup." : "everything.")
                            + " Add the ACLs before clients can connect.");
        } else if (!isRestore
                && !brokers(evidence, Inventory.Settings::hasAuthorizer).isEmpty()) {
            warnings.add(
                    "Without ACLs, only super.users have access. Brokers that are not among them cannot replicate.");
        }
        if (!evidence.lost().isEmpty()) {
            warnings.add("Records that only the lost brokers " + Evidence.ids(evidence.lost()) + " had are missing."
                    + (isRestore ? " Newer topics" : " Topics")
                    + " lack their replicas on those brokers, and can lack their last partitions.");
            warnings.add("Do not start a lost broker with its disks and Apache Kafka: it deletes those records and"
                    + " topics. To get them back, repeat these steps with its inventory before clients write.");
        }
        evidence.brokers().forEach(broker -> evidence
                .backup()
                .data(BrokerProfileZNode.path(broker.id()))
                .map(data -> BrokerProfileZNode.logDirs(broker.id(), data))
                .orElse(List.of())
                .stream()
                .filter(dir -> !broker.logDirs().contains(dir))
                .forEach(dir -> warnings.add(
                        "Broker " + broker.id() + " had the log directory " + dir + ", which its inventory lacks.")));
        return warnings;
    }

    private static List<Integer> brokers(Evidence evidence, Predicate<Inventory.Settings> filter) {
        return evidence.brokers().stream()
                .filter(broker -> filter.test(broker.settings()))
                .map(Inventory.Broker::id)
                .toList();
    }
}
