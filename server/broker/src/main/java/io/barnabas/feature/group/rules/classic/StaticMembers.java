package io.barnabas.feature.group.rules.classic;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.message.JoinGroupResponseData;
import io.barnabas.common.message.SyncGroupResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.group.rules.common.AppendErrors;
import io.barnabas.feature.group.rules.common.GroupDecision;
import io.barnabas.feature.group.rules.common.GroupLogger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Handles static members that return without a member id (KIP-345). They replace the member with the same group
 * instance id. In a stable group with an unchanged protocol this needs no rebalance. The new member id is written
 * before the response. Unlike in Kafka 3.9, the group then shows the client id and host of the returned client.
 */
final class StaticMembers {
    private final Rebalance rebalance;
    private final Sessions sessions;
    private final GroupMetadata metadata;
    private final GroupLogger log;

    StaticMembers(Rebalance rebalance, Sessions sessions, GroupMetadata metadata, GroupLogger log) {
        this.rebalance = rebalance;
        this.sessions = sessions;
        this.metadata = metadata;
        this.log = log;
    }

    /** The state to restore if the replacement cannot be written. */
    private record Before(
            String id,
            @Nullable String clientId,
            @Nullable String clientHost,
            int rebalanceTimeoutMs,
            int sessionTimeoutMs,
            MemberProtocols protocols,
            @Nullable String leaderId) {
        static Before of(ClassicGroup group, ClassicGroupMember member) {
            return new Before(
                    member.id(),
                    member.clientId(),
                    member.clientHost(),
                    member.rebalanceTimeoutMs(),
                    member.sessionTimeoutMs(),
                    member.protocols(),
                    group.leaderId());
        }

        void restore(ClassicGroup group, ClassicGroupMember member) {
            group.updateProtocols(member, () -> member.setProtocols(protocols));
            member.setClient(clientId, clientHost);
            member.setTimeouts(rebalanceTimeoutMs, sessionTimeoutMs);
            group.rename(member, id);
        }
    }

    void replace(
            GroupDecision decision, ClassicGroup group, ClassicGroupMember member, String newId, JoinRequest join) {
        log.info("Static member {} rejoined {} with the new member id {}", member, log.where(group), newId);
        Before before = Before.of(group, member);
        fence(group, member);
        sessions.cancel(group, member.id());
        group.rename(member, newId);
        group.updateProtocols(member, () -> member.become(join));
        group.awaitJoin(member, join);
        sessions.startAgain(group, member);
        switch (group.state()) {
            case STABLE -> {
                if (group.selectProtocol().equals(group.protocolName())) {
                    keep(decision, group, member, before);
                } else {
                    rebalance.maybePrepare(decision, group, reason(member, "joined with change of protocol", join));
                }
            }
            // The leader may already know the old id and assign partitions to it.
            case COMPLETING_REBALANCE ->
                rebalance.maybePrepare(decision, group, reason(member, "joined while others are assigned", join));
            case PREPARING_REBALANCE -> {}
            case EMPTY, DEAD ->
                throw new IllegalStateException("Group " + group.id() + " has members in state " + group.state());
        }
    }

    private static String reason(ClassicGroupMember member, String what, JoinRequest join) {
        return "Member " + member + " " + what + "; client reason: " + join.reason();
    }

    /** Fails the requests that still wait under the old id with FENCED_INSTANCE_ID. */
    private static void fence(ClassicGroup group, ClassicGroupMember member) {
        JoinRequest join = group.takeAwaitedJoin(member);
        if (join != null) {
            join.fail(member.id(), Errors.FENCED_INSTANCE_ID);
        }
        Consumer<SyncGroupResponseData> sync = member.setAwaitedSync(null);
        if (sync != null) {
            sync.accept(SyncResponses.error(Errors.FENCED_INSTANCE_ID));
        }
    }

    private void keep(GroupDecision decision, ClassicGroup group, ClassicGroupMember member, Before before) {
        JoinRequest join = requireNonNull(member.awaitedJoin());
        int generation = group.generation();
        decision.write(
                metadata.records(group),
                () -> {
                    if (isStillWaiting(group, member, join, generation)) {
                        group.takeAwaitedJoin(member);
                        sessions.restart(group, member);
                        join.respond(welcome(group, member, join, before));
                    }
                },
                error -> {
                    log.warn("Failed to write the new id of {} in {}: {}", member, log.where(group), error.message());
                    if (isStillWaiting(group, member, join, generation)) {
                        group.takeAwaitedJoin(member);
                        revert(group, member, before);
                        join.respond(JoinResponses.withoutMembers(group, JoinRequest.UNKNOWN_MEMBER_ID)
                                .setErrorCode(AppendErrors.ofGroup(error).code()));
                    }
                });
    }

    /** Whether the join still waits. If not, the member was fenced or removed and answered, or a new rebalance includes it. */
    private static boolean isStillWaiting(
            ClassicGroup group, ClassicGroupMember member, JoinRequest join, int generation) {
        return group.is(ClassicGroupState.STABLE) && group.generation() == generation && member.awaitedJoin() == join;
    }

    private void revert(ClassicGroup group, ClassicGroupMember member, Before before) {
        sessions.cancel(group, member.id());
        before.restore(group, member);
        sessions.restart(group, member);
    }

    /**
     * Builds the response for a static member that has returned. A client that supports skipping the assignment learns that it is the
     * leader (KIP-814). An older client would compute an assignment for the stable group, so it gets the old id of the leader.
     */
    private static JoinGroupResponseData welcome(
            ClassicGroup group, ClassicGroupMember member, JoinRequest join, Before before) {
        JoinGroupResponseData response = JoinResponses.withoutMembers(group, member.id());
        if (!join.supportsSkippingAssignment()) {
            return response.setLeader(before.leaderId == null ? "" : before.leaderId);
        }
        if (group.isLeader(member.id())) {
            response.setMembers(JoinResponses.members(group)).setSkipAssignment(true);
        }
        return response;
    }
}
