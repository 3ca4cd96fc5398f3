package io.barnabas.controller;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.LeaderAndIsrRequestData;
import io.barnabas.common.message.LeaderAndIsrRequestData.LeaderAndIsrLiveLeader;
import io.barnabas.common.message.LeaderAndIsrRequestData.LeaderAndIsrPartitionState;
import io.barnabas.common.message.LeaderAndIsrRequestData.LeaderAndIsrTopicState;
import io.barnabas.common.message.StopReplicaRequestData;
import io.barnabas.common.message.StopReplicaRequestData.StopReplicaPartitionState;
import io.barnabas.common.message.StopReplicaRequestData.StopReplicaTopicState;
import io.barnabas.common.message.StopReplicaRequestData.StopReplicaTopicV1;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.EncodedUpdateMetadata;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.metadata.ReplicaAssignment;
import io.barnabas.metadata.TopicImage;
import io.barnabas.metadata.UpdateMetadata;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Builds the controller's requests from its state. */
final class ControllerRequests {
    /** The leader epoch in StopReplica and LeaderAndIsr for a topic that is being deleted. It overrides any other (KIP-570). */
    private static final int EPOCH_DURING_DELETE = -2;
    /** The first version of StopReplica that can delete some of its partitions and keep others. */
    private static final int STOP_REPLICA_PER_PARTITION = 3;

    private final ControllerContext context;
    private final int controllerId;
    private final String interBrokerListener;
    private final InterBrokerProtocol protocol;
    /** The full metadata of the last wave, while further brokers wait for it and the state has not changed. */
    private @Nullable EncodedUpdateMetadata reusableFullMetadata;

    ControllerRequests(
            ControllerContext context, int controllerId, String interBrokerListener, InterBrokerProtocol protocol) {
        this.context = context;
        this.controllerId = controllerId;
        this.interBrokerListener = interBrokerListener;
        this.protocol = protocol;
    }

    ControllerEffect leaderAndIsr(BrokerRegistration broker, LeaderAndIsrPartitions partitions) {
        List<LeaderAndIsrTopicState> topics = new ArrayList<>();
        Set<Integer> leaders = new HashSet<>();
        partitions.forEachTopic((name, indexes) -> {
            TopicImage topic = requireNonNull(context.image().topic(name));
            List<LeaderAndIsrPartitionState> states = new ArrayList<>();
            for (int i = indexes.nextSetBit(0); i >= 0; i = indexes.nextSetBit(i + 1)) {
                PartitionImage state = requireNonNull(topic.partition(i));
                leaders.add(state.leader());
                states.add(leaderAndIsrPartition(state, partitions.isNew(new TopicPartition(name, i))));
            }
            topics.add(new LeaderAndIsrTopicState()
                    .setTopicName(name)
                    .setTopicId(topic.topicId())
                    .setPartitionStates(states));
        });
        LeaderAndIsrRequestData request = new LeaderAndIsrRequestData()
                .setControllerId(controllerId)
                .setControllerEpoch(context.controllerEpoch())
                .setBrokerEpoch(broker.epoch())
                .setTopicStates(topics)
                .setLiveLeaders(liveLeaders(new TreeSet<>(leaders)));
        return new ControllerEffect.SendRequest(broker.id(), request, protocol.leaderAndIsrVersion());
    }

    private static LeaderAndIsrPartitionState leaderAndIsrPartition(PartitionImage state, boolean isNew) {
        PartitionRegistration registration = requireNonNull(state.registration());
        LeaderAndIsr leaderAndIsr = registration.leaderAndIsr();
        ReplicaAssignment assignment = state.assignment();
        return new LeaderAndIsrPartitionState()
                .setPartitionIndex(state.partitionIndex())
                .setControllerEpoch(registration.controllerEpoch())
                .setLeader(leaderAndIsr.leader())
                .setLeaderEpoch(leaderAndIsr.leaderEpoch())
                .setIsr(leaderAndIsr.isr())
                .setPartitionEpoch(leaderAndIsr.partitionEpoch())
                .setReplicas(assignment.replicas())
                .setAddingReplicas(assignment.addingReplicas())
                .setRemovingReplicas(assignment.removingReplicas())
                .setIsNew(isNew)
                .setLeaderRecoveryState(leaderAndIsr.leaderRecoveryState());
    }

    private List<LeaderAndIsrLiveLeader> liveLeaders(Collection<Integer> leaders) {
        List<LeaderAndIsrLiveLeader> live = new ArrayList<>();
        for (int leader : leaders) {
            BrokerRegistration broker = context.liveOrShuttingDownBrokers().get(leader);
            if (broker != null) {
                broker.endPoint(interBrokerListener)
                        .ifPresent(e -> live.add(new LeaderAndIsrLiveLeader()
                                .setBrokerId(leader)
                                .setHostName(e.host())
                                .setPort(e.port())));
            }
        }
        return live;
    }

    /** Encodes UpdateMetadata with the live brokers, and those of these partitions that still exist and have a state. */
    EncodedUpdateMetadata metadata(Set<TopicPartition> partitions) {
        Map<String, List<PartitionImage>> topics = new LinkedHashMap<>();
        for (TopicPartition partition : partitions) {
            PartitionImage state = context.image().partition(partition);
            if (state != null && isSent(partition.topic(), state)) {
                topics.computeIfAbsent(partition.topic(), name -> new ArrayList<>())
                        .add(state);
            }
        }
        return encode(topics, false);
    }

    void onStateChanged() {
        reusableFullMetadata = null;
    }

