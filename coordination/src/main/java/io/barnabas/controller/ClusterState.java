package io.barnabas.controller;

import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.EligibleReplicas;
import io.barnabas.metadata.MetadataImage;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The state of the cluster with which a new controller begins.
 *
 * @param controllerEpoch the epoch it was elected to
 * @param image the registered brokers with their epochs, and all topics as the store has them
 * @param topicsToDelete topics marked for deletion
 * @param runningBrokers the brokers that have been registered for so long that an earlier controller has informed them. A
 *     wrong guess changes only the order in which a broker learns the state
 * @param starts the starts of all brokers, live or not
 * @param eligible the eligible replicas that were written with the states in the image
 * @param lastOwnEpoch the epoch of the last controller that was not one of Apache's brokers
 * @param complete whether every topic could be read; if not, brokers must not treat missing topics as deleted
 * @param demoted the brokers that lead only where no other in-sync replica can
 */
public record ClusterState(
        int controllerEpoch,
        MetadataImage image,
        Set<String> topicsToDelete,
        Set<Integer> runningBrokers,
        BrokerStarts starts,
        Map<TopicPartition, EligibleReplicas> eligible,
        int lastOwnEpoch,
        boolean complete,
        Set<Integer> demoted) {
    public ClusterState {
        // Sorted, because a copy of Set.copyOf iterates in a different order in every process.
        topicsToDelete = Collections.unmodifiableSet(new TreeSet<>(topicsToDelete));
        runningBrokers = Set.copyOf(runningBrokers);
    }
}
