package io.barnabas.metadata;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataBroker;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataEndpoint;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataPartitionState;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataTopicState;
import io.barnabas.common.security.SecurityProtocol;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/** Translates between the image and the controller's UpdateMetadata request. No other class knows its structs. */
public final class UpdateMetadata {
    /** The type of a request that holds every topic there is (KIP-866, from version 8 on). */
    private static final byte TYPE_FULL = 2;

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
            for (UpdateMetadataPartitionState state : topic.partitionStates()) {
                delta.setPartition(topic.topicName(), partition(state));
                if (state.leader() == LeaderAndIsr.LEADER_DURING_DELETE
                        && !topic.topicId().equals(Uuid.ZERO_UUID)) {
                    delta.addDeletion(topic.topicId(), new TopicPartition(topic.topicName(), state.partitionIndex()));
                }
            }
        }
        if (request.type() == TYPE_FULL) {
            image.topicNames().stream().filter(name -> !named.contains(name)).forEach(delta::removeTopic);
        }
        return delta;
    }

    /**
     * Encodes a request with the controller and the live brokers of an image.
     *
     * @param version 5 or later
     * @param full whether the topics are all that exist. Only from version 8 on
     * @param topics the partitions to send by topic
     * @param describe returns a partition of a topic as brokers shall see it. The result must have a registration
     */
    public static EncodedUpdateMetadata encode(
            MetadataImage image,
            int controllerEpoch,
            short version,
            boolean full,
            Map<String, List<PartitionImage>> topics,
            BiFunction<String, PartitionImage, PartitionImage> describe) {
        List<Map.Entry<String, List<PartitionImage>>> entries = List.copyOf(topics.entrySet());
        // A view, so that only the structs of one topic exist at a time.
        List<UpdateMetadataTopicState> states = new AbstractList<>() {
            @Override
            public UpdateMetadataTopicState get(int index) {
                String topic = entries.get(index).getKey();
                return new UpdateMetadataTopicState()
                        .setTopicName(topic)
                        .setTopicId(image.topicId(topic))
                        .setPartitionStates(entries.get(index).getValue().stream()
                                .map(partition -> state(describe.apply(topic, partition)))
                                .toList());
            }

            @Override
            public int size() {
                return entries.size();
            }
        };
        UpdateMetadataRequestData request = new UpdateMetadataRequestData()
                .setControllerId(image.controllerId)
                .setControllerEpoch(controllerEpoch)
                .setType(full ? TYPE_FULL : 0)
                .setTopicStates(states)
                .setLiveBrokers(image.brokers().values().stream()
                        .map(UpdateMetadata::liveBroker)
                        .toList());
        return EncodedUpdateMetadata.of(request, version);
    }

    private static UpdateMetadataPartitionState state(PartitionImage partition) {
        PartitionRegistration registration = Objects.requireNonNull(partition.registration());
        return new UpdateMetadataPartitionState()
                .setPartitionIndex(partition.partitionIndex())
                .setControllerEpoch(registration.controllerEpoch())
                .setLeader(partition.leader())
                .setLeaderEpoch(partition.leaderEpoch())
                .setIsr(partition.isr())
                .setZkVersion(registration.leaderAndIsr().partitionEpoch())
                .setReplicas(partition.replicas())
                .setOfflineReplicas(partition.offlineReplicas());
    }

    private static UpdateMetadataBroker liveBroker(BrokerRegistration broker) {
        return new UpdateMetadataBroker()
                .setId(broker.id())
                .setRack(broker.rack().orElse(null))
                .setEndpoints(broker.endPoints().stream()
                        .map(endPoint -> new UpdateMetadataEndpoint()
                                .setHost(endPoint.host())
                                .setPort(endPoint.port())
                                .setListener(endPoint.listenerName())
                                .setSecurityProtocol(endPoint.securityProtocol().id()))
                        .toList());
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
