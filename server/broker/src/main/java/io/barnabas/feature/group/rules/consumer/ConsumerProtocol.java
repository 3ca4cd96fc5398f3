package io.barnabas.feature.group.rules.consumer;

import io.barnabas.common.Uuid;
import io.barnabas.common.message.ConsumerGroupDescribeResponseData;
import io.barnabas.common.message.ConsumerGroupDescribeResponseData.Assignment;
import io.barnabas.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import io.barnabas.common.message.ConsumerGroupDescribeResponseData.TopicPartitions;
import io.barnabas.common.message.ConsumerGroupHeartbeatRequestData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.feature.group.rules.classic.ClassicGroups;
import io.barnabas.feature.group.rules.common.GroupConfig;
import io.barnabas.feature.group.rules.common.GroupDecision;
import io.barnabas.feature.group.rules.common.GroupRequest;
import io.barnabas.feature.group.rules.modern.Member;
import io.barnabas.feature.group.rules.modern.ModernGroup;
import io.barnabas.feature.group.rules.modern.ModernParts;
import io.barnabas.feature.group.rules.modern.ModernPorts;
import io.barnabas.feature.group.rules.modern.Progress;
import io.barnabas.feature.group.rules.modern.Subscription;
import io.barnabas.feature.group.rules.modern.TargetAssignments;
import io.barnabas.metadata.MetadataImage;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Handles the requests of consumer groups. */
public final class ConsumerProtocol {
    private final ModernPorts ports;
    private final TargetAssignments targets;
    private final Migration migration;
    private final MemberUpdates updates;
    private final RegexSubscriptions regexes;
    private final Heartbeats heartbeats;
    private final ClassicMembers classicMembers;

    /**
     * Creates the protocol for one shard.
     *
     * @param memberIds random ids
     */
    public ConsumerProtocol(
            GroupConfig config, ModernParts parts, ClassicGroups classicGroups, Supplier<Uuid> memberIds) {
        this.ports = parts.ports();
        this.targets = parts.targets();
        this.migration = new Migration(parts.groups(), classicGroups, ports, parts.timers(), parts.log());
        this.updates = new MemberUpdates(ports, targets, parts.members());
        this.regexes = new RegexSubscriptions(parts.groups(), ports, parts.log());
        this.heartbeats = new Heartbeats(ports, migration, parts.members(), updates, regexes, memberIds);
        this.classicMembers = new ClassicMembers(config, ports, parts.members(), updates, targets, memberIds);
    }

    /** Starts the rebalance timeouts of the members that must give up partitions. Call it for each group that was loaded. */
    public void onLoaded(ModernGroup group) {
        for (Member member : group.members()) {
            if (!member.isClassic() && member.progress().state() == Progress.State.UNREVOKED_PARTITIONS) {
                updates.startRebalanceTimeout(group, member.id(), member.subscription(), member.progress());
            }
        }
    }

    /**
     * Schedules the downgrade of a group that has only classic members, if the policy allows it. Call it for each group that was loaded,
     * and after each of its later records.
     */
    public void onChanged(ModernGroup group) {
        migration.maybeDowngrade(group);
    }

    public void heartbeat(
            GroupDecision decision,
            GroupRequest from,
            ConsumerGroupHeartbeatRequestData request,
            Consumer<HeartbeatOutcome> reply) {
        heartbeats.heartbeat(decision, from, request, reply);
    }

    /**
     * Takes the topics that were found for {@link HeartbeatOutcome#regexToResolve}.
     *
     * @param topicsVersion the version of the image in which the topics were found
     */
    public void onRegexResolved(
            GroupDecision decision, String groupId, String regex, Set<String> topics, long topicsVersion) {
        regexes.onResolved(decision, groupId, regex, topics, topicsVersion);
    }

    public ClassicMembers classicMembers() {
        return classicMembers;
    }

    /** Describes one group for ConsumerGroupDescribe, without its authorized operations. */
    public DescribedGroup describe(String groupId) {
        DescribedGroup described = new DescribedGroup().setGroupId(groupId);
        ModernGroup group;
        try {
            group = migration.find(groupId);
        } catch (ApiException e) {
            return described.setErrorCode(e.error().code()).setErrorMessage(e.getMessage());
        }
        MetadataImage image = ports.metadata().get();
        group.members().forEach(member -> described.members().add(describe(member, image)));
        return described
                .setGroupState(group.stateName())
                .setGroupEpoch(group.epoch())
                .setAssignmentEpoch(group.targetEpoch())
                .setAssignorName(targets.assignor(group).protocolName());
    }

    private static ConsumerGroupDescribeResponseData.Member describe(Member member, MetadataImage image) {
        Subscription subscription = member.subscription();
        return new ConsumerGroupDescribeResponseData.Member()
                .setMemberId(member.id())
                .setInstanceId(subscription.instanceId())
                .setRackId(subscription.client().rack())
                .setMemberEpoch(member.epoch())
                .setClientId(subscription.client().id())
                .setClientHost(subscription.client().host())
                .setSubscribedTopicNames(subscription.topics())
                .setSubscribedTopicRegex(subscription.regex())
                .setAssignment(describe(member.progress().held(), image))
                .setTargetAssignment(describe(member.target(), image))
                .setMemberType((byte) (member.isClassic() ? 0 : 1));
    }

    private static Assignment describe(Collection<PartitionId> partitions, MetadataImage image) {
        List<TopicPartitions> topics = PartitionId.toTopics(partitions, (id, indexes) -> new TopicPartitions()
                .setTopicId(id)
                .setTopicName(image.topicName(id))
                .setPartitions(indexes));
        topics.removeIf(deleted -> deleted.topicName() == null);
        return new Assignment().setTopicPartitions(topics);
    }
}
