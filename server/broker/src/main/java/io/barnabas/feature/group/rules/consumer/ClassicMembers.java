package io.barnabas.feature.group.rules.consumer;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.Uuid;
import io.barnabas.common.message.HeartbeatRequestData;
import io.barnabas.common.message.HeartbeatResponseData;
import io.barnabas.common.message.JoinGroupRequestData;
import io.barnabas.common.message.JoinGroupResponseData;
import io.barnabas.common.message.LeaveGroupRequestData;
import io.barnabas.common.message.LeaveGroupRequestData.MemberIdentity;
import io.barnabas.common.message.LeaveGroupResponseData;
import io.barnabas.common.message.LeaveGroupResponseData.MemberResponse;
import io.barnabas.common.message.SyncGroupRequestData;
import io.barnabas.common.message.SyncGroupResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.feature.group.rules.common.AppendErrors;
import io.barnabas.feature.group.rules.common.GroupConfig;
import io.barnabas.feature.group.rules.common.GroupDecision;
import io.barnabas.feature.group.rules.common.GroupRequest;
import io.barnabas.feature.group.rules.consumer.MemberUpdates.Update;
import io.barnabas.feature.group.rules.modern.Member;
import io.barnabas.feature.group.rules.modern.Members;
import io.barnabas.feature.group.rules.modern.ModernGroup;
import io.barnabas.feature.group.rules.modern.ModernPorts;
import io.barnabas.feature.group.rules.modern.ModernRecords;
import io.barnabas.feature.group.rules.modern.Progress;
import io.barnabas.feature.group.rules.modern.Progress.State;
import io.barnabas.feature.group.rules.modern.Subscription;
import io.barnabas.feature.group.rules.modern.TargetAssignments;
import io.barnabas.metadata.MetadataImage;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves the classic protocol from a consumer group. Each member has a rebalance of its own: a heartbeat response makes it join, JoinGroup
 * reconciles it and gives it its epoch as the generation, and SyncGroup gives it its partitions. No member is the leader.
 */
public final class ClassicMembers {
    private static final String CONSUMER = "consumer";
    private static final short FIRST_JOIN_REQUIRING_MEMBER_ID = 4;
    private static final short FIRST_JOIN_WITHOUT_PROTOCOL_NAME = 7;
    private static final short FIRST_BATCHED_LEAVE = 3;

    private final GroupConfig config;
    private final ModernPorts ports;
    private final Members members;
    private final MemberUpdates updates;
    private final TargetAssignments targets;
    private final Supplier<Uuid> memberIds;

    ClassicMembers(
            GroupConfig config,
            ModernPorts ports,
            Members members,
            MemberUpdates updates,
            TargetAssignments targets,
            Supplier<Uuid> memberIds) {
        this.config = config;
        this.ports = ports;
        this.members = members;
        this.updates = updates;
        this.targets = targets;
        this.memberIds = memberIds;
    }

    public void join(
            GroupDecision decision,
            ModernGroup group,
            GroupRequest from,
            JoinGroupRequestData request,
            Consumer<JoinGroupResponseData> reply) {
        boolean isNew = request.memberId().isEmpty();
        String memberId = isNew ? memberIds.get().toString() : request.memberId();
        String instanceId = request.groupInstanceId();
        Subscription subscription;
        Update update;
        try {
            subscription = subscription(group, from, request);
            if (isNew && instanceId == null && from.apiVersion() >= FIRST_JOIN_REQUIRING_MEMBER_ID) {
                reply.accept(failedJoin(from, memberId, Errors.MEMBER_ID_REQUIRED));
                return;
            }
            Member before = instanceId == null
                    ? group.member(memberId)
                    : isNew ? group.staticMember(instanceId) : Heartbeats.sender(group, memberId, instanceId);
            Set<PartitionId> owned = ClassicFormats.owned(requireNonNull(subscription.classic()), image());
            update = updates.update(group, from, memberId, before, subscription, owned);
            if (before != null) {
                before.setRejoinRequested(false);
            }
        } catch (ApiException e) {
            reply.accept(failedJoin(from, request.memberId(), e.error()));
            return;
        }
        updates.startRebalanceTimeout(group, memberId, subscription, update.progress());
        decision.write(
                update.records(),
                () -> reply.accept(new JoinGroupResponseData()
                        .setMemberId(memberId)
                        .setGenerationId(update.progress().epoch())
                        .setProtocolType(CONSUMER)
                        .setProtocolName(request.protocols().get(0).name())),
                error -> reply.accept(failedJoin(from, request.memberId(), AppendErrors.ofHeartbeat(error))));
    }

