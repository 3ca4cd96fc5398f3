package io.barnabas.feature.group.rules.share;

import io.barnabas.common.message.ShareGroupDescribeResponseData;
import io.barnabas.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import io.barnabas.common.message.ShareGroupHeartbeatRequestData;
import io.barnabas.common.message.ShareGroupHeartbeatResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.feature.group.rules.common.AppendErrors;
import io.barnabas.feature.group.rules.common.Group;
import io.barnabas.feature.group.rules.common.GroupDecision;
import io.barnabas.feature.group.rules.common.GroupRequest;
import io.barnabas.feature.group.rules.modern.Member;
import io.barnabas.feature.group.rules.modern.Members;
import io.barnabas.feature.group.rules.modern.ModernGroup;
import io.barnabas.feature.group.rules.modern.ModernParts;
import io.barnabas.feature.group.rules.modern.ModernRecords;
import io.barnabas.feature.group.rules.modern.Progress;
import io.barnabas.feature.group.rules.modern.Subscription;
import io.barnabas.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Handles the requests of the members of share groups. */
public final class ShareProtocol {
    private static final int JOIN_EPOCH = 0;
    private static final int LEAVE_EPOCH = -1;
    /** The longest member id, which is the length of a UUID. Leaders keep the id in sessions and locks. */
    private static final int MAX_MEMBER_ID_LENGTH = 36;

    private final ShareGroups groups;
    private final ModernParts parts;
    private final Members members;
    private final ShareOffsets offsets;

    /**
     * Creates the protocol for one shard.
     *
     * @param anyGroup finds a group of any type by its id
     */
    public ShareProtocol(ModernParts parts, Function<String, @Nullable Group> anyGroup) {
        this.groups = new ShareGroups(anyGroup, parts.groups());
        this.parts = parts;
        this.members = parts.members();
        this.offsets = new ShareOffsets(groups, parts);
        parts.targets().setPreparation(offsets::initialize);
    }

    public ShareOffsets offsets() {
        return offsets;
    }

    /** Handles ShareGroupHeartbeat, with which a member joins, stays and leaves. */
    public void heartbeat(
            GroupDecision decision,
            GroupRequest from,
            ShareGroupHeartbeatRequestData request,
            Consumer<ShareGroupHeartbeatResponseData> reply) {
        List<CoordinatorRecord> records = new ArrayList<>();
        ShareGroupHeartbeatResponseData response =
                new ShareGroupHeartbeatResponseData().setMemberId(request.memberId());
        try {
            throwIfInvalid(request);
            ModernGroup group = request.memberEpoch() == JOIN_EPOCH
                    ? groups.findOrCreate(request.groupId(), records)
                    : groups.find(request.groupId());
            if (request.memberEpoch() == LEAVE_EPOCH) {
                List<Member> gone = List.of(Members.find(group, request.memberId()));
                records.addAll(members.removal(group, gone, "it has left", from.nowMs()));
                response.setMemberEpoch(LEAVE_EPOCH);
            } else {
                stay(group, from, request, records, response);
            }
        } catch (ApiException e) {
            reply.accept(failed(e.error(), e.getMessage()));
            return;
        }
        decision.write(
                records,
                () -> reply.accept(response),
                error -> reply.accept(failed(AppendErrors.ofHeartbeat(error), AppendErrors.explain(error))));
    }

    public static ShareGroupHeartbeatResponseData failed(Errors error, @Nullable String message) {
        return new ShareGroupHeartbeatResponseData().setErrorCode(error.code()).setErrorMessage(message);
    }

    private static void throwIfInvalid(ShareGroupHeartbeatRequestData request) {
        List<String> topics = request.subscribedTopicNames();
        String problem = null;
        if (request.groupId().isBlank()) {
            problem = "The group id is empty.";
        } else if (request.memberId().isBlank() || request.memberId().length() > MAX_MEMBER_ID_LENGTH) {
            problem = "The member id must have 1 to 36 characters.";
        } else if (request.rackId() != null && request.rackId().isBlank()) {
            problem = "The rack id is empty.";
        } else if (request.memberEpoch() < LEAVE_EPOCH) {
            problem = "The member epoch is below -1.";
        } else if (request.memberEpoch() == JOIN_EPOCH && (topics == null || topics.isEmpty())) {
            problem = "A member must join with topic names.";
        }
        if (problem != null) {
            throw new ApiException(Errors.INVALID_REQUEST, problem);
        }
    }

    /**
     * Finds the sender of a heartbeat and checks its epoch; null for a new member. The previous epoch passes, because the last response may
     * have been lost.
     */
    private @Nullable Member sender(ModernGroup group, String memberId, int epoch) {
        if (epoch == JOIN_EPOCH) {
            if (group.member(memberId) == null) {
                Members.throwIfFull(group, parts.ports().limits().maxShareConsumers());
            }
            return group.member(memberId);
        }
        Member member = Members.find(group, memberId);
        if (epoch != member.epoch() && epoch != member.progress().previousEpoch()) {
            throw Members.fenced(member.epoch(), epoch);
        }
        return member;
    }

