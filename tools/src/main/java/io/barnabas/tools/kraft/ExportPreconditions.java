package io.barnabas.tools.kraft;

import io.barnabas.balancer.BalancerState;
import io.barnabas.common.Quantities;
import io.barnabas.common.TopicPartition;
import io.barnabas.coordination.export.ExportFence;
import io.barnabas.coordination.export.StoppedCluster;
import io.barnabas.coordination.export.StoppedCluster.Partition;
import io.barnabas.coordination.export.StoppedCluster.Topic;
import io.barnabas.metadata.Erasure;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks the preconditions of an export: no running broker, no work in progress that KRaft would not finish, and replicas that it can
 * trust.
 */
final class ExportPreconditions {

    private ExportPreconditions() {}

    /** Adds the reasons why the cluster does not count as stopped. */
    static void addIfRunning(ExportPlan plan, ExportFence fence) {
        for (int broker : fence.registeredBrokers()) {
            plan.refuse(
                    "Brokers are registered in ZooKeeper",
                    broker,
                    "Stop all brokers cleanly. A broker that was killed must start and stop once more.");
        }
        if (fence.isOutdated()) {
            plan.refuse(
                    "A broker has run since the export, so the snapshot is outdated",
                    fence.clusterId(),
                    "Undo the export, and begin again.");
        }
    }

    /**
     * Returns the replicas that KRaft may elect. A lost broker is none of them, because it may come back with an empty disk.
     *
     * @return empty if no complete replica is left
     */
    static List<Integer> isr(Partition partition, Set<Integer> lost) {
        List<Integer> replicas = partition.assignment().replicas();
        if (partition.state() == null) {
            return replicas;
        }
        Predicate<Integer> remains = id -> replicas.contains(id) && !lost.contains(id);
        List<Integer> isr = partition.state().isr().stream().filter(remains).toList();
        return isr.isEmpty() && partition.eligible() != null
                ? partition.eligible().eligible().stream().filter(remains).toList()
                : isr;
    }

    static void addOfTopic(ExportPlan plan, Topic topic, Set<Integer> lost) {
        if (topic.id().isEmpty()) {
            plan.refuseUntilRun(
                    "Topics have no id",
                    topic.name(),
                    "let them run once with inter.broker.protocol.version 2.8 or newer.");
        }
        for (Partition partition : topic.partitions()) {
            if (partition.assignment().isBeingReassigned()) {
                addReassignment(plan, partition.name());
            }
            if (partition.eligible() != null
                    && !lost.containsAll(partition.eligible().unverified())) {
                plan.refuseUntilRun(
                        "Partitions have unverified replicas, which may lack records",
                        partition.name(),
                        "wait until all replicas are in sync. Name a broker that is gone in --lost.");
            } else if (isr(partition, lost).isEmpty()) {
                plan.refuseUntilRun(
                        "Partitions have no complete replica left",
                        partition.name(),
                        "give them a leader, or delete their topics. kafka-doctor.sh says how.");
            } else if (partition.state() != null
                    && lost.containsAll(partition.state().isr())) {
                plan.loseRecords(partition.name() + ": those that only its lost leader has acknowledged, with acks=1."
                        + " Only its disk shows how many.");
            }
        }
    }

    private static void addReassignment(ExportPlan plan, TopicPartition partition) {
        plan.refuseUntilRun("Partitions are being reassigned", partition, "let the reassignments end, or cancel them.");
    }

    static void addOfCluster(ExportPlan plan, StoppedCluster cluster) {
        cluster.migrationController()
                .ifPresent(id -> plan.refuse(
                        "An online migration has given the metadata to a KRaft controller",
                        id,
                        "Finish or revert that migration, as Apache Kafka's documentation describes."));
        cluster.requestedReassignments().forEach(partition -> addReassignment(plan, partition));
        cluster.topicsToDelete()
                .forEach(topic -> plan.refuseUntilRun("Topics are being deleted", topic, "let the deletions end."));
        cluster.uncleanStarts()
                .forEach(name -> plan.refuseUntilRun(
                        "No controller has acted on unclean starts", name, "wait until all replicas are in sync."));
        cluster.groupsInZooKeeper()
                .forEach(group -> plan.lose("Offsets that Kafka 0.8's consumers keep in ZooKeeper", group));
        addOfBalancer(plan, cluster.balancer());
        cluster.erasures().forEach(erasure -> addErasure(plan, erasure));
    }

    private static void addOfBalancer(ExportPlan plan, BalancerState balancer) {
        String cure = "let the balancer finish, or cancel its moves with kafka-balance.sh.";
        balancer.moves().forEach(move -> plan.refuseUntilRun("The balancer has moves", move.partition(), cure));
        Stream.concat(
                        balancer.throttleRates().keySet().stream(),
                        balancer.throttledReplicas().stream().map(BalancerState.ThrottledReplica::broker))
                .forEach(broker -> plan.refuseUntilRun("The balancer throttles brokers", broker, cure));
        balancer.orders().drained().forEach(id -> plan.lose("Drained brokers get new replicas again", id));
        balancer.demotions()
                .brokers()
                .forEach(id -> plan.lose("Demoted brokers lead again, and reordered replicas keep their order", id));
    }

    private static void addErasure(ExportPlan plan, StoppedCluster.Receipts receipts) {
        Erasure erasure = receipts.erasure();
        if (erasure.state() == Erasure.State.OPEN) {
            plan.refuseUntilRun(
                    "Erasures are open", erasure.id(), "wait until kafka-erase.sh shows that they have ended.");
            return;
        }
        String heading = "The receipts of erasures are lost. Keep this output";
        plan.add(
                heading,
                "%s: %s at %s, %s, requested by %s at %s, reference \"%s\""
                        .formatted(
                                erasure.id(),
                                erasure.state(),
                                Instant.ofEpochMilli(erasure.endedMs()),
                                Quantities.count(erasure.keys(), "key"),
                                erasure.principal(),
                                Instant.ofEpochMilli(erasure.createdMs()),
                                erasure.reference()));
        if (!erasure.formerlyTiered().isEmpty()) {
            plan.add(heading, "  " + Erasure.tierCaveat(erasure.formerlyTiered()));
        }
        receipts.reports().forEach((broker, report) -> report.receipts()
                .forEach((partition, receipt) -> plan.add(
                        heading,
                        "  " + partition + " on broker " + broker + ": "
                                + Quantities.count(receipt.removedRecords(), "record") + " removed, "
                                + (receipt.isConfirmed()
                                        ? "confirmed at " + Instant.ofEpochMilli(receipt.confirmedMs())
                                        : "not confirmed"))));
    }
}