    /**
     * Returns the metadata, or throws COORDINATOR_NOT_AVAILABLE if it lacks the topics. Without them, what a member owns cannot be read,
     * and its assignment cannot be written.
     */
    private MetadataImage image() {
        MetadataImage image = ports.metadata().get();
        if (!TargetAssignments.isComplete(image)) {
            throw new ApiException(Errors.COORDINATOR_NOT_AVAILABLE);
        }
        return image;
    }

    private Subscription subscription(ModernGroup group, GroupRequest from, JoinGroupRequestData request) {
        int sessionTimeoutMs = request.sessionTimeoutMs();
        if (sessionTimeoutMs < config.minSessionTimeoutMs() || sessionTimeoutMs > config.maxSessionTimeoutMs()) {
            throw new ApiException(Errors.INVALID_SESSION_TIMEOUT);
        }
        if (!group.isConsumerGroup()
                || !CONSUMER.equals(request.protocolType())
                || request.protocols().isEmpty()) {
            throw new ApiException(Errors.INCONSISTENT_GROUP_PROTOCOL);
        }
        List<Subscription.Protocol> protocols = request.protocols().stream()
                .map(each -> Subscription.Protocol.of(each.name(), each.metadata()))
                .toList();
        Subscription subscription = ClassicFormats.subscription(
                request.groupInstanceId(),
                from.clientId(),
                from.clientHost(),
                // Version 0 has one timeout for both purposes.
                from.apiVersion() == 0 ? sessionTimeoutMs : request.rebalanceTimeoutMs(),
                new Subscription.Classic(sessionTimeoutMs, protocols));
        // They will need a common assignor when the group is a classic one again.
        Stream<Subscription> others = group.members().stream()
                .filter(member -> !member.id().equals(request.memberId()))
                .map(Member::subscription);
        if (ClassicFormats.commonProtocols(Stream.concat(Stream.of(subscription), others))
                .isEmpty()) {
            throw new ApiException(Errors.INCONSISTENT_GROUP_PROTOCOL);
        }
        return subscription;
    }

    private static JoinGroupResponseData failedJoin(GroupRequest from, String memberId, Errors error) {
        return new JoinGroupResponseData()
                .setErrorCode(error.code())
                .setMemberId(memberId)
                .setProtocolName(from.apiVersion() < FIRST_JOIN_WITHOUT_PROTOCOL_NAME ? "" : null);
    }

    /**
     * Finds the member that has sent a request.
     *
     * @throws ApiException unless the sender is a classic member with this generation
     */
    private static Member sender(ModernGroup group, String memberId, @Nullable String instanceId, int generation) {
        Member member = Heartbeats.sender(group, memberId, instanceId);
        if (!member.isClassic()) {
            throw new ApiException(Errors.UNKNOWN_MEMBER_ID);
        }
        if (member.epoch() != generation) {
            throw new ApiException(Errors.ILLEGAL_GENERATION);
        }
        return member;
    }

    public void sync(
            GroupDecision decision,
            ModernGroup group,
            SyncGroupRequestData request,
            Consumer<SyncGroupResponseData> reply) {
        SyncGroupResponseData response;
        try {
            response = sync(group, request);
        } catch (ApiException e) {
            reply.accept(new SyncGroupResponseData().setErrorCode(e.error().code()));
            return;
        }
        decision.write(
                List.of(),
                () -> reply.accept(response),
                error -> reply.accept(new SyncGroupResponseData()
                        .setErrorCode(AppendErrors.ofRead(error).code())));
    }

