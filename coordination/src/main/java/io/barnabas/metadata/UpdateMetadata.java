package io.barnabas.metadata;

import io.barnabas.common.Uuid;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataBroker;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataEndpoint;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataPartitionState;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataTopicState;
import io.barnabas.common.security.SecurityProtocol;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Translates between the image and the controller's UpdateMetadata request. No other class knows its structs. */
public final class UpdateMetadata {
    /** The type of a request that holds every topic there is (KIP-866, from version 8 on). */
    public static final byte TYPE_FULL = 2;

    private UpdateMetadata() {}

    /**
     * Returns the changes that a request makes to an image.
     *
     * @throws IllegalArgumentException if the number of a partition is out of range
     */
    public static MetadataDelta delta(MetadataImage image, UpdateMetadataRequestData request) {
        MetadataDelta delta = new MetadataDelta(image);
        delta.setController(request.controllerId());
        delta.setBrokers(
                request.liveBrokers().stream().map(UpdateMetadata::broker).toList());
        // Versions below 5 have one list of partitions, the others one per topic.
        request.ungroupedPartitionStates().forEach(state -> delta.setPartition(state.topicName(), partition(state)));
        Set<String> named = new HashSet<>();
        for (UpdateMetadataTopicState topic : request.topicStates()) {
            named.add(topic.topicName());
            if (!topic.topicId().equals(Uuid.ZERO_UUID)
                    && !topic.partitionStates().isEmpty()) {
                delta.setTopicId(topic.topicName(), topic.topicId());
            }
            topic.partitionStates().forEach(state -> delta.setPartition(topic.topicName(), partition(state)));
        }
        if (request.type() == TYPE_FULL) {
            image.topicNames().stream().filter(name -> !named.contains(name)).forEach(delta::removeTopic);
        }
        return delta;
    }

    private static PartitionImage partition(UpdateMetadataPartitionState state) {
        ReplicaAssignment assignment = ReplicaAssignment.of(state.replicas());
        List<Integer> isr = state.isr().equals(state.replicas()) ? assignment.replicas() : state.isr();
        LeaderAndIsr leaderAndIsr =
                new LeaderAndIsr(state.leader(), state.leaderEpoch(), isr, LeaderAndIsr.RECOVERED, state.zkVersion());
        return new PartitionImage(
                state.partitionIndex(),
                assignment,
                new PartitionRegistration(leaderAndIsr, state.controllerEpoch()),
                state.offlineReplicas(),
                PartitionImage.NO_ZXID);
    }

    private static BrokerRegistration broker(UpdateMetadataBroker broker) {
        List<EndPoint> endPoints = new ArrayList<>();
        for (UpdateMetadataEndpoint endpoint : broker.endpoints()) {
            SecurityProtocol protocol = SecurityProtocol.forId(endpoint.securityProtocol());
            // Before version 3 a listener has no name but that of its security protocol.
            String listener = endpoint.listener().isEmpty() ? protocol.name() : endpoint.listener();
            endPoints.add(new EndPoint(listener, protocol, endpoint.host(), endpoint.port()));
        }
        if (endPoints.isEmpty()) {
            endPoints.add(new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, broker.v0Host(), broker.v0Port()));
        }
        return new BrokerRegistration(
                broker.id(), endPoints, Optional.ofNullable(broker.rack()), -1, 0, BrokerRegistration.NO_EPOCH);
    }
}
