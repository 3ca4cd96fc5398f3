package io.barnabas.feature.group.rules.modern;

import io.barnabas.common.Uuid;
import io.barnabas.common.message.ConsumerGroupCurrentMemberAssignmentValue;
import io.barnabas.common.message.ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions;
import io.barnabas.common.message.ConsumerGroupMemberMetadataValue;
import io.barnabas.common.message.ConsumerGroupMemberMetadataValue.ClassicMemberMetadata;
import io.barnabas.common.message.ConsumerGroupMemberMetadataValue.ClassicProtocol;
import io.barnabas.common.message.ConsumerGroupMetadataValue;
import io.barnabas.common.message.ConsumerGroupRegularExpressionValue;
import io.barnabas.common.message.ConsumerGroupTargetAssignmentMemberValue;
import io.barnabas.common.message.ConsumerGroupTargetAssignmentMemberValue.TopicPartition;
import io.barnabas.common.message.ConsumerGroupTargetAssignmentMetadataValue;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.coordinator.common.PartitionId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** The values of a consumer group's records. */
final class ConsumerGroupCodec implements GroupCodec {
    @Override
    public ApiMessage epoch(int epoch, long metadataHash) {
        return new ConsumerGroupMetadataValue().setEpoch(epoch).setMetadataHash(metadataHash);
    }

    @Override
    public ApiMessage targetEpoch(int epoch, long nowMs) {
        return new ConsumerGroupTargetAssignmentMetadataValue()
                .setAssignmentEpoch(epoch)
                .setAssignmentTimestamp(nowMs);
    }

    @Override
    public ApiMessage target(Collection<PartitionId> partitions) {
        return new ConsumerGroupTargetAssignmentMemberValue()
                .setTopicPartitions(PartitionId.toTopics(
                        partitions,
                        (id, indexes) -> new TopicPartition().setTopicId(id).setPartitions(indexes)));
    }

    @Override
    public ApiMessage subscription(Subscription member) {
        ConsumerGroupMemberMetadataValue value = new ConsumerGroupMemberMetadataValue()
                .setInstanceId(member.instanceId())
                .setRackId(member.client().rack())
                .setClientId(member.client().id())
                .setClientHost(member.client().host())
                .setSubscribedTopicNames(member.topics())
                .setSubscribedTopicRegex(member.regex())
                .setRebalanceTimeoutMs(member.rebalanceTimeoutMs())
                .setServerAssignor(member.assignor())
                .setClassicMemberMetadata(null);
        Subscription.Classic classic = member.classic();
        if (classic != null) {
            value.setClassicMemberMetadata(new ClassicMemberMetadata()
                    .setSessionTimeoutMs(classic.sessionTimeoutMs())
                    .setSupportedProtocols(classic.protocols().stream()
                            .map(each ->
                                    new ClassicProtocol().setName(each.name()).setMetadata(each.bytes()))
                            .toList()));
        }
        return value;
    }

    @Override
    public ApiMessage progress(Progress progress) {
        return new ConsumerGroupCurrentMemberAssignmentValue()
                .setMemberEpoch(progress.epoch())
                .setPreviousMemberEpoch(progress.previousEpoch())
                .setState((byte) progress.state().ordinal())
                .setAssignedPartitions(withEpochs(progress.assigned()))
                .setPartitionsPendingRevocation(withEpochs(progress.revoking()));
    }

    private static List<TopicPartitions> withEpochs(SortedMap<PartitionId, Integer> epochs) {
        List<TopicPartitions> topics = new ArrayList<>();
        TopicPartitions topic = null;
        for (Map.Entry<PartitionId, Integer> partition : epochs.entrySet()) {
            Uuid topicId = partition.getKey().topicId();
            if (topic == null || !topic.topicId().equals(topicId)) {
                topic = new TopicPartitions().setTopicId(topicId).setAssignmentEpochs(new ArrayList<>());
                topics.add(topic);
            }
            topic.partitions().add(partition.getKey().index());
            topic.assignmentEpochs().add(partition.getValue());
        }
        return topics;
    }

    @Override
    public void replay(ModernGroup group, String name, ApiMessage message) {
        if (message instanceof ConsumerGroupCurrentMemberAssignmentValue value) {
            Member member = group.getOrAdd(name);
            group.setProgress(member, read(value, member.progress));
        } else if (message instanceof ConsumerGroupTargetAssignmentMemberValue value) {
            group.getOrAdd(name).target = PartitionId.fromTopics(
                    value.topicPartitions(), TopicPartition::topicId, TopicPartition::partitions);
        } else if (message instanceof ConsumerGroupMemberMetadataValue value) {
            group.setSubscription(group.getOrAdd(name), read(value));
        } else if (message instanceof ConsumerGroupMetadataValue value) {
            group.epoch = value.epoch();
            group.metadataHash = value.metadataHash();
        } else if (message instanceof ConsumerGroupTargetAssignmentMetadataValue value) {
            group.targetEpoch = value.assignmentEpoch();
            group.targetTimestampMs = value.assignmentTimestamp();
        } else if (message instanceof ConsumerGroupRegularExpressionValue value) {
            group.regexTopics.put(name, new HashSet<>(value.topics()));
        }
    }

    private static Subscription read(ConsumerGroupMemberMetadataValue value) {
        ClassicMemberMetadata classic = value.classicMemberMetadata();
        return new Subscription(
                value.instanceId(),
                new Subscription.Client(value.clientId(), value.clientHost(), value.rackId()),
                Subscription.sorted(value.subscribedTopicNames()),
                Objects.requireNonNullElse(value.subscribedTopicRegex(), ""),
                value.rebalanceTimeoutMs(),
                value.serverAssignor(),
                classic == null || classic.supportedProtocols().isEmpty()
                        ? null
                        : new Subscription.Classic(
                                classic.sessionTimeoutMs(),
                                classic.supportedProtocols().stream()
                                        .map(each -> Subscription.Protocol.of(each.name(), each.metadata()))
                                        .toList()));
    }

    /** Reads a member's progress. It keeps the old map if that is equal, because the collector would have to copy a new one. */
    private static Progress read(ConsumerGroupCurrentMemberAssignmentValue value, Progress old) {
        SortedMap<PartitionId, Integer> assigned = read(value.assignedPartitions(), value.memberEpoch());
        return new Progress(
                value.memberEpoch(),
                value.previousMemberEpoch(),
                Progress.State.values()[value.state()],
                assigned.equals(old.assigned()) ? old.assigned() : assigned,
                read(value.partitionsPendingRevocation(), value.memberEpoch()));
    }

    /** Reads partitions with the epochs of their assignment. That field is optional, and defaults to the member epoch. */
    private static SortedMap<PartitionId, Integer> read(List<TopicPartitions> topics, int memberEpoch) {
        if (topics.isEmpty()) {
            return Collections.emptySortedMap();
        }
        SortedMap<PartitionId, Integer> epochs = new TreeMap<>();
        for (TopicPartitions topic : topics) {
            List<Integer> given = topic.assignmentEpochs();
            for (int i = 0; i < topic.partitions().size(); i++) {
                int epoch = given == null || i >= given.size() ? memberEpoch : given.get(i);
                epochs.put(new PartitionId(topic.topicId(), topic.partitions().get(i)), epoch);
            }
        }
        return epochs;
    }
}