    private SyncGroupResponseData sync(ModernGroup group, SyncGroupRequestData request) {
        Member member = sender(group, request.memberId(), request.groupInstanceId(), request.generationId());
        Subscription.Classic classic = requireNonNull(member.subscription().classic());
        String protocolName = classic.protocols().get(0).name();
        if (!Objects.requireNonNullElse(request.protocolType(), CONSUMER).equals(CONSUMER)
                || !Objects.requireNonNullElse(request.protocolName(), protocolName)
                        .equals(protocolName)) {
            throw new ApiException(Errors.INCONSISTENT_GROUP_PROTOCOL);
        }
        // A member that must give up partitions learns that only from its assignment.
        if (member.epoch() < group.targetEpoch() && member.progress().state() != State.UNREVOKED_PARTITIONS) {
            throw new ApiException(Errors.REBALANCE_IN_PROGRESS);
        }
        byte[] assignment =
                ClassicFormats.assignment(classic, member.progress().assigned().keySet(), image());
        members.cancel(MemberUpdates.REBALANCE, group, member.id());
        member.setRejoinRequested(false);
        members.restartSession(group, member.id(), member.subscription());
        return new SyncGroupResponseData()
                .setProtocolType(request.protocolType())
                .setProtocolName(request.protocolName())
                .setAssignment(assignment);
    }

    public void heartbeat(
            GroupDecision decision,
            ModernGroup group,
            HeartbeatRequestData request,
            Consumer<HeartbeatResponseData> reply) {
        Errors error = Errors.NONE;
        try {
            Member member = sender(group, request.memberId(), request.groupInstanceId(), request.generationId());
            Members.throwIfTargetTooLarge(group, member.id());
            members.restartSession(group, member.id(), member.subscription());
            if (mustRejoin(group, member)) {
                error = Errors.REBALANCE_IN_PROGRESS;
                if (member.setRejoinRequested(true)) {
                    updates.startRebalanceTimeout(group, member.id(), member.subscription(), member.progress());
                }
            }
            if (targets.haveTopicsChanged(group)) {
                decision.write(List.of(ModernRecords.nextEpoch(group)), () -> {}, failed -> {});
            }
        } catch (ApiException e) {
            error = e.error();
        }
        reply.accept(new HeartbeatResponseData().setErrorCode(error.code()));
    }

    private static boolean mustRejoin(ModernGroup group, Member member) {
        Progress progress = member.progress();
        return progress.epoch() < group.targetEpoch()
                || progress.state() == State.UNREVOKED_PARTITIONS
                // An eager assignor stops all its partitions in each rebalance, so it waits until all others are free.
                || (progress.state() == State.UNRELEASED_PARTITIONS
                        && member.target().stream()
                                .map(group::owner)
                                .allMatch(owner -> owner == null || owner == member));
    }

    /** Handles LeaveGroup. Admin clients remove the members of both protocols with this request. */
    public void leave(
            GroupDecision decision,
            ModernGroup group,
            short version,
            LeaveGroupRequestData request,
            Consumer<LeaveGroupResponseData> reply) {
        boolean batched = version >= FIRST_BATCHED_LEAVE;
        Set<Member> gone = new LinkedHashSet<>();
        LeaveGroupResponseData response = new LeaveGroupResponseData();
        for (MemberIdentity named :
                batched ? request.members() : List.of(new MemberIdentity().setMemberId(request.memberId()))) {
            Errors error = addLeaver(group, named, gone);
            if (batched) {
                response.members()
                        .add(new MemberResponse()
                                .setMemberId(named.memberId())
                                .setGroupInstanceId(named.groupInstanceId())
                                .setErrorCode(error.code()));
            } else {
                response.setErrorCode(error.code());
            }
        }
        decision.write(
                gone.isEmpty()
                        ? List.of()
                        : members.removal(group, gone, "it has left or was removed", decision.nowMs()),
                () -> reply.accept(response),
                error -> reply.accept(new LeaveGroupResponseData()
                        .setErrorCode(AppendErrors.ofHeartbeat(error).code())));
    }

    private static Errors addLeaver(ModernGroup group, MemberIdentity named, Set<Member> gone) {
        String instanceId = named.groupInstanceId();
        Member member = instanceId == null ? group.member(named.memberId()) : group.staticMember(instanceId);
        if (member == null || !group.isConsumerGroup()) {
            return Errors.UNKNOWN_MEMBER_ID;
        }
        if (!named.memberId().isEmpty() && !named.memberId().equals(member.id())) {
            return Errors.FENCED_INSTANCE_ID;
        }
        gone.add(member);
        return Errors.NONE;
    }
}
