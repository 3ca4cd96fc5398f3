package io.barnabas.feature.group.rules.modern;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.feature.group.rules.common.AppendErrors;
import io.barnabas.feature.group.rules.common.Group;
import io.barnabas.feature.group.rules.common.GroupLogger;
import io.barnabas.feature.group.rules.common.GroupRequest;
import io.barnabas.feature.group.rules.common.GroupTimers;
import io.barnabas.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Manages the sessions of members, their removal, and the errors and heartbeat intervals of their responses. */
public final class Members {
    private static final long RETRY_MS = 1_000;
    /** The shortest wait of a member that expects partitions, and so sends its next heartbeat early. */
    private static final long MIN_WAIT_MS = 100;

    private final ModernGroups groups;
    private final ModernPorts ports;
    private final TargetAssignments targets;
    private final GroupTimers timers;
    private final GroupLogger log;

    public Members(
            ModernGroups groups, ModernPorts ports, TargetAssignments targets, GroupTimers timers, GroupLogger log) {
        this.groups = groups;
        this.ports = ports;
        this.targets = targets;
        this.timers = timers;
        this.log = log;
    }

    /**
     * Finds a member of a group.
     *
     * @throws ApiException UNKNOWN_MEMBER_ID
     */
    public static Member find(ModernGroup group, String memberId) {
        Member member = group.member(memberId);
        if (member == null) {
            throw new ApiException(
                    Errors.UNKNOWN_MEMBER_ID, "Group " + group.id() + " has no member " + memberId + ".");
        }
        return member;
    }

    /**
     * Checks that a group can take another member.
     *
     * @throws ApiException GROUP_MAX_SIZE_REACHED
     */
    public static void throwIfFull(ModernGroup group, int maxSize) {
        if (group.members().size() >= maxSize) {
            throw new ApiException(
                    Errors.GROUP_MAX_SIZE_REACHED,
                    "The group has " + maxSize + " members, which is the limit of group." + group.type()
                            + ".max.size.");
        }
    }

    /**
     * Checks that the heap allows a new member or a larger subscription.
     *
     * @param before the member so far; null for a new one
     * @throws ApiException GROUP_MAX_SIZE_REACHED
     */
    public void throwIfNoRoom(
            ModernGroup group, GroupRequest from, String memberId, @Nullable Member before, Subscription next) {
        if (before == null || next.isLargerThan(before.subscription())) {
            MetadataImage image = ports.metadata().get();
            groups.throwIfNoRoom(group, from, () -> group.growthOf(memberId, before, next, image));
        }
    }

    /**
     * Refuses a member that waits for a target which cannot be written. The others get theirs when it has left.
     *
     * @throws ApiException UNKNOWN_SERVER_ERROR
     */
    public static void throwIfTargetTooLarge(ModernGroup group, String memberId) {
        if (group.isAssigning() && new ModernGroup.Oversized(memberId, group.epoch).equals(group.oversized)) {
            throw new ApiException(
                    AppendErrors.ofHeartbeat(Errors.MESSAGE_TOO_LARGE), AppendErrors.explain(Errors.MESSAGE_TOO_LARGE));
        }
    }

    public static ApiException fenced(int memberEpoch, int requestEpoch) {
        return new ApiException(
                Errors.FENCED_MEMBER_EPOCH,
                "The member has epoch " + memberEpoch + ", not " + requestEpoch
                        + ". It must give up its partitions and join again.");
    }

    /** The error of a request that needs another type of group. Clients' tools print it, and scripts match it. */
    public static ApiException notFound(String groupId, @Nullable Group found, GroupType wanted) {
        String reason = found == null ? " not found." : " is not a " + wanted + " group.";
        return new ApiException(Errors.GROUP_ID_NOT_FOUND, "Group " + groupId + reason);
    }

    /** Starts the session of a member that a record has just added, also if it came from a classic group. */
    public void onReplayed(ModernGroup group, CoordinatorRecord record) {
        RecordKey key = requireNonNull(RecordKey.of(record.key()));
        Member member = key.part() == RecordKey.Part.SUBSCRIPTION ? group.member(key.name()) : null;
        if (member != null) {
            restartSession(group, member.id(), member.subscription);
        }
    }

    public void restartSession(ModernGroup group, String memberId, Subscription subscription) {
        int timeoutMs = subscription.classic() == null
                ? timing(group).sessionTimeoutMs()
                : subscription.classic().sessionTimeoutMs();
        removeAfter("session", group, memberId, timeoutMs, member -> true);
    }

    private ModernPorts.Timing timing(ModernGroup group) {
        return ports.timing().apply(group.groupType(), group.id());
    }

    /**
     * Sets a member's timer, in place of the one with this name.
     *
     * @param timeout names the timer, also in the log
     * @param applies whether the member is removed when the time is up
     */
    public void removeAfter(
            String timeout, ModernGroup group, String memberId, long delayMs, Predicate<Member> applies) {
        String groupId = group.id();
        timers.scheduleTimeout(timeout, groupId, memberId, delayMs, decision -> {
            ModernGroup current = groups.find(groupId);
            Member member = current == null ? null : current.member(memberId);
            if (current != null && member != null && applies.test(member)) {
                decision.write(
                        removal(current, List.of(member), "its " + timeout + " timeout has passed", decision.nowMs()),
                        () -> {},
                        error -> {
                            if (current.member(memberId) == member) {
                                removeAfter(timeout, current, memberId, RETRY_MS, applies);
                            }
                        });
            }
        });
    }

    public void cancel(String timeout, ModernGroup group, String memberId) {
        timers.cancel(timeout, group.id(), memberId);
    }

    /**
     * Logs the removal of members, and returns the records that remove them and raise the group epoch.
     *
     * @param gone none twice
     */
    public List<CoordinatorRecord> removal(ModernGroup group, Collection<Member> gone, String reason, long nowMs) {
        List<CoordinatorRecord> records = new ArrayList<>();
        for (Member member : gone) {
            log.info("Removing member {} from {} group {}: {}", member.id(), group.type(), group.id(), reason);
            records.addAll(ModernRecords.removal(group, member));
        }
        if (gone.size() < group.members().size()) {
            records.add(ModernRecords.nextEpoch(group));
        } else {
            records.add(ModernRecords.epoch(group, group.epoch + 1, 0));
            records.add(ModernRecords.targetEpoch(group, group.epoch + 1, nowMs));
        }
        return records;
    }

    public void logJoin(ModernGroup group, String memberId, Subscription subscription) {
        log.info(
                "Member {} joins {} group {} from {} with client id {}",
                memberId,
                group.type(),
                group.id(),
                subscription.client().host(),
                subscription.client().id());
    }

    /** The heartbeat interval for a response. */
    public int heartbeatIntervalMs(ModernGroup group) {
        return timing(group).heartbeatIntervalMs();
    }

    /**
     * The heartbeat interval for a member that expects partitions. It lasts until the next target can be there and {@code waitMs} has
     * passed, but at most the normal interval.
     */
    public int heartbeatIntervalMs(ModernGroup group, long waitMs, long nowMs) {
        return (int)
                Math.min(heartbeatIntervalMs(group), Math.max(waitMs, targets.delayMs(group, nowMs) + MIN_WAIT_MS));
    }
}