    /** Returns UpdateMetadata with all metadata. Waves share it as long as the state does not change. */
    EncodedUpdateMetadata fullMetadata() {
        EncodedUpdateMetadata full = reusableFullMetadata == null ? encodeFullMetadata() : reusableFullMetadata;
        reusableFullMetadata = context.fullStates().waiting().isEmpty() ? null : full;
        return full;
    }

    /**
     * Encodes UpdateMetadata with all metadata, marked as complete if possible. Topics that are missing in it no longer exist. Apache's
     * brokers ignore this flag from a controller in ZooKeeper mode. They start without metadata anyway, unless they only lost their
     * session.
     */
    private EncodedUpdateMetadata encodeFullMetadata() {
        Map<String, List<PartitionImage>> topics = new TreeMap<>();
        context.image().forEachTopic(topic -> {
            List<PartitionImage> sent = topic.partitions().stream()
                    .filter(state -> isSent(topic.name(), state))
                    .toList();
            if (!sent.isEmpty()) {
                topics.put(topic.name(), sent);
            }
        });
        return encode(topics, protocol.isRequestTypeSupported() && context.isComplete());
    }

    private boolean isSent(String topic, PartitionImage partition) {
        return partition.registration() != null || context.isQueuedForDeletion(topic);
    }

    private EncodedUpdateMetadata encode(Map<String, List<PartitionImage>> topics, boolean full) {
        return UpdateMetadata.encode(
                context.image(),
                context.controllerEpoch(),
                protocol.updateMetadataVersion(),
                full,
                topics,
                this::forBrokers);
    }

    /** Adds what the store does not have: offline replicas, and the deletion. */
    private PartitionImage forBrokers(String topic, PartitionImage state) {
        TopicPartition partition = new TopicPartition(topic, state.partitionIndex());
        List<Integer> offline = new ArrayList<>(0);
        for (int replica : state.replicas()) {
            if (!context.isReplicaOnline(replica, partition)) {
                offline.add(replica);
            }
        }
        PartitionRegistration registration = state.registration();
        if (context.isQueuedForDeletion(topic)) {
            registration = new PartitionRegistration(
                    new LeaderAndIsr(LeaderAndIsr.LEADER_DURING_DELETE, state.isr()),
                    registration == null ? context.controllerEpoch() : registration.controllerEpoch());
        }
        return new PartitionImage(state.partitionIndex(), state.assignment(), registration, offline, state.zxid());
    }

    ControllerEffect updateMetadata(BrokerRegistration broker, EncodedUpdateMetadata metadata) {
        return new ControllerEffect.SendRequest(
                broker.id(), metadata.withBrokerEpoch(broker.epoch()), protocol.updateMetadataVersion());
    }

    /** Builds one StopReplica request. Before version 3 it builds one for the replicas to delete and one for those that only stop. */
    List<ControllerEffect> stopReplica(BrokerRegistration broker, Map<TopicPartition, Boolean> partitions) {
        short version = protocol.stopReplicaVersion();
        List<ControllerEffect> effects = new ArrayList<>();
        if (version >= STOP_REPLICA_PER_PARTITION) {
            StopReplicaRequestData request = stopReplica(broker).setTopicStates(stopReplicaTopics(partitions));
            effects.add(new ControllerEffect.SendRequest(broker.id(), request, version));
            return effects;
        }
        for (boolean delete : new boolean[] {false, true}) {
            List<StopReplicaTopicV1> topics = stopReplicaTopicsV1(partitions, delete);
            if (!topics.isEmpty()) {
                StopReplicaRequestData request =
                        stopReplica(broker).setDeletePartitions(delete).setTopics(topics);
                effects.add(new ControllerEffect.SendRequest(broker.id(), request, version));
            }
        }
        return effects;
    }

    private StopReplicaRequestData stopReplica(BrokerRegistration broker) {
        return new StopReplicaRequestData()
                .setControllerId(controllerId)
                .setControllerEpoch(context.controllerEpoch())
                .setBrokerEpoch(broker.epoch());
    }

    private List<StopReplicaTopicState> stopReplicaTopics(Map<TopicPartition, Boolean> partitions) {
        Map<String, StopReplicaTopicState> topics = new LinkedHashMap<>();
        partitions.forEach((partition, delete) -> topics.computeIfAbsent(
                        partition.topic(),
                        topic -> new StopReplicaTopicState().setTopicName(topic).setPartitionStates(new ArrayList<>()))
                .partitionStates()
                .add(new StopReplicaPartitionState()
                        .setPartitionIndex(partition.partition())
                        .setLeaderEpoch(stopEpoch(partition))
                        .setDeletePartition(delete)));
        return new ArrayList<>(topics.values());
    }

    private int stopEpoch(TopicPartition partition) {
        return context.isQueuedForDeletion(partition.topic())
                ? EPOCH_DURING_DELETE
                : context.registration(partition)
                        .map(r -> r.leaderAndIsr().leaderEpoch())
                        .orElse(EPOCH_DURING_DELETE);
    }

    private static List<StopReplicaTopicV1> stopReplicaTopicsV1(
            Map<TopicPartition, Boolean> partitions, boolean delete) {
        Map<String, StopReplicaTopicV1> topics = new LinkedHashMap<>();
        partitions.forEach((partition, deletes) -> {
            if (deletes == delete) {
                topics.computeIfAbsent(
                                partition.topic(),
                                topic -> new StopReplicaTopicV1().setName(topic).setPartitionIndexes(new ArrayList<>()))
                        .partitionIndexes()
                        .add(partition.partition());
            }
        });
        return new ArrayList<>(topics.values());
    }
}
