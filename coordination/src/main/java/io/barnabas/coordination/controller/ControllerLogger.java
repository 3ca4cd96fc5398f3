package io.barnabas.coordination.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.controller.ControllerContext;
import io.barnabas.controller.ControllerEvent;
import io.barnabas.controller.ControllerRecord;
import io.barnabas.controller.ReportedLog;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.EligibleReplicas;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.UncleanStart;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the lines of the controller's log that operators look for, like Apache Kafka. */
final class ControllerLogger {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.controller.KafkaController");

    private ControllerLogger() {}

    /** Logs the changes that the controller is about to handle. */
    static void on(int brokerId, ControllerEvent event, ControllerContext known) {
        if (!LOG.isInfoEnabled()) {
            return;
        }
        String prefix = "[Controller id=" + brokerId + "] ";
        if (event instanceof ControllerEvent.Startup e) {
            MetadataImage image = e.state().image();
            LOG.info(
                    "{}Taking over {} topics, all live brokers: {}",
                    prefix,
                    image.topicCount(),
                    list(image.brokers().keySet()));
        } else if (event instanceof ControllerEvent.FullStateDue e) {
            LOG.info("{}Sending the full state to brokers {}", prefix, list(e.brokers()));
        } else if (event instanceof ControllerEvent.BrokerChange e) {
            onBrokers(prefix, e.liveBrokers(), known.liveOrShuttingDownBrokers());
        } else if (event instanceof ControllerEvent.UncleanStarts e
                && e.starts().stream().anyMatch(UncleanStart::isRestore)) {
            LOG.warn(
                    "{}ZooKeeper was restored from a backup. Each partition gets a leader when its replicas have"
                            + " reported their logs. A majority is enough after a wait",
                    prefix);
        } else if (event instanceof ControllerEvent.UncleanStarts e) {
            LOG.info(
                    "{}Brokers that have started after an unclean shutdown or with an empty log directory: {}",
                    prefix,
                    list(e.starts().stream().map(UncleanStart::brokerId).toList()));
        } else if (event instanceof ControllerEvent.ControlledShutdown e) {
            LOG.info("{}Shutting down broker {}", prefix, e.brokerId());
        } else if (event instanceof ControllerEvent.DemotionsChanged e) {
            LOG.info("{}The demoted brokers are now {}", prefix, e.demoted());
        } else if (event instanceof ControllerEvent.AutoPreferredReplicaLeaderElection) {
            LOG.info("{}Processing automatic preferred replica leader election", prefix);
        } else if (event instanceof ControllerEvent.ReplicaLeaderElection e && e.partitions() != null) {
            String type = e.unclean() ? "UNCLEAN" : "PREFERRED";
            onElection(prefix, type, e.partitions(), "AdminClientTriggered");
        } else if (event instanceof ControllerEvent.LegacyPreferredElection e) {
            onElection(prefix, "PREFERRED", e.partitions(), "ZkTriggered");
        } else if (event instanceof ControllerEvent.ReassignmentsRequested e) {
            LOG.info("{}Requested reassignments: {}", prefix, new TreeMap<>(e.targets()));
        } else if (event instanceof ControllerEvent.LegacyReassignments e) {
            LOG.info("{}Reassignments in ZooKeeper: {}", prefix, new TreeMap<>(e.targets()));
        }
    }

    /** Logs the reassignments that leave Kafka's old znode without effect. Their author gets no response. */
    static void onRefusedReassignments(int brokerId, ControllerEvent event, List<ControllerRecord> records) {
        if (!(event instanceof ControllerEvent.LegacyReassignments)) {
            return;
        }
        Set<TopicPartition> refused = new TreeSet<>();
        Set<TopicPartition> accepted = new TreeSet<>();
        for (ControllerRecord record : records) {
            if (record instanceof ControllerRecord.LegacyReassignmentsDropped dropped) {
                refused.addAll(dropped.partitions());
            } else if (record instanceof ControllerRecord.AssignmentChanged changed) {
                changed.partitions()
                        .keySet()
                        .forEach(index -> accepted.add(new TopicPartition(changed.topic(), index)));
            }
        }
        refused.removeAll(accepted);
        if (!refused.isEmpty()) {
            LOG.warn(
                    "[Controller id={}] Refused the reassignments of {} in ZooKeeper. Request them with"
                            + " kafka-reassign-partitions.sh to see the reasons",
                    brokerId,
                    refused);
        }
    }

