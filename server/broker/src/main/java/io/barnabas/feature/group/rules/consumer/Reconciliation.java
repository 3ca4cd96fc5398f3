package io.barnabas.feature.group.rules.consumer;

import io.barnabas.coordinator.common.PartitionId;
import io.barnabas.feature.group.rules.modern.Member;
import io.barnabas.feature.group.rules.modern.ModernGroup;
import io.barnabas.feature.group.rules.modern.Progress;
import io.barnabas.feature.group.rules.modern.Progress.State;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Moves a member towards its target, as far as that is possible without giving a partition two owners. */
final class Reconciliation {
    private Reconciliation() {}

    /**
     * Returns the member's next progress; the same object if nothing changes. The first case that applies decides:
     *
     * <ol>
     *   <li>It is stable in the target's epoch, or may still own a partition that it was told to revoke: nothing changes.
     *   <li>It has exactly its target: it becomes stable in the target's epoch.
     *   <li>It may own an assigned partition that is not in its target: it keeps its epoch, and must revoke all such partitions first.
     *   <li>Otherwise it moves to the target's epoch, and has the partitions of its target that no other member owns. It is stable if those
     *       are all, and else waits in UNRELEASED_PARTITIONS.
     * </ol>
     *
     * @param member who has the partitions so far: the member itself, or the static member that it replaces. Null for a new one
     * @param target the partitions that it should have in the target's epoch
     * @param owned what it says that it consumes; null if it does not say
     */
    static Progress next(
            ModernGroup group,
            @Nullable Member member,
            Progress now,
            Supplier<Set<PartitionId>> target,
            @Nullable Set<PartitionId> owned) {
        boolean stays =
                switch (now.state()) {
                    case STABLE -> now.epoch() == group.targetEpoch();
                    case UNREVOKED_PARTITIONS -> mayOwn(owned, now.revoking().keySet());
                    case UNRELEASED_PARTITIONS -> false;
                };
        if (stays) {
            return now;
        }
        Set<PartitionId> wanted = target.get();
        if (wanted.equals(now.assigned().keySet())) {
            // A new target leaves the partitions of most members as they are.
            return new Progress(
                    group.targetEpoch(), now.epoch(), State.STABLE, now.assigned(), Collections.emptySortedMap());
        }
        SortedMap<PartitionId, Integer> assigned = new TreeMap<>();
        SortedMap<PartitionId, Integer> revoking = new TreeMap<>();
        now.assigned().forEach((partition, since) -> (wanted.contains(partition) ? assigned : revoking)
                .put(partition, since));
        if (!revoking.isEmpty() && mayOwn(owned, revoking.keySet())) {
            return new Progress(now.epoch(), now.epoch(), State.UNREVOKED_PARTITIONS, assigned, revoking);
        }
        for (PartitionId partition : wanted) {
            Member owner = group.owner(partition);
            if (owner == null || owner == member) {
                assigned.putIfAbsent(partition, group.targetEpoch());
            }
        }
        State state = assigned.size() == wanted.size() ? State.STABLE : State.UNRELEASED_PARTITIONS;
        return now.epoch() == group.targetEpoch() && state == now.state() && assigned.equals(now.assigned())
                ? now
                : new Progress(group.targetEpoch(), now.epoch(), state, assigned, Collections.emptySortedMap());
    }

    private static boolean mayOwn(@Nullable Set<PartitionId> owned, Set<PartitionId> partitions) {
        return owned == null || partitions.stream().anyMatch(owned::contains);
    }
}
