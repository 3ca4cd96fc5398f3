package io.barnabas.feature.share.rules.state;

import java.util.List;

/**
 * The stored state of a share partition, or a change of it.
 *
 * @param stateEpoch rises when the offsets are reset or deleted, also across the deletion of the group
 * @param leaderEpoch the epoch of the partition's newest leader that has read or written the state
 * @param startOffset all earlier records are done. {@link #NOT_STARTED} until a leader has chosen it
 * @param deliveryCompleteCount the number of offsets from the start on that are in a final state
 * @param batches the ranges in ascending order, without overlaps. An offset that has none is available and has never
 *     been delivered; in a change, it stays as it is
 */
public record ShareState(
        int stateEpoch, int leaderEpoch, long startOffset, int deliveryCompleteCount, List<StateBatch> batches) {
    public static final long NOT_STARTED = -1;
}