    /** Logs waiting partitions, and elections from outside the complete in-sync replicas. Call before the replay. */
    static void onElections(
            int brokerId, ControllerEvent event, List<ControllerRecord> records, ControllerContext known) {
        List<TopicPartition> waiting = new ArrayList<>();
        List<TopicPartition> awaitingLeader = new ArrayList<>();
        for (ControllerRecord record : records) {
            if (record instanceof ControllerRecord.PartitionChanged changed) {
                TopicPartition partition = changed.partition();
                int leader = changed.registration().leaderAndIsr().leader();
                EligibleReplicas before = known.trust().eligible(partition);
                String elected = "[Controller id={}] Elected broker {} for {}";
                if (leader == LeaderAndIsr.NO_LEADER) {
                    if (changed.eligible() != null && changed.eligible().awaitsLeader()) {
                        awaitingLeader.add(partition);
                    } else if (changed.eligible() != null
                            && !changed.eligible().unverified().isEmpty()) {
                        waiting.add(partition);
                    }
                } else if (changed.unclean()) {
                    LOG.warn(elected + " in an unclean election. Records may be lost", brokerId, leader, partition);
                } else if (before != null && before.unverified().contains(leader)) {
                    LOG.warn(
                            elected
                                    + (hasCompleteLog(event, partition, known)
                                            ? " after an unclean shutdown. No committed record is known to be lost{}"
                                            : ", although no replica is known to be complete. Possible data loss{}"),
                            brokerId,
                            leader,
                            partition,
                            event instanceof ControllerEvent.LogsReported logs ? describe(logs, partition) : "");
                } else if (before != null && before.eligible().contains(leader)) {
                    LOG.warn(
                            elected + " from its eligible leader replicas. It may lack acks=1 records",
                            brokerId,
                            leader,
                            partition);
                }
            }
        }
        if (!awaitingLeader.isEmpty()) {
            LOG.info(
                    "[Controller id={}] Partitions whose last leader has stopped with records that the other replicas may"
                            + " lack: {}, such as {}. They wait for it. kafka-doctor.sh --zookeeper says how to elect another",
                    brokerId,
                    awaitingLeader.size(),
                    awaitingLeader.get(0));
        }
        if (!waiting.isEmpty()) {
            LOG.warn(
                    "[Controller id={}] Partitions without a leader that have replicas which may have lost data: {}, such as"
                            + " {}. If they stay so, kafka-doctor.sh --zookeeper says which brokers they wait for",
                    brokerId,
                    waiting.size(),
                    waiting.get(0));
        }
    }

    private static boolean hasCompleteLog(ControllerEvent event, TopicPartition partition, ControllerContext known) {
        return event instanceof ControllerEvent.LogsReported logs
                && logs.reports().getOrDefault(partition, List.of()).stream()
                        .anyMatch(log -> known.trust().isComplete(log.end(), partition));
    }

    private static String describe(ControllerEvent.LogsReported logs, TopicPartition partition) {
        return logs.reports().getOrDefault(partition, List.of()).stream()
                .map(ReportedLog::end)
                .map(end ->
                        "broker " + end.brokerId() + " at offset " + end.endOffset() + " in epoch " + end.lastEpoch())
                .sorted()
                .collect(Collectors.joining(", ", ". The logs end on ", ""));
    }

    private static void onElection(String prefix, String type, Collection<?> partitions, String trigger) {
        LOG.info(
                "{}Starting replica leader election ({}) for partitions {} triggered by {}",
                prefix,
                type,
                list(partitions),
                trigger);
    }

    private static void onBrokers(
            String prefix, Collection<BrokerRegistration> live, Map<Integer, BrokerRegistration> known) {
        TreeSet<Integer> added = new TreeSet<>();
        TreeSet<Integer> bounced = new TreeSet<>();
        TreeSet<Integer> deleted = new TreeSet<>(known.keySet());
        TreeSet<Integer> all = new TreeSet<>();
        for (BrokerRegistration broker : live) {
            BrokerRegistration before = known.get(broker.id());
            all.add(broker.id());
            deleted.remove(broker.id());
            if (before == null) {
                added.add(broker.id());
            } else if (before.epoch() != broker.epoch()) {
                bounced.add(broker.id());
            }
        }
        LOG.info(
                "{}Newly added brokers: {}, deleted brokers: {}, bounced brokers: {}, all live brokers: {}",
                prefix,
                list(added),
                list(deleted),
                list(bounced),
                list(all));
    }

    private static String list(Collection<?> elements) {
        return elements.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
