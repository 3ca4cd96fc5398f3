package io.barnabas.feature.group.rules.classic;

import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.group.rules.common.GroupConfig;
import io.barnabas.feature.group.rules.common.GroupDecision;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Handles JoinGroup. It decides whether a client may join, and whether that starts a rebalance. */
final class JoinPhase {
    /** The maximum number of member ids in one group that were given out and not used to join yet. */
    static final int MAX_PENDING_MEMBERS = 10_000;
    /** The most bytes of metadata that are kept for one member. Its group's record must fit into one batch, usually of 1 MB. */
    static final long MAX_METADATA_BYTES = 16L << 20;
    /** The most protocols that one member may name. Clients have a handful. */
    static final int MAX_PROTOCOLS = 1_000;

    private final GroupConfig config;
    private final ClassicGroups groups;
    private final Rebalance rebalance;
    private final Sessions sessions;
    private final StaticMembers staticMembers;
    private final Supplier<Uuid> memberIds;

    JoinPhase(
            GroupConfig config,
            ClassicGroups groups,
            Rebalance rebalance,
            Sessions sessions,
            StaticMembers staticMembers,
            Supplier<Uuid> memberIds) {
        this.config = config;
        this.groups = groups;
        this.rebalance = rebalance;
        this.sessions = sessions;
        this.staticMembers = staticMembers;
        this.memberIds = memberIds;
    }

    void join(GroupDecision decision, JoinRequest join) {
        Errors error = check(join);
        if (error != Errors.NONE) {
            join.fail(join.memberId(), error);
            return;
        }
        ClassicGroup group = groups.getOrCreate(join.data().groupId());
        if (!hasRoomFor(group, join)) {
            reject(group, join);
        } else if (join.isNewMember()) {
            joinNew(decision, group, join);
        } else {
            joinAgain(decision, group, join);
        }
        rebalance.maybeComplete(decision, group);
        groups.forgetIfUnused(group);
    }

    private Errors check(JoinRequest join) {
        int sessionTimeoutMs = join.data().sessionTimeoutMs();
        if (sessionTimeoutMs < config.minSessionTimeoutMs() || sessionTimeoutMs > config.maxSessionTimeoutMs()) {
            return Errors.INVALID_SESSION_TIMEOUT;
        }
        if (join.protocols().all().size() > MAX_PROTOCOLS || join.protocols().metadataBytes() > MAX_METADATA_BYTES) {
            return Errors.INVALID_REQUEST;
        }
        if (!join.isNewMember() && groups.find(join.data().groupId()) == null) {
            return Errors.UNKNOWN_MEMBER_ID;
        }
        // Clients retry after this error, so they join when there is room again.
        return groups.hasRoomFor(join) ? Errors.NONE : Errors.COORDINATOR_NOT_AVAILABLE;
    }

    private boolean hasRoomFor(ClassicGroup group, JoinRequest join) {
        // A static member that has restarted takes the place of its former id.
        String replaced = join.isNewMember() ? staticMemberId(group, join) : null;
        String memberId = replaced == null ? join.memberId() : replaced;
        return switch (group.state()) {
            case EMPTY, DEAD -> true;
            // A group can exceed the limit if the limit was reduced later. Then the last members to join are refused.
            case PREPARING_REBALANCE ->
                isAwaitingJoin(group, memberId) || group.membersAwaitingJoin() < config.maxSize();
            case COMPLETING_REBALANCE, STABLE -> group.has(memberId) || group.size() < config.maxSize();
        };
    }

    private static @Nullable String staticMemberId(ClassicGroup group, JoinRequest join) {
        return join.instanceId() == null ? null : group.staticMemberId(join.instanceId());
    }

    private static boolean isAwaitingJoin(ClassicGroup group, String memberId) {
        return group.has(memberId) && group.member(memberId).isAwaitingJoin();
    }

    private void reject(ClassicGroup group, JoinRequest join) {
        sessions.cancel(group, join.memberId());
        group.remove(join.memberId());
        join.fail(JoinRequest.UNKNOWN_MEMBER_ID, Errors.GROUP_MAX_SIZE_REACHED);
    }

