package io.barnabas.feature.group.rules.consumer;

import io.barnabas.common.Uuid;
import io.barnabas.common.message.ConsumerGroupHeartbeatRequestData;
import io.barnabas.common.message.ConsumerGroupHeartbeatResponseData;
import io.barnabas.common.message.ConsumerGroupHeartbeatResponseData.Assignment;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.feature.group.rules.common.AppendErrors;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Handles ConsumerGroupHeartbeat, with which a member joins, stays, acknowledges its assignment and leaves. */
final class Heartbeats {
    /** The heartbeat interval of a member that waits for others to give up its partitions. They take up to a normal interval. */
    private static final long UNRELEASED_WAIT_MS = 500;

    private final ModernPorts ports;
    private final Migration migration;
    private final Members members;
    private final MemberUpdates updates;
    private final RegexSubscriptions regexes;
    private final Supplier<Uuid> memberIds;

    Heartbeats(
            ModernPorts ports,
            Migration migration,
            Members members,
            MemberUpdates updates,
            RegexSubscriptions regexes,
            Supplier<Uuid> memberIds) {
        this.ports = ports;
        this.migration = migration;
        this.members = members;
        this.updates = updates;
        this.regexes = regexes;
        this.memberIds = memberIds;
    }

    void heartbeat(
            GroupDecision decision,
            GroupRequest from,
            ConsumerGroupHeartbeatRequestData request,
            Consumer<HeartbeatOutcome> reply) {
        List<CoordinatorRecord> records = new ArrayList<>();
        HeartbeatOutcome outcome;
        try {
            HeartbeatRules.throwIfInvalid(
                    request, from.apiVersion(), ports.limits().assignors());
            ModernGroup group = request.memberEpoch() == HeartbeatRules.JOIN_EPOCH
                    ? migration.findOrCreate(request.groupId(), records)
                    : migration.find(request.groupId());
            outcome = request.memberEpoch() < 0
                    ? leave(group, request, from.nowMs(), records)
                    : stay(group, from, request, records);
        } catch (ApiException e) {
            reply.accept(HeartbeatOutcome.failed(e.error(), e.getMessage()));
            return;
        }
        decision.write(
                records,
                () -> reply.accept(outcome),
                error -> reply.accept(
                        HeartbeatOutcome.failed(AppendErrors.ofHeartbeat(error), AppendErrors.explain(error))));
    }

    private HeartbeatOutcome leave(
            ModernGroup group, ConsumerGroupHeartbeatRequestData request, long nowMs, List<CoordinatorRecord> records) {
        Member member = sender(group, request.memberId(), request.instanceId());
        if (request.memberEpoch() == HeartbeatRules.LEAVE_EPOCH) {
            records.addAll(members.removal(group, List.of(member), "it has left", nowMs));
        } else if (member.epoch() != HeartbeatRules.PAUSE_EPOCH) {
            Progress paused = Progress.stable(
                    HeartbeatRules.PAUSE_EPOCH,
                    member.epoch(),
                    member.progress().assigned().keySet());
            records.add(ModernRecords.progress(group, member.id(), paused));
        }
        return new HeartbeatOutcome(
                new ConsumerGroupHeartbeatResponseData()
                        .setMemberId(member.id())
                        .setMemberEpoch(request.memberEpoch()),
                null);
    }

    /**
     * Finds the member that has sent a request.
     *
     * @throws ApiException UNKNOWN_MEMBER_ID, or FENCED_INSTANCE_ID if another member has the instance id now
     */
    static Member sender(ModernGroup group, String memberId, @Nullable String instanceId) {
        if (instanceId == null) {
            return Members.find(group, memberId);
        }
        Member member = group.staticMember(instanceId);
        if (member == null) {
            throw new ApiException(Errors.UNKNOWN_MEMBER_ID, "No member has the instance id " + instanceId + ".");
        }
        if (!member.id().equals(memberId)) {
            throw new ApiException(
                    Errors.FENCED_INSTANCE_ID,
                    "Member " + member.id() + " has taken over the instance id " + instanceId + ".");
        }
        return member;
    }