    /**
     * Handles a heartbeat that does not leave the group. Share groups revoke nothing, so the member moves to the target's epoch at once.
     *
     * <ul>
     *   <li>A changed subscription is stored. The group epoch rises if the member's topics or the group's topics have changed.
     *   <li>A member whose epoch is not the target's gets its target, which is empty for a new member.
     *   <li>The response has the assignment if the request names topics, if its epoch is not the member's stored one, or if the assignment
     *       has changed.
     *   <li>The member is asked to come back early if the group epoch rises, or if it has no partitions while a target is being computed.
     * </ul>
     */
    private void stay(
            ModernGroup group,
            GroupRequest from,
            ShareGroupHeartbeatRequestData request,
            List<CoordinatorRecord> records,
            ShareGroupHeartbeatResponseData response) {
        String memberId = request.memberId();
        Member before = sender(group, memberId, request.memberEpoch());
        Subscription old = before == null ? Subscription.NONE : before.subscription();
        Subscription subscription = Subscription.ofShare(
                old.client().update(from, request.rackId()),
                request.subscribedTopicNames() == null
                        ? old.topics()
                        : Subscription.sorted(request.subscribedTopicNames()));
        if (subscription.equals(old)) {
            Members.throwIfTargetTooLarge(group, memberId);
        }
        members.throwIfNoRoom(group, from, memberId, before, subscription);
        if (before == null) {
            members.logJoin(group, memberId, subscription);
        }
        if (!subscription.equals(old)) {
            records.add(ModernRecords.subscription(group, memberId, subscription));
        }
        boolean raises =
                !subscription.topics().equals(old.topics()) || parts.targets().haveTopicsChanged(group);
        if (raises) {
            records.add(ModernRecords.nextEpoch(group));
        }
        Progress now = before == null ? Progress.NONE : before.progress();
        Set<PartitionId> assigned = now.assigned().keySet();
        if (now.epoch() != group.targetEpoch()) {
            assigned = before == null ? Set.of() : before.target();
            records.add(ModernRecords.progress(
                    group, memberId, Progress.stable(group.targetEpoch(), now.epoch(), assigned)));
        }
        members.restartSession(group, memberId, subscription);
        response.setMemberEpoch(group.targetEpoch())
                .setHeartbeatIntervalMs(
                        raises || (group.isAssigning() && assigned.isEmpty())
                                ? members.heartbeatIntervalMs(group, 0, from.nowMs())
                                : members.heartbeatIntervalMs(group));
        if (request.subscribedTopicNames() != null
                || request.memberEpoch() != now.epoch()
                || !assigned.equals(now.assigned().keySet())) {
            response.setAssignment(new ShareGroupHeartbeatResponseData.Assignment()
                    .setTopicPartitions(PartitionId.toTopics(
                            assigned, (id, indexes) -> new ShareGroupHeartbeatResponseData.TopicPartitions()
                                    .setTopicId(id)
                                    .setPartitions(indexes))));
        }
    }

    /** Describes one group for ShareGroupDescribe, without its authorized operations. */
    public DescribedGroup describe(String groupId) {
        DescribedGroup described = new DescribedGroup().setGroupId(groupId);
        ModernGroup group;
        try {
            group = groups.find(groupId);
        } catch (ApiException e) {
            return described.setErrorCode(e.error().code()).setErrorMessage(e.getMessage());
        }
        MetadataImage image = parts.ports().metadata().get();
        group.members().forEach(member -> described.members().add(describe(member, image)));
        return described
                .setGroupState(group.stateName())
                .setGroupEpoch(group.epoch())
                .setAssignmentEpoch(group.targetEpoch())
                .setAssignorName(parts.targets().assignor(group).protocolName());
    }

    private static ShareGroupDescribeResponseData.Member describe(Member member, MetadataImage image) {
        List<ShareGroupDescribeResponseData.TopicPartitions> topics = PartitionId.toTopics(
                member.progress().assigned().keySet(),
                (id, indexes) -> new ShareGroupDescribeResponseData.TopicPartitions()
                        .setTopicId(id)
                        .setTopicName(image.topicName(id))
                        .setPartitions(indexes));
        topics.removeIf(deleted -> deleted.topicName() == null);
        Subscription subscription = member.subscription();
        return new ShareGroupDescribeResponseData.Member()
                .setMemberId(member.id())
                .setRackId(subscription.client().rack())
                .setMemberEpoch(member.epoch())
                .setClientId(subscription.client().id())
                .setClientHost(subscription.client().host())
                .setSubscribedTopicNames(subscription.topics())
                .setAssignment(new ShareGroupDescribeResponseData.Assignment().setTopicPartitions(topics));
    }
}
