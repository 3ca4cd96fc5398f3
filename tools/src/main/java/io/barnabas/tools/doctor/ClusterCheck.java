package io.barnabas.tools.doctor;

import io.barnabas.coordination.zookeeper.ClusterSnapshot;
import io.barnabas.coordination.zookeeper.ClusterSnapshot.Partition;
import io.barnabas.diagnosis.Redundancy;
import io.barnabas.diagnosis.Redundancy.Outage;
import io.barnabas.metadata.ConfigEntity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Checks whether a cluster can do without one broker now.
 *
 * @param defaultMinIsr min.insync.replicas of topics without their own
 * @param compactsByDefault whether topics without their own cleanup.policy are compacted
 * @param holdsTombstones barnabas.log.cleaner.hold.enable
 */
record ClusterCheck(
        ClusterSnapshot cluster, int brokerId, int defaultMinIsr, boolean compactsByDefault, boolean holdsTombstones) {
    private static final int NAMES_SHOWN = 5;

    /** Before the first broker is replaced, the cluster has no balancer. */
    private static final String ADD_REPLICAS =
            "If a broker runs Barnabas already, kafka-balance.sh --replication-factor N"
                    + " --topic NAME adds replicas. Otherwise use kafka-reassign-partitions.sh.";

    void run(List<Finding> findings) {
        if (cluster.migrating()) {
            findings.add(Finding.fail(
                    "A migration to KRaft has started (/migration)", "Keep Apache Kafka, or revert the migration."));
        }
        if (cluster.controller().isEmpty() && !cluster.brokers().isEmpty()) {
            findings.add(Finding.fail(
                    "The cluster has no controller", "Look for the cause in controller.log of the brokers."));
        }
        partitions(each -> each.assignment().isBeingReassigned())
                .ifPresent(names -> findings.add(Finding.fail(
                        "Being reassigned: " + names,
                        "Wait until kafka-reassign-partitions.sh --list shows nothing.")));
        partitions(this::isUnderReplicated)
                .ifPresent(names -> findings.add(Finding.fail(
                        "Under-replicated: " + names, "Start all other brokers, and wait until they have caught up.")));
        if (holdsTombstones) {
            absentReplicas(findings);
        }
        if (!cluster.isLive(brokerId)) {
            findings.add(Finding.warn("Broker " + brokerId + " is not running"));
        } else if (cluster.brokers().size() == 1) {
            findings.add(
                    Finding.warn("Broker " + brokerId + " is the only one: the cluster is down while it is replaced"));
        } else {
            stopping(findings);
        }
    }

    private void absentReplicas(List<Finding> findings) {
        Map<Integer, List<String>> byBroker = new TreeMap<>();
        for (Partition partition : cluster.partitions()) {
            for (int id : partition.assignment().replicas()) {
                if (id != brokerId && !cluster.isLive(id) && isCompacted(partition)) {
                    byBroker.computeIfAbsent(id, first -> new ArrayList<>())
                            .add(partition.name().toString());
                }
            }
        }
        byBroker.forEach(
                (id, names) -> findings.add(
                        Finding.warn(
                                "Broker " + id + " is not running, so Barnabas would hold the tombstones of "
                                        + firstOf(names).orElseThrow(),
                                "These logs would grow. If it will never return, move its replicas away with kafka-reassign-partitions.sh.")));
    }

    private boolean isCompacted(Partition partition) {
        String own =
                cluster.config(ConfigEntity.topic(partition.name().topic())).get("cleanup.policy");
        return own == null ? compactsByDefault : own.contains("compact");
    }

    private void stopping(List<Finding> findings) {
        String without = " while broker " + brokerId + " is stopped: ";
        partitions(each -> outage(each) == Outage.OFFLINE)
                .ifPresent(names -> findings.add(
                        Finding.fail("Offline" + without + names, "They need another in-sync replica.", ADD_REPLICAS)));
        partitions(each -> outage(each) == Outage.WRITES)
                .ifPresent(names -> findings.add(Finding.fail(
                        "No writes with acks=all" + without + names,
                        "They need more in-sync replicas than min.insync.replicas. Add replicas, or lower the setting.",
                        ADD_REPLICAS)));
        if (cluster.controller().equals(Optional.of(brokerId))) {
            findings.add(Finding.warn(
                    "Broker " + brokerId + " is the controller",
                    "If you replace it last, the controller moves only once."));
        }
    }

    /**
     * Whether a replica is out of sync. The checked broker does not count if it is stopped, because that is no reason to keep it stopped.
     */
    private boolean isUnderReplicated(Partition partition) {
        List<Integer> inSync = inSync(partition);
        return partition.assignment().originReplicas().stream()
                .anyMatch(id -> !inSync.contains(id) && (id != brokerId || cluster.isLive(id)));
    }

    private Outage outage(Partition partition) {
        String own =
                cluster.config(ConfigEntity.topic(partition.name().topic())).get("min.insync.replicas");
        int minIsr;
        try {
            minIsr = own == null ? defaultMinIsr : Integer.parseInt(own.trim());
        } catch (NumberFormatException e) {
            // The check of the znodes names this topic.
            minIsr = defaultMinIsr;
        }
        return new Redundancy(partition.assignment().replicas().size(), inSync(partition), minIsr).without(brokerId);
    }

    /** Returns the live members of the ISR. The last member stays in the ISR when its broker dies. */
    private List<Integer> inSync(Partition partition) {
        return partition.isr().stream().filter(cluster::isLive).toList();
    }

    /** The first names of the matching partitions; empty if there are none. */
    private Optional<String> partitions(Predicate<Partition> matches) {
        return firstOf(cluster.partitions().stream()
                .filter(matches)
                .map(each -> each.name().toString())
                .toList());
    }

    /** The first of these names, and the number of the others; empty if there are none. */
    static Optional<String> firstOf(List<String> names) {
        int more = names.size() - NAMES_SHOWN;
        return names.stream()
                .limit(NAMES_SHOWN)
                .reduce((left, right) -> left + ", " + right)
                .map(shown -> more > 0 ? shown + " and " + more + " more" : shown);
    }
}
