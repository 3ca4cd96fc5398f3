package io.barnabas.feature.group.rules.modern;

import io.barnabas.coordinator.common.PartitionId;
import java.util.Collection;
import java.util.Collections;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A member's current assignment on its way to its target. The maps do not change. Their values are the member epochs in which the
 * partitions were assigned.
 *
 * @param previousEpoch the member epoch before the present one. It is still accepted, because the response with the
 *     present one may have been lost
 * @param assigned what the member was told to consume
 * @param revoking what it was told to give up, and may still be consuming
 */
public record Progress(
        int epoch,
        int previousEpoch,
        State state,
        SortedMap<PartitionId, Integer> assigned,
        SortedMap<PartitionId, Integer> revoking) {
    /** The progress of a member that is about to join. */
    public static final Progress NONE =
            new Progress(0, 0, State.STABLE, Collections.emptySortedMap(), Collections.emptySortedMap());

    /** The state of a member's reconciliation. The ordinals are the numbers in Kafka's records. */
    public enum State {
        /** It has the whole target of its epoch. */
        STABLE,
        /** It keeps its epoch until it has given up partitions. */
        UNREVOKED_PARTITIONS,
        /** It waits for partitions that other members still have. */
        UNRELEASED_PARTITIONS
    }

    /** A member that has these partitions since this epoch, and waits for nothing. */
    public static Progress stable(int epoch, int previousEpoch, Collection<PartitionId> partitions) {
        SortedMap<PartitionId, Integer> assigned = new TreeMap<>();
        partitions.forEach(partition -> assigned.put(partition, epoch));
        return new Progress(epoch, previousEpoch, State.STABLE, assigned, Collections.emptySortedMap());
    }

    /** The partitions that no other member may get yet. */
    public NavigableSet<PartitionId> held() {
        NavigableSet<PartitionId> held = new TreeSet<>(assigned.keySet());
        held.addAll(revoking.keySet());
        return held;
    }
}
