package io.barnabas.feature.group.rules.classic;

import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.group.rules.common.GroupConfig;
import io.barnabas.feature.group.rules.common.GroupDecision;
import io.barnabas.feature.group.rules.common.GroupLogger;
import io.barnabas.feature.group.rules.common.GroupTimers;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Moves a group to its next generation. Heartbeats tell the members to rejoin. When all have rejoined or the time is
 * up, the other members are removed. The leader of the new generation assigns the partitions.
 */
final class Rebalance {
    private final GroupConfig config;
    private final GroupTimers timers;
    private final Sessions sessions;
    private final Assignments assignments;
    private final GroupMetadata metadata;
    private final GroupLogger log;

    Rebalance(
            GroupConfig config,
            GroupTimers timers,
            Sessions sessions,
            Assignments assignments,
            GroupMetadata metadata,
            GroupLogger log) {
        this.config = config;
        this.timers = timers;
        this.sessions = sessions;
        this.assignments = assignments;
        this.metadata = metadata;
        this.log = log;
    }

    /** Starts a rebalance unless one is in progress, and completes it at once if all members have joined. */
    void maybePrepare(GroupDecision decision, ClassicGroup group, String reason) {
        if (group.state().canRebalance()) {
            prepare(decision.nowMs(), group, reason);
            maybeComplete(decision, group);
        }
    }

    /** Starts a rebalance. It does not complete before the next event, even if all members have joined. */
    void prepare(long nowMs, ClassicGroup group, String reason) {
        log.info("Preparing to rebalance {} (reason: {})", log.where(group), reason);
        if (group.is(ClassicGroupState.COMPLETING_REBALANCE)) {
            assignments.fail(group, Errors.REBALANCE_IN_PROGRESS);
        }
        timers.cancelSync(group);
        boolean wasEmpty = group.is(ClassicGroupState.EMPTY);
        group.transitionTo(ClassicGroupState.PREPARING_REBALANCE, nowMs);
        if (wasEmpty) {
            int delayMs = config.initialRebalanceDelayMs();
            gather(group, delayMs, Math.max(group.rebalanceTimeoutMs() - delayMs, 0));
        } else {
            awaitMembers(group);
        }
    }

    /**
     * Waits for more members of a group that was empty. In a new group it waits as long as more members join, at most
     * for the rebalance timeout.
     */
    private void gather(ClassicGroup group, int delayMs, int remainingMs) {
        group.setGathering(true);
        timers.scheduleJoin(group, delayMs, decision -> {
            if (group.takeNewMemberAdded() && remainingMs != 0) {
                int nextDelayMs = Math.min(config.initialRebalanceDelayMs(), remainingMs);
                gather(group, nextDelayMs, Math.max(remainingMs - delayMs, 0));
            } else {
                complete(decision, group);
            }
        });
    }

    private void awaitMembers(ClassicGroup group) {
        group.setGathering(false);
        timers.scheduleJoin(group, group.rebalanceTimeoutMs(), decision -> complete(decision, group));
    }

    /** Completes the rebalance if all members have joined. */
    void maybeComplete(GroupDecision decision, ClassicGroup group) {
        if (group.is(ClassicGroupState.PREPARING_REBALANCE) && !group.isGathering() && group.hasAllMembersJoined()) {
            complete(decision, group);
        }
    }

    private void complete(GroupDecision decision, ClassicGroup group) {
        timers.cancelJoin(group);
        removeAbsentDynamicMembers(group);
        if (!group.electJoinedLeader() && group.size() > 0) {
            // Static members keep their place until their session ends.
            log.info(
                    "No member of {} has joined. Waiting for a member to join or for the sessions to expire",
                    log.where(group));
            awaitMembers(group);
            return;
        }
        group.setGathering(false);
        group.startNextGeneration(decision.nowMs());
        if (group.is(ClassicGroupState.EMPTY)) {
            keepEmpty(decision, group);
        } else {
            respondToJoins(group);
        }
    }

    private void removeAbsentDynamicMembers(ClassicGroup group) {
        List<String> absent = new ArrayList<>();
        for (ClassicGroupMember member : group.members()) {
            if (!member.isStatic() && !member.isAwaitingJoin()) {
                absent.add(member.id());
            }
        }
        if (!absent.isEmpty()) {
            log.info("Removing members {} of {} because they have not joined", absent, log.where(group));
        }
        for (String memberId : absent) {
            sessions.cancel(group, memberId);
            group.remove(memberId);
        }
    }

    private void keepEmpty(GroupDecision decision, ClassicGroup group) {
        log.info("No members are left in {}", log.where(group));
        // If this fails and the coordinator moves, the last generation is restored, and its sessions expire once more.
        decision.write(
                metadata.records(group),
                () -> {},
                error -> log.warn("Failed to write that {} is empty: {}", log.where(group), error.message()));
    }

    private void respondToJoins(ClassicGroup group) {
        log.info("Stabilized {} with {} members", log.where(group), group.size());
        for (ClassicGroupMember member : group.members()) {
            member.setNew(false);
            group.addPendingSyncMember(member.id());
            sessions.restart(group, member);
            JoinRequest join = group.takeAwaitedJoin(member);
            if (join != null) {
                join.respond(JoinResponses.generation(group, member.id()));
            }
        }
        int generation = group.generation();
        timers.scheduleSync(group, group.rebalanceTimeoutMs(), decision -> onSyncTimeout(decision, group, generation));
    }

    /** Cancels the sync time-out once all members have requested their assignment. */
    void onSync(ClassicGroup group) {
        if (group.pendingSyncMembers().isEmpty()) {
            timers.cancelSync(group);
        }
    }

    private void onSyncTimeout(GroupDecision decision, ClassicGroup group, int generation) {
        boolean assigning = group.is(ClassicGroupState.COMPLETING_REBALANCE) || group.is(ClassicGroupState.STABLE);
        if (!assigning
                || group.generation() != generation
                || group.pendingSyncMembers().isEmpty()) {
            return;
        }
        Set<String> missing = Set.copyOf(group.pendingSyncMembers());
        for (String memberId : missing) {
            sessions.cancel(group, memberId);
            group.remove(memberId);
        }
        maybePrepare(decision, group, "Removing " + missing + " on pending sync request expiration");
    }
}
