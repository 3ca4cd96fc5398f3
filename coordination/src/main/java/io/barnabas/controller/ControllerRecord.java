package io.barnabas.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.EligibleReplicas;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.metadata.TopicAssignment;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One change of the controller's state. Only {@link #replay} changes a {@link ControllerContext}. */
public sealed interface ControllerRecord {
    /** Applies the change. */
    void replay(ControllerContext context);

    /** A record that must be in the store, fenced by the controller epoch, before it is replayed. */
    sealed interface Persisted extends ControllerRecord {
        /** Calls the visitor's method for this kind of record. */
        void accept(Visitor visitor);

        /** Has a method for every record, so that a forgotten one does not compile. Java 17 has no switch over types. */
        interface Visitor {
            void on(PartitionCreated record);

            void on(PartitionChanged record);

            void on(TopicRemoved record);

            void on(TopicDeletionRefused record);

            void on(AssignmentChanged record);

            void on(LegacyReassignmentsDropped record);

            void on(LegacyElectionsHeld record);

            void on(NotificationsHandled record);
        }
    }

    /** A record that is not written to the store: it is already there, or it matters only during this controller's term. */
    sealed interface Observed extends ControllerRecord {}

    /** A partition has its first leader. */
    record PartitionCreated(TopicPartition partition, PartitionRegistration registration) implements Persisted {
        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }

