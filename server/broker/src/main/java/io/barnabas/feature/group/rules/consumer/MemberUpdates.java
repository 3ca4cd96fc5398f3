package io.barnabas.feature.group.rules.consumer;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.feature.group.rules.common.GroupRequest;
import io.barnabas.feature.group.rules.modern.Member;
import io.barnabas.feature.group.rules.modern.Members;
import io.barnabas.feature.group.rules.modern.ModernGroup;
import io.barnabas.feature.group.rules.modern.ModernPorts;
import io.barnabas.feature.group.rules.modern.ModernRecords;
import io.barnabas.feature.group.rules.modern.Progress;
import io.barnabas.feature.group.rules.modern.Subscription;
import io.barnabas.feature.group.rules.modern.TargetAssignments;
import io.barnabas.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Decides what follows from a member's subscription and from what it owns. The members of both protocols share this. */
final class MemberUpdates {
    /** Names the timer of a member that must give up partitions, or must go on with a classic rebalance. */
    static final String REBALANCE = "rebalance";

    private final ModernPorts ports;
    private final TargetAssignments targets;
    private final Members members;

    /**
     * The records and the member's progress that follow from a request.
     *
     * @param raisesEpoch whether the records raise the group epoch
     */
    record Update(List<CoordinatorRecord> records, Progress progress, boolean raisesEpoch) {}

    MemberUpdates(ModernPorts ports, TargetAssignments targets, Members members) {
        this.ports = ports;
        this.targets = targets;
        this.members = members;
    }

    /**
     * Applies a member's subscription, reconciles the member, and restarts its session. It returns these records, in this order:
     *
     * <ol>
     *   <li>the removal of the static member that it replaces
     *   <li>its subscription, if the member is new, replaces one, or has changed it
     *   <li>the target that it takes over from a replaced member
     *   <li>a new group epoch, if the subscription {@link #needsOtherTarget needs another target}, if a member is replaced while a target
     *       assignment is being computed, or if the group's topics have changed
     *   <li>its progress, if it replaces a member or {@link Reconciliation} has changed it
     * </ol>
     *
     * @param before the member so far, or the static member that it replaces; null for a new one
     * @param owned what it says that it consumes; null if it does not say
     * @throws ApiException GROUP_MAX_SIZE_REACHED, or UNKNOWN_SERVER_ERROR if its target is too large
     */
    Update update(
            ModernGroup group,
            GroupRequest from,
            String memberId,
            @Nullable Member before,
            Subscription subscription,
            @Nullable Set<PartitionId> owned) {
        List<CoordinatorRecord> records = new ArrayList<>();
        boolean replaces = before != null && !before.id().equals(memberId);
        if (before == null) {
            Members.throwIfFull(group, ports.limits().maxConsumers());
        } else if (replaces) {
            records.addAll(ModernRecords.removal(group, before));
        }
        Subscription old = before == null ? Subscription.NONE : before.subscription();
        boolean changed = !subscription.equals(old);
        if (!changed) {
            Members.throwIfTargetTooLarge(group, memberId);
        }
        members.throwIfNoRoom(group, from, memberId, before, subscription);
        if (before == null || replaces) {
            members.logJoin(group, memberId, subscription);
        }
        if (before == null || replaces || changed) {
            records.add(ModernRecords.subscription(group, memberId, subscription));
        }
        if (before != null && replaces) {
            records.add(ModernRecords.target(group, memberId, before.target()));
        }
        boolean resubscribed = changed && needsOtherTarget(group, old, subscription);
        // A computation that is running knows only the replaced member.
        boolean raises = resubscribed || (replaces && group.isAssigning()) || targets.haveTopicsChanged(group);
        if (raises) {
            records.add(ModernRecords.nextEpoch(group));
        }
        Progress now = before == null ? Progress.NONE : before.progress();
        Progress next = Reconciliation.next(
                group,
                before,
                // The client of a replaced member has stopped consuming, or is about to be fenced.
                replaces ? Progress.stable(0, 0, now.assigned().keySet()) : now,
                () -> target(group, before, subscription, resubscribed),
                owned);
        if (next != now) {
            records.add(ModernRecords.progress(group, memberId, next));
        }
        members.restartSession(group, memberId, subscription);
        return new Update(records, next, raises);
    }

    /**
     * Whether a change of a subscription needs a new target assignment. An expression that is not resolved yet raises the epoch when it is.
     */
    private static boolean needsOtherTarget(ModernGroup group, Subscription old, Subscription next) {
        boolean isKnown = next.regex().isEmpty() || group.topicsOf(next.regex()) != null;
        return !old.topics().equals(next.topics())
                || (!old.regex().equals(next.regex()) && isKnown)
                || !Objects.equals(old.assignor(), next.assignor());
    }

    /** The partitions that a member should have. A target that is out of date must not give the member topics that it has left. */
    private Set<PartitionId> target(
            ModernGroup group, @Nullable Member member, Subscription subscription, boolean resubscribed) {
        if (member == null) {
            return Set.of();
        }
        if (!resubscribed && !group.isAssigning()) {
            return member.target();
        }
        MetadataImage image = ports.metadata().get();
        Set<String> matched = Objects.requireNonNullElse(group.topicsOf(subscription.regex()), Set.of());
        NavigableSet<PartitionId> target = new TreeSet<>(member.target());
        target.removeIf(partition -> {
            String topic = image.topicName(partition.topicId());
            return topic != null
                    && !matched.contains(topic)
                    && Collections.binarySearch(subscription.topics(), topic) < 0;
        });
        return target;
    }

    /** Removes the member if it is still at this progress after its rebalance timeout. */
    void startRebalanceTimeout(ModernGroup group, String memberId, Subscription subscription, Progress progress) {
        members.removeAfter(REBALANCE, group, memberId, subscription.rebalanceTimeoutMs(), member -> member.progress()
                .equals(progress));
    }
}
