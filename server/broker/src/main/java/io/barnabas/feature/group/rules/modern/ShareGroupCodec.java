package io.barnabas.feature.group.rules.modern;

import io.barnabas.common.message.ShareGroupCurrentMemberAssignmentValue;
import io.barnabas.common.message.ShareGroupCurrentMemberAssignmentValue.TopicPartitions;
import io.barnabas.common.message.ShareGroupMemberMetadataValue;
import io.barnabas.common.message.ShareGroupMetadataValue;
import io.barnabas.common.message.ShareGroupStatePartitionMetadataValue;
import io.barnabas.common.message.ShareGroupStatePartitionMetadataValue.TopicInfo;
import io.barnabas.common.message.ShareGroupStatePartitionMetadataValue.TopicPartitionsInfo;
import io.barnabas.common.message.ShareGroupTargetAssignmentMemberValue;
import io.barnabas.common.message.ShareGroupTargetAssignmentMemberValue.TopicPartition;
import io.barnabas.common.message.ShareGroupTargetAssignmentMetadataValue;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.metadata.MetadataImage;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** The values of a share group's records. */
final class ShareGroupCodec implements GroupCodec {
    @Override
    public ApiMessage epoch(int epoch, long metadataHash) {
        return new ShareGroupMetadataValue().setEpoch(epoch).setMetadataHash(metadataHash);
    }

    @Override
    public ApiMessage targetEpoch(int epoch, long nowMs) {
        return new ShareGroupTargetAssignmentMetadataValue()
                .setAssignmentEpoch(epoch)
                .setAssignmentTimestamp(nowMs);
    }

    @Override
    public ApiMessage target(Collection<PartitionId> partitions) {
        return new ShareGroupTargetAssignmentMemberValue()
                .setTopicPartitions(PartitionId.toTopics(
                        partitions,
                        (id, indexes) -> new TopicPartition().setTopicId(id).setPartitions(indexes)));
    }

    @Override
    public ApiMessage subscription(Subscription member) {
        return new ShareGroupMemberMetadataValue()
                .setRackId(member.client().rack())
                .setClientId(member.client().id())
                .setClientHost(member.client().host())
                .setSubscribedTopicNames(member.topics());
    }

    @Override
    public ApiMessage progress(Progress progress) {
        return new ShareGroupCurrentMemberAssignmentValue()
                .setMemberEpoch(progress.epoch())
                .setPreviousMemberEpoch(progress.previousEpoch())
                .setAssignedPartitions(PartitionId.toTopics(
                        progress.assigned().keySet(),
                        (id, indexes) -> new TopicPartitions().setTopicId(id).setPartitions(indexes)));
    }

    /** Leaves out the topics that have been deleted. The share coordinators delete their state themselves. */
    static ApiMessage stateTopics(StateTopics topics, MetadataImage image) {
        Function<Set<PartitionId>, List<TopicPartitionsInfo>> infos =
                partitions -> PartitionId.toTopics(partitions, (id, indexes) -> new TopicPartitionsInfo()
                                .setTopicId(id)
                                .setTopicName(image.topicName(id))
                                .setPartitions(indexes))
                        .stream()
                        .filter(info -> info.topicName() != null)
                        .toList();
        return new ShareGroupStatePartitionMetadataValue()
                .setInitializingTopics(infos.apply(topics.initializing()))
                .setInitializedTopics(infos.apply(topics.initialized()))
                .setDeletingTopics(topics.deleting().stream()
                        .map(id -> new TopicInfo().setTopicId(id).setTopicName(image.topicName(id)))
                        .filter(info -> info.topicName() != null)
                        .toList());
    }

    @Override
    public void replay(ModernGroup group, String name, ApiMessage message) {
        if (message instanceof ShareGroupCurrentMemberAssignmentValue value) {
            Set<PartitionId> assigned = PartitionId.fromTopics(
                    value.assignedPartitions(), TopicPartitions::topicId, TopicPartitions::partitions);
            group.setProgress(
                    group.getOrAdd(name), Progress.stable(value.memberEpoch(), value.previousMemberEpoch(), assigned));
        } else if (message instanceof ShareGroupTargetAssignmentMemberValue value) {
            group.getOrAdd(name).target = PartitionId.fromTopics(
                    value.topicPartitions(), TopicPartition::topicId, TopicPartition::partitions);
        } else if (message instanceof ShareGroupMemberMetadataValue value) {
            Subscription.Client client = new Subscription.Client(value.clientId(), value.clientHost(), value.rackId());
            group.setSubscription(
                    group.getOrAdd(name),
                    Subscription.ofShare(client, Subscription.sorted(value.subscribedTopicNames())));
        } else if (message instanceof ShareGroupMetadataValue value) {
            group.epoch = value.epoch();
            group.metadataHash = value.metadataHash();
        } else if (message instanceof ShareGroupTargetAssignmentMetadataValue value) {
            group.targetEpoch = value.assignmentEpoch();
            group.targetTimestampMs = value.assignmentTimestamp();
        } else if (message instanceof ShareGroupStatePartitionMetadataValue value) {
            group.stateTopics = new StateTopics(
                    partitions(value.initializingTopics()),
                    partitions(value.initializedTopics()),
                    new TreeSet<>(value.deletingTopics().stream()
                            .map(TopicInfo::topicId)
                            .toList()));
        }
    }

    private static NavigableSet<PartitionId> partitions(List<TopicPartitionsInfo> topics) {
        return PartitionId.fromTopics(topics, TopicPartitionsInfo::topicId, TopicPartitionsInfo::partitions);
    }
}
