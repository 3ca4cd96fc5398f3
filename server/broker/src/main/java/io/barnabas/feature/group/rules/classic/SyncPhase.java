package io.barnabas.feature.group.rules.classic;

import io.barnabas.common.message.SyncGroupRequestData;
import io.barnabas.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import io.barnabas.common.message.SyncGroupResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.group.rules.common.AppendErrors;
import io.barnabas.feature.group.rules.common.GroupDecision;
import io.barnabas.feature.group.rules.common.GroupLogger;
import io.barnabas.feature.group.rules.common.GroupRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Handles SyncGroup. The leader sends the assignment. After it is written, every member gets its part. */
final class SyncPhase {
    private static final byte[] NO_ASSIGNMENT = new byte[0];
    /** From this version on, clients must name the protocol (KIP-559). */
    private static final short FIRST_VERSION_WITH_PROTOCOL = 5;

    private final ClassicGroups groups;
    private final Rebalance rebalance;
    private final Sessions sessions;
    private final Assignments assignments;
    private final GroupMetadata metadata;
    private final GroupLogger log;

    SyncPhase(
            ClassicGroups groups,
            Rebalance rebalance,
            Sessions sessions,
            Assignments assignments,
            GroupMetadata metadata,
            GroupLogger log) {
        this.groups = groups;
        this.rebalance = rebalance;
        this.sessions = sessions;
        this.assignments = assignments;
        this.metadata = metadata;
        this.log = log;
    }

    void sync(
            GroupDecision decision,
            GroupRequest from,
            SyncGroupRequestData request,
            Consumer<SyncGroupResponseData> reply) {
        if (from.apiVersion() >= FIRST_VERSION_WITH_PROTOCOL
                && (request.protocolType() == null || request.protocolName() == null)) {
            reply.accept(SyncResponses.error(Errors.INCONSISTENT_GROUP_PROTOCOL));
            return;
        }
        ClassicGroup group = groups.find(request.groupId());
        Errors error = group == null ? Errors.UNKNOWN_MEMBER_ID : check(group, request);
        if (group == null || error != Errors.NONE) {
            reply.accept(SyncResponses.error(error));
            return;
        }
        ClassicGroupMember member = group.member(request.memberId());
        switch (group.state()) {
            case COMPLETING_REBALANCE -> await(decision, from, group, member, request, reply);
            case STABLE -> {
                group.removePendingSyncMember(member.id());
                rebalance.onSync(group);
                sessions.restart(group, member);
                reply.accept(SyncResponses.assignment(group, member));
            }
            case PREPARING_REBALANCE -> reply.accept(SyncResponses.error(Errors.REBALANCE_IN_PROGRESS));
            case EMPTY, DEAD -> reply.accept(SyncResponses.error(Errors.UNKNOWN_MEMBER_ID));
        }
    }

    private static Errors check(ClassicGroup group, SyncGroupRequestData request) {
        Errors error =
                MemberChecks.generation(group, request.memberId(), request.groupInstanceId(), request.generationId());
        if (error != Errors.NONE) {
            return error;
        }
        boolean sameType =
                request.protocolType() == null || request.protocolType().equals(group.protocolType());
        boolean sameName =
                request.protocolName() == null || request.protocolName().equals(group.protocolName());
        return sameType && sameName ? Errors.NONE : Errors.INCONSISTENT_GROUP_PROTOCOL;
    }

    private void await(
            GroupDecision decision,
            GroupRequest from,
            ClassicGroup group,
            ClassicGroupMember member,
            SyncGroupRequestData request,
            Consumer<SyncGroupResponseData> reply) {
        Consumer<SyncGroupResponseData> before = member.setAwaitedSync(reply);
        if (before != null) {
            // The client no longer waits for its earlier request.
            before.accept(SyncResponses.error(Errors.REBALANCE_IN_PROGRESS));
        }
        group.removePendingSyncMember(member.id());
        rebalance.onSync(group);
        if (group.isLeader(member.id()) && !group.isAssignmentInFlight()) {
            keep(decision, from, group, assignment(group, request));
        }
    }

    /** Returns the leader's assignment for the current members. Ignores others. */
    private Map<String, byte[]> assignment(ClassicGroup group, SyncGroupRequestData request) {
        Map<String, byte[]> assignment = new HashMap<>();
        for (SyncGroupRequestAssignment part : request.assignments()) {
            if (group.has(part.memberId())) {
                assignment.put(part.memberId(), part.assignment());
            }
        }
        List<String> missing = new ArrayList<>();
        for (ClassicGroupMember member : group.members()) {
            if (assignment.putIfAbsent(member.id(), NO_ASSIGNMENT) == null) {
                missing.add(member.id());
            }
        }
        log.info(
                "Assignment received from leader {} for {} with {} members, {} of them static",
                group.leaderId(),
                log.where(group),
                group.size(),
                group.staticSize());
        if (!missing.isEmpty()) {
            log.warn("The leader's assignment is empty for members {} of {}", missing, log.where(group));
        }
        return assignment;
    }

    private void keep(GroupDecision decision, GroupRequest from, ClassicGroup group, Map<String, byte[]> assignment) {
        int generation = group.generation();
        long nowMs = decision.nowMs();
        if (!groups.hasRoomFor(group, assignment.values(), from)) {
            assignments.fail(group, Errors.COORDINATOR_NOT_AVAILABLE);
            rebalance.prepare(nowMs, group, "The heap has no room for its assignment");
            return;
        }
        group.setAssignmentInFlight(true);
        // If a member joins or leaves before it is written, a rebalance starts and the assignment is dropped.
        decision.write(
                metadata.records(group, assignment),
                () -> {
                    if (group.is(ClassicGroupState.COMPLETING_REBALANCE) && group.generation() == generation) {
                        group.transitionTo(ClassicGroupState.STABLE, nowMs);
                        assignments.assign(group, assignment);
                    }
                },
                error -> {
                    if (group.is(ClassicGroupState.COMPLETING_REBALANCE) && group.generation() == generation) {
                        log.warn("Failed to write the assignment of {}: {}", log.where(group), error.message());
                        assignments.fail(group, AppendErrors.ofGroup(error));
                        rebalance.prepare(nowMs, group, "Error when storing group assignment during SyncGroup");
                    }
                });
    }
}