        @Override
        public void replay(ControllerContext context) {
            context.create(partition, registration.withPartitionEpoch(LeaderAndIsr.INITIAL_PARTITION_EPOCH));
        }
    }

    /**
     * A partition has another leader or ISR.
     *
     * @param registration the new state, which still carries the partition epoch that it is based on
     * @param unclean whether the leader was elected although other replicas may have more
     * @param eligible the replicas that {@link EligibleReplicaTracker} has added; null if the new state has none
     */
    record PartitionChanged(
            TopicPartition partition,
            PartitionRegistration registration,
            boolean unclean,
            @Nullable EligibleReplicas eligible)
            implements Persisted {
        public PartitionChanged(TopicPartition partition, PartitionRegistration registration) {
            this(partition, registration, false, null);
        }

        PartitionChanged with(LeaderAndIsr state, @Nullable EligibleReplicas replicas) {
            return new PartitionChanged(
                    partition, new PartitionRegistration(state, registration.controllerEpoch()), unclean, replicas);
        }

        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }

        @Override
        public void replay(ControllerContext context) {
            context.put(
                    partition,
                    registration.withPartitionEpoch(registration.leaderAndIsr().partitionEpoch() + 1));
            context.trust().setEligible(partition, eligible);
        }
    }

    /** All replicas of a topic are deleted. The topic, its configuration and its deletion mark are removed. */
    record TopicRemoved(String topic) implements Persisted {
        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }

        @Override
        public void replay(ControllerContext context) {
            context.forget(topic);
        }
    }

    /** The deletion mark is removed. The topic stays if it exists. */
    record TopicDeletionRefused(String topic) implements Persisted {
        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }

        @Override
        public void replay(ControllerContext context) {
            context.unmarkForDeletion(topic);
        }
    }

    /** Some partitions of a topic have other replicas or other target replicas. Written before any partition state. */
    record AssignmentChanged(String topic, Map<Integer, ReplicaAssignment> partitions) implements Persisted {
        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }

        @Override
        public void replay(ControllerContext context) {
            context.changeAssignment(topic, partitions);
        }
    }

    /** Reassignments from Kafka's old znode that are complete or impossible. They are removed from the znode. */
    record LegacyReassignmentsDropped(Set<TopicPartition> partitions) implements Persisted {
        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }

        @Override
        public void replay(ControllerContext context) {
            context.dropLegacyReassignments(partitions);
        }
    }

    /** The elections that an operator requested in Kafka's old znode are done, and the znode is deleted. */
    record LegacyElectionsHeld() implements Persisted {
        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }

        @Override
        public void replay(ControllerContext context) {
            // Only the znode changes.
        }
    }

    /** Notifications of brokers have been handled, and their znodes are deleted. */
    record NotificationsHandled(Kind kind, Set<String> names) implements Persisted {
        @Override
        public void accept(Visitor visitor) {
            visitor.on(this);
        }

        @Override
        public void replay(ControllerContext context) {
            if (kind == Kind.UNCLEAN_START) {
                context.trust().onUncleanStartsHandled();
            }
        }

        /** The type of a notification. */
        public enum Kind {
            ISR_CHANGE,
            LOG_DIR_EVENT,
            UNCLEAN_START
        }
    }

    record StateLoaded(ClusterState state) implements Observed {
        @Override
        public void replay(ControllerContext context) {
            context.load(state);
        }
    }

    record BrokersObserved(List<BrokerRegistration> liveBrokers) implements Observed {
        @Override
        public void replay(ControllerContext context) {
            context.observe(liveBrokers);
        }
    }

    record StartsObserved(BrokerStarts starts) implements Observed {
        @Override
        public void replay(ControllerContext context) {
            context.observe(starts, context.controllerEpoch());
        }
    }

    record BrokerShuttingDown(int brokerId) implements Observed {
        @Override
        public void replay(ControllerContext context) {
            context.shutDown(brokerId);
        }
    }

    record DamageObserved(int brokerId, Set<TopicPartition> damaged) implements Observed {
        @Override
        public void replay(ControllerContext context) {
            context.setDamaged(brokerId, damaged);
        }
    }

    record DemotionsObserved(Set<Integer> demoted) implements Observed {
        @Override
        public void replay(ControllerContext context) {
            context.setDemoted(demoted);
        }
    }

    /** These brokers are sent the full state now. */
    record FullStateSent(Set<Integer> brokers) implements Observed {
        @Override
        public void replay(ControllerContext context) {
            brokers.forEach(context.fullStates()::remove);
        }
    }

    /** A state that was found in the store. Leaders of the time before AlterPartition write their states themselves. */
    record PartitionObserved(TopicPartition partition, PartitionRegistration registration) implements Observed {
        @Override
        public void replay(ControllerContext context) {
            context.put(partition, registration);
            context.trust().setEligible(partition, null);
        }
    }

    /** These replicas of a broker, and no others, are on directories that have failed. */
    record ReplicasOffline(int brokerId, Set<TopicPartition> partitions) implements Observed {
        @Override
        public void replay(ControllerContext context) {
            context.setReplicasOffline(brokerId, partitions);
        }
    }

    /** A new topic, or further partitions of a topic, were found in the store. */
    record TopicObserved(TopicAssignment topic) implements Observed {
        @Override
        public void replay(ControllerContext context) {
            context.put(topic);
        }
    }

    /** A topic vanished from the store without the controller. */
    record TopicForgotten(String topic) implements Observed {
        @Override
        public void replay(ControllerContext context) {
            context.forget(topic);
        }
    }

    record TopicDeletionQueued(String topic) implements Observed {
        @Override
        public void replay(ControllerContext context) {
            context.markForDeletion(topic);
        }
    }

    record ReplicaDeletionChanged(PartitionAndReplica replica, ReplicaState state) implements Observed {
        @Override
        public void replay(ControllerContext context) {
            context.setDeletion(replica, state);
        }
    }

    /** A replica that could not be deleted may be tried again. */
    record ReplicaDeletionRetried(PartitionAndReplica replica) implements Observed {
        @Override
        public void replay(ControllerContext context) {
            context.removeDeletion(replica);
        }
    }

    /**
     * The target replicas of a reassignment are in sync, and one of them leads. Brokers already see the target as the
     * replicas. The store keeps the removed ones until they are deleted, so that a new controller can continue.
     *
     * @param removing live brokers that have to delete their replica first
     */
    record ReassignmentCompleting(TopicPartition partition, List<Integer> target, Set<Integer> removing)
            implements Observed {
        @Override
        public void replay(ControllerContext context) {
            context.completeReassignment(partition, target, removing);
        }
    }

    /** A removed replica has been deleted, or its broker has been removed. */
    record RemovedReplicaGone(TopicPartition partition, int brokerId) implements Observed {
        @Override
        public void replay(ControllerContext context) {
            context.onRemovedReplicaGone(partition, brokerId);
        }
    }

    record LegacyReassignmentsObserved(Map<TopicPartition, List<Integer>> targets) implements Observed {
        @Override
        public void replay(ControllerContext context) {
            context.setLegacyReassignments(targets);
        }
    }
}
