package io.barnabas.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.AlterPartitionRequestData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.metadata.TopicAssignment;
import io.barnabas.metadata.UncleanStart;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A change that the controller learns of, or a request to it. */
public sealed interface ControllerEvent {
    /** Decides what follows. It reads the controller's state and does not change it. */
    Decision decide(KafkaController controller);

    /** This broker was elected and has read the state of the cluster, or has read it again after an error. */
    record Startup(ClusterState state) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.brokerChanges.onStartup(state);
        }
    }

    /** The set of registered brokers has changed. */
    record BrokerChange(List<BrokerRegistration> liveBrokers) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.brokerChanges.onBrokerChange(liveBrokers);
        }
    }

    /** Brokers have registered. It comes before their {@link BrokerChange}. */
    record StartsPublished(BrokerStarts starts) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.brokerChanges.onStartsPublished(starts);
        }
    }

    /** Follow-up: brokers have started uncleanly, so their replicas must not count as complete any more. */
    record UncleanStarts(List<UncleanStart> starts) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.brokerChanges.onUncleanStarts(starts);
        }
    }

    /** Follow-up: the states show these unclean starts, so their marks can be deleted. */
    record UncleanStartsRecorded(Set<String> marks) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.brokerChanges.onUncleanStartsRecorded(marks);
        }
    }

    /** Follow-up: these partitions have been written without a leader. An eligible replica may be online. */
    record PartitionsLeaderless(Set<TopicPartition> partitions) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.brokerChanges.onLeaderless(partitions);
        }
    }

    /**
     * Replicas of leaderless partitions have said where their logs end.
     *
     * @param overdue the partitions that have waited long enough for their other candidates
     */
    record LogsReported(Map<TopicPartition, List<ReportedLog>> reports, Set<TopicPartition> overdue)
            implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.elections.onLogsReported(reports, overdue);
        }
    }

    /** The min.insync.replicas of these partitions may have changed. */
    record MinIsrChanged(List<TopicPartition> partitions, MinIsrSettings settings) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.elections.onMinIsrLowered(partitions.stream()
                    .filter(partition -> controller.tracker().isLowered(partition, settings))
                    .toList());
        }
    }

    /** A broker is about to leave and asks that its leaderships be moved. */
    record ControlledShutdown(int brokerId, long brokerEpoch) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.brokerChanges.onControlledShutdown(brokerId, brokerEpoch);
        }
    }

    /** Brokers have reported failed log directories. They do not report which replicas are affected. */
    record LogDirEventNotification(Set<String> notifications, Set<Integer> brokers) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.brokerChanges.onLogDirEvents(notifications, brokers);
        }
    }

    /**
     * The response to a request that was sent to one registration of a broker. It is dropped if the broker has registered again since,
     * because it would be taken for the response to a newer request.
     */
    record ResponseOf(int brokerId, long brokerEpoch, ControllerEvent response) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            BrokerRegistration broker =
                    controller.context().liveOrShuttingDownBrokers().get(brokerId);
            return broker != null && broker.epoch() == brokerEpoch ? response.decide(controller) : Decision.NONE;
        }
    }

    /** A broker has answered LeaderAndIsr. The offline replicas are in a failed log directory. */
    record LeaderAndIsrResponseReceived(int brokerId, Set<TopicPartition> online, Set<TopicPartition> offline)
            implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.brokerChanges.onLeaderAndIsrResponse(brokerId, online, offline);
        }
    }

    /** Follow-up: replicas of a broker are on failed directories now, or not any more. */
    record ReplicaAvailabilityChanged(int brokerId, Set<TopicPartition> lost, Set<TopicPartition> found)
            implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.brokerChanges.onReplicaAvailabilityChanged(this);
        }
    }

    /** Follow-up: these brokers have started or restarted. */
    record BrokerStartup(Set<Integer> brokers) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.brokerChanges.onBrokerStartup(brokers);
        }
    }

    /** Follow-up: these brokers have stopped. */
    record BrokerFailure(Set<Integer> brokers) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.brokerChanges.onBrokerFailure(brokers);
        }
    }

    /** Follow-up: a new controller looks for in-sync replicas that have restarted while no controller was active. */
    record BrokersRestarted() implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.brokerChanges.onBrokersRestarted();
        }
    }

    /** Follow-up: a new controller elects leaders for the partitions that have none. */
    record LeadersMissing() implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.brokerChanges.onLeadersMissing();
        }
    }

    /** Follow-up: a new controller removes failed brokers from the other in-sync sets. */
    record FollowersMissing() implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.brokerChanges.onFollowersMissing();
        }
    }

    /** It is the turn of these brokers to get the full state. See {@link FullStates}. */
    record FullStateDue(Set<Integer> brokers) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.brokerChanges.onFullStateDue(brokers);
        }
    }

    /** A write has failed, and the store has these states. Some of them may be from that write. */
    record PartitionsReread(Map<TopicPartition, PartitionRegistration> states) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.elections.onPartitionsReread(states);
        }
    }

    /** A leader requests another ISR. */
    record AlterPartitionReceived(AlterPartitionRequestData request, short version) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.alterPartition.decide(request, version);
        }
    }

    /** Leaders that predate AlterPartition have changed the ISR and written these states themselves. */
    record IsrChangeNotification(Set<String> notifications, Map<TopicPartition, PartitionRegistration> states)
            implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.elections.onIsrChanges(this);
        }
    }

    /**
     * A client requests elections.
     *
     * @param partitions null for all
     * @param reports the logs by which an unclean election chooses
     */
    record ReplicaLeaderElection(
            @Nullable Set<TopicPartition> partitions, boolean unclean, Map<TopicPartition, List<ReportedLog>> reports)
            implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.elections.onElection(this);
        }
    }

    /** An operator has requested preferred leaders in Kafka's old znode. */
    record LegacyPreferredElection(Set<TopicPartition> partitions) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.elections.onLegacyPreferredElection(partitions);
        }
    }

    /**
     * It is time to check whether the preferred replicas lead.
     *
     * @param imbalancePercentage leader.imbalance.per.broker.percentage, 0 to 100
     */
    record AutoPreferredReplicaLeaderElection(int imbalancePercentage) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.elections.onRebalance(imbalancePercentage);
        }
    }

    /** These replicas of the broker, and no others, have damaged logs now. */
    record DamageReported(int brokerId, Set<TopicPartition> damaged) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return new Decision(List.of(new ControllerRecord.DamageObserved(brokerId, damaged)), List.of(), List.of());
        }
    }

    /** These brokers, and no others, are demoted now. */
    record DemotionsChanged(Set<Integer> demoted) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.elections.onDemotionsChanged(demoted);
        }
    }

    /** It is time for demoted brokers to hand these partitions over, if they still have these partition epochs. */
    record HandoversDue(Map<TopicPartition, Integer> partitionEpochs) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.elections.onHandoversDue(partitionEpochs);
        }
    }

    /** These topics allow unclean elections: a replica outside the ISR may lead if no other is left. */
    record UncleanLeaderElectionEnabled(Set<String> topics, Map<TopicPartition, List<ReportedLog>> reports)
            implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.elections.onUncleanElectionEnabled(topics, reports);
        }
    }

    /** The set of topics has changed. The event contains the assignments of the new ones. */
    record TopicChange(Set<String> topics, List<TopicAssignment> newTopics) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.topics.onChange(topics, newTopics);
        }
    }

    /** A topic's assignment has changed. Partitions may have been added. */
    record PartitionModifications(TopicAssignment topic) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.topics.onPartitionModifications(topic);
        }
    }

    /** These topics are marked for deletion. */
    record TopicDeletion(Set<String> topics) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.topicDeletion.onMarked(topics);
        }
    }

    /** A broker has answered a StopReplica that deletes. */
    record StopReplicaResponseReceived(int brokerId, Map<TopicPartition, Errors> outcome) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller
                    .topicDeletion
                    .onStopReplicaResponse(brokerId, outcome)
                    .and(controller.reassignment.onStopReplicaResponse(brokerId, outcome.keySet()));
        }
    }

    /** Follow-up: these partitions have been assigned for the first time. */
    record NewPartitions(Set<TopicPartition> partitions) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.topics.onNewPartitions(partitions);
        }
    }

    /** Follow-up: blocked topic deletions may be able to continue. */
    record ResumeTopicDeletions() implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.topicDeletion.resume();
        }
    }

    /** A client requests other replicas. An empty target cancels a reassignment. */
    record ReassignmentsRequested(Map<TopicPartition, Optional<List<Integer>>> targets) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.reassignment.onRequested(targets);
        }
    }

    /** The content of Kafka's old reassignment znode. Empty when there is none. */
    record LegacyReassignments(Map<TopicPartition, List<Integer>> targets) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.reassignment.onLegacy(targets);
        }
    }

    /** Follow-up: a new controller takes up the reassignments it has found. */
    record ReassignmentsResumed() implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.reassignment.onFailover();
        }
    }

    /** Follow-up: in-sync sets or brokers have changed, so these reassignments may be complete. */
    record ReassignmentsProgressed(Set<TopicPartition> partitions) implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.reassignment.onProgressed(partitions);
        }
    }

    /** Follow-up: removed replicas have been deleted, so that reassignments can finish. */
    record ReassignmentsCompleted() implements ControllerEvent {
        @Override
        public Decision decide(KafkaController controller) {
            return controller.reassignment.onCompleted();
        }
    }
}