    private void joinNew(GroupDecision decision, ClassicGroup group, JoinRequest join) {
        if (!group.supports(join.data().protocolType(), join.protocols())) {
            join.fail(JoinRequest.UNKNOWN_MEMBER_ID, Errors.INCONSISTENT_GROUP_PROTOCOL);
            return;
        }
        if (join.requiresKnownMemberId() && group.pendingMembers().size() >= MAX_PENDING_MEMBERS) {
            join.fail(JoinRequest.UNKNOWN_MEMBER_ID, Errors.COORDINATOR_NOT_AVAILABLE);
            return;
        }
        String memberId = newMemberId(join);
        String replaced = staticMemberId(group, join);
        if (replaced != null) {
            staticMembers.replace(decision, group, group.member(replaced), memberId, join);
        } else if (join.requiresKnownMemberId()) {
            group.addPendingMember(memberId);
            sessions.startPending(group, memberId, join.data().sessionTimeoutMs());
            join.fail(memberId, Errors.MEMBER_ID_REQUIRED);
        } else {
            add(decision, group, memberId, join);
        }
    }

    private String newMemberId(JoinRequest join) {
        Uuid random = memberIds.get();
        UUID shown = new UUID(random.mostSignificantBits(), random.leastSignificantBits());
        return (join.instanceId() == null ? join.from().clientId() : join.instanceId()) + "-" + shown;
    }

    private void add(GroupDecision decision, ClassicGroup group, String memberId, JoinRequest join) {
        ClassicGroupMember member = ClassicGroupMember.joining(memberId, join);
        group.noteNewMember();
        group.add(member);
        sessions.startNew(group, member);
        rebalance.maybePrepare(decision, group, "Adding new member " + member + "; client reason: " + join.reason());
    }

    private void joinAgain(GroupDecision decision, ClassicGroup group, JoinRequest join) {
        String memberId = join.memberId();
        if (!group.supports(join.data().protocolType(), join.protocols())) {
            join.fail(memberId, Errors.INCONSISTENT_GROUP_PROTOCOL);
        } else if (group.pendingMembers().contains(memberId)) {
            if (join.instanceId() == null) {
                add(decision, group, memberId, join);
            } else {
                // Ids are only given out to dynamic members.
                join.fail(memberId, Errors.UNKNOWN_MEMBER_ID);
            }
        } else {
            Errors error = MemberChecks.member(group, memberId, join.instanceId());
            if (error != Errors.NONE) {
                join.fail(memberId, error);
            } else {
                rejoin(decision, group, group.member(memberId), join);
            }
        }
    }

    private void rejoin(GroupDecision decision, ClassicGroup group, ClassicGroupMember member, JoinRequest join) {
        boolean same = member.protocols().matches(join.protocols());
        switch (group.state()) {
            case PREPARING_REBALANCE -> update(decision, group, member, join, "Member " + member + " joining");
            case COMPLETING_REBALANCE -> {
                if (same) {
                    // The member may have missed the response.
                    join.respond(JoinResponses.generation(group, member.id()));
                } else {
                    update(decision, group, member, join, "Updating metadata for member " + member);
                }
            }
            case STABLE -> {
                if (group.isLeader(member.id())) {
                    // A leader rejoins after a change that is not in the members' metadata, such as new partitions.
                    update(decision, group, member, join, "Leader " + member + " re-joining group");
                } else if (!same) {
                    update(decision, group, member, join, "Updating metadata for member " + member);
                } else {
                    join.respond(JoinResponses.withoutMembers(group, member.id()));
                }
            }
            case EMPTY, DEAD -> join.fail(JoinRequest.UNKNOWN_MEMBER_ID, Errors.UNKNOWN_MEMBER_ID);
        }
    }

    private void update(
            GroupDecision decision, ClassicGroup group, ClassicGroupMember member, JoinRequest join, String reason) {
        group.updateProtocols(member, () -> member.become(join));
        JoinRequest before = group.awaitJoin(member, join);
        if (before != null) {
            // The client no longer waits for its earlier request.
            before.fail(member.id(), Errors.REBALANCE_IN_PROGRESS);
        }
        rebalance.maybePrepare(
                decision, group, reason + " during " + group.state() + "; client reason: " + join.reason());
    }
}