    /** Returns the member that a joining one is or replaces. */
    private static @Nullable Member predecessor(ModernGroup group, String memberId, @Nullable String instanceId) {
        Member holder = instanceId == null ? null : group.staticMember(instanceId);
        Member same = group.member(memberId);
        if (holder == null) {
            return same;
        }
        // A classic member does not leave when it stops. The holder itself joins again if it has lost a response.
        if (holder != same && holder.epoch() != HeartbeatRules.PAUSE_EPOCH && !holder.isClassic()) {
            throw new ApiException(
                    Errors.UNRELEASED_INSTANCE_ID,
                    "Member " + holder.id() + " still has the instance id " + instanceId + ". It must leave first.");
        }
        if (same != null && same != holder) {
            throw new ApiException(
                    Errors.INVALID_REQUEST, "The member id and the instance id belong to different members.");
        }
        return holder;
    }

    private HeartbeatOutcome stay(
            ModernGroup group,
            GroupRequest from,
            ConsumerGroupHeartbeatRequestData request,
            List<CoordinatorRecord> records) {
        String memberId = request.memberId().isBlank() ? memberIds.get().toString() : request.memberId();
        Set<PartitionId> owned = request.topicPartitions() == null
                ? null
                : PartitionId.fromTopics(request.topicPartitions(), each -> each.topicId(), each -> each.partitions());
        Member before;
        if (request.memberEpoch() == HeartbeatRules.JOIN_EPOCH) {
            before = predecessor(group, memberId, request.instanceId());
        } else {
            before = sender(group, memberId, request.instanceId());
            HeartbeatRules.throwIfFenced(before.progress(), request.memberEpoch(), owned);
        }
        Subscription subscription = HeartbeatRules.apply(inherited(before, request.memberEpoch()), from, request);
        Update update = updates.update(group, from, memberId, before, subscription, owned);
        records.addAll(update.records());
        Progress now = before == null ? Progress.NONE : before.progress();
        Progress next = update.progress();
        if (next != now && next.state() == State.UNREVOKED_PARTITIONS) {
            updates.startRebalanceTimeout(group, memberId, subscription, next);
        }
        String regex = regexes.toResolve(group, subscription.regex(), from.nowMs());
        ConsumerGroupHeartbeatResponseData response = new ConsumerGroupHeartbeatResponseData()
                .setMemberId(memberId)
                .setMemberEpoch(next.epoch())
                .setHeartbeatIntervalMs(intervalMs(group, update, regex != null, from.nowMs()));
        if (HeartbeatRules.isFull(request)
                || (next != now
                        && !next.assigned().keySet().equals(now.assigned().keySet()))) {
            response.setAssignment(new Assignment()
                    .setTopicPartitions(PartitionId.toTopics(
                            next.assigned().keySet(),
                            (id, indexes) -> new ConsumerGroupHeartbeatResponseData.TopicPartitions()
                                    .setTopicId(id)
                                    .setPartitions(indexes))));
        }
        return new HeartbeatOutcome(response, regex);
    }

    /**
     * The subscription that supplies the fields which a heartbeat omits. In a join, a field that is null is not set. Otherwise a restarted
     * client would get the expression of its predecessor.
     */
    private static Subscription inherited(@Nullable Member before, int epoch) {
        return before == null || epoch == HeartbeatRules.JOIN_EPOCH ? Subscription.NONE : before.subscription();
    }

    /** The heartbeat interval for a response. A member that waits for partitions comes back as soon as they can be there. */
    private int intervalMs(ModernGroup group, Update update, boolean resolvesRegex, long nowMs) {
        Progress progress = update.progress();
        if (progress.state() == State.UNRELEASED_PARTITIONS) {
            return members.heartbeatIntervalMs(group, UNRELEASED_WAIT_MS, nowMs);
        }
        boolean expectsTarget = update.raisesEpoch()
                || resolvesRegex
                || (group.isAssigning() && progress.assigned().isEmpty());
        return expectsTarget ? members.heartbeatIntervalMs(group, 0, nowMs) : members.heartbeatIntervalMs(group);
    }
}
