package io.barnabas.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.ReplicaAssignment;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The controller's counts of brokers, topics and partitions.
 *
 * @param brokers live brokers
 * @param topics all topics, also those that are being deleted
 * @param partitions their partitions
 * @param offlinePartitions partitions without a live leader
 * @param notPreferredLeaders partitions that their preferred replica does not lead
 * @param deletions topics and replicas that are queued for deletion
 * @param blockedDeletions the deletions among them that wait for a broker
 */
public record ClusterCounts(
        int brokers,
        int topics,
        int partitions,
        int offlinePartitions,
        int notPreferredLeaders,
        Deletions deletions,
        Deletions blockedDeletions) {
    /** Numbers of topics and replicas. */
    public record Deletions(int topics, int replicas) {
        private static final Deletions NONE = new Deletions(0, 0);
    }

    /** The counts of a cluster of which nothing is known: all 0. */
    public static final ClusterCounts NONE = new ClusterCounts(0, 0, 0, 0, 0, Deletions.NONE, Deletions.NONE);

    /** Counts the brokers, topics and partitions in the context. The cost is proportional to the number of partitions. */
    public static ClusterCounts of(ControllerContext context) {
        int partitions = 0;
        int offline = 0;
        int notPreferred = 0;
        MetadataImage image = context.image();
        for (String name : image.topicNames()) {
            List<PartitionImage> states =
                    Objects.requireNonNull(image.topic(name)).partitions();
            partitions += states.size();
            if (context.isQueuedForDeletion(name)) {
                continue;
            }
            for (PartitionImage state : states) {
                if (state.registration() != null) {
                    offline +=
                            context.isReplicaPresent(state.leader(), new TopicPartition(name, state.partitionIndex()))
                                    ? 0
                                    : 1;
                    notPreferred += isPreferred(state, context.demotedBrokers()) ? 0 : 1;
                }
            }
        }
        return new ClusterCounts(
                context.liveOrShuttingDownBrokers().size(),
                image.topicCount(),
                partitions,
                offline,
                notPreferred,
                deletions(context),
                blockedDeletions(context));
    }

    /** Whether the preferred replica leads. A replica that a reassignment adds need not lead before it is in sync, and a demoted one not at all. */
    private static boolean isPreferred(PartitionImage state, Set<Integer> demoted) {
        ReplicaAssignment assignment = state.assignment();
        int preferred = assignment.replicas().isEmpty()
                ? state.leader()
                : assignment.replicas().get(0);
        return state.leader() == preferred
                || demoted.contains(preferred)
                || (assignment.addingReplicas().contains(preferred)
                        && !state.isr().contains(preferred));
    }

    private static Deletions deletions(ControllerContext context) {
        int replicas = 0;
        for (String topic : context.topicsToDelete()) {
            for (TopicPartition partition : context.partitionsOf(topic)) {
                for (int broker : context.replicas(partition)) {
                    ReplicaState state = context.deletion(new PartitionAndReplica(partition, broker))
                            .orElse(null);
                    replicas += state == ReplicaState.DELETION_SUCCESSFUL ? 0 : 1;
                }
            }
        }
        return new Deletions(context.topicsToDelete().size(), replicas);
    }

    private static Deletions blockedDeletions(ControllerContext context) {
        Set<String> topics = new HashSet<>();
        int replicas = 0;
        for (String topic : context.topicsToDelete()) {
            for (TopicPartition partition : context.partitionsOf(topic)) {
                for (int broker : context.replicas(partition)) {
                    // The deletion of a replica does not even start while its broker is down.
                    if (context.deletion(new PartitionAndReplica(partition, broker))
                            .map(state -> state == ReplicaState.DELETION_INELIGIBLE)
                            .orElse(!context.isLiveOrShuttingDown(broker))) {
                        topics.add(topic);
                        replicas++;
                    }
                }
            }
        }
        return new Deletions(topics.size(), replicas);
    }
}
