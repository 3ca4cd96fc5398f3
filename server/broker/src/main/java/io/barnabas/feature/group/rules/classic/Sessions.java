package io.barnabas.feature.group.rules.classic;

import static java.util.Objects.requireNonNull;

import io.barnabas.feature.group.rules.common.GroupDecision;
import io.barnabas.feature.group.rules.common.GroupTimers;
import org.jspecify.annotations.Nullable;

/** Times the sessions of members, which limit how long each may stay silent. */
final class Sessions {
    /**
     * The session timeout of a new member. It does not know its id, so it cannot send heartbeats while it waits for its first rebalance. If
     * its connection breaks, it returns with a new id. This time limit removes the old entry.
     */
    static final long NEW_MEMBER_JOIN_TIMEOUT_MS = 5 * 60 * 1000L;

    /** Called when the session of a member has expired. */
    interface Expiry {
        /** Called when a member's session has expired. */
        void onMemberExpired(GroupDecision decision, ClassicGroup group, ClassicGroupMember member);

        /** Called when no client has joined with this id before the timeout. */
        void onPendingMemberExpired(GroupDecision decision, ClassicGroup group, String memberId);
    }

    private final GroupTimers timers;
    private @Nullable Expiry expiry;

    Sessions(GroupTimers timers) {
        this.timers = timers;
    }

    /** Sets the listener for expired sessions. Call once, before the first session. */
    void onExpiry(Expiry listener) {
        expiry = listener;
    }

    /** Restarts a member's session. */
    void restart(ClassicGroup group, ClassicGroupMember member) {
        start(group, member, member.sessionTimeoutMs());
    }

    /** Starts the session of a member that has joined for the first time. */
    void startNew(ClassicGroup group, ClassicGroupMember member) {
        start(group, member, NEW_MEMBER_JOIN_TIMEOUT_MS);
    }

    /** Starts the session of a static member that has returned, perhaps before its first generation. */
    void startAgain(ClassicGroup group, ClassicGroupMember member) {
        if (member.isNew()) {
            startNew(group, member);
        } else {
            restart(group, member);
        }
    }

    private void start(ClassicGroup group, ClassicGroupMember member, long timeoutMs) {
        String memberId = member.id();
        timers.scheduleSession(group, memberId, timeoutMs, decision -> onDue(decision, group, memberId));
    }

    private void onDue(GroupDecision decision, ClassicGroup group, String memberId) {
        if (!group.has(memberId) || group.is(ClassicGroupState.DEAD)) {
            return;
        }
        ClassicGroupMember member = group.member(memberId);
        // A member that waits for a response sends no heartbeats. Its session restarts with the response.
        if (member.isNew() || !member.isAwaitingJoin() && !member.isAwaitingSync()) {
            requireNonNull(expiry).onMemberExpired(decision, group, member);
        }
    }

    /** Starts the time within which a client must join with the id that it was given. */
    void startPending(ClassicGroup group, String memberId, long timeoutMs) {
        timers.scheduleSession(group, memberId, timeoutMs, decision -> {
            if (group.pendingMembers().contains(memberId)) {
                requireNonNull(expiry).onPendingMemberExpired(decision, group, memberId);
            }
        });
    }

    void cancel(ClassicGroup group, String memberId) {
        timers.cancelSession(group, memberId);
    }
}
