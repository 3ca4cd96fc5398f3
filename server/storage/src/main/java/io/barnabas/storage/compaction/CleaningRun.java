package io.barnabas.storage.compaction;

import io.barnabas.common.Durations;

/**
 * The parameters that stay the same during one cleaning or a part of it.
 *
 * @param endOffset the first offset that this cleaning leaves alone. The batch before it stays, if necessary without records, so
 *     that a replica that copies the log sees the right end offset (KAFKA-17076)
 * @param logEndOffset the record before it stays in any case. Some consumers never get past an empty batch at the end of an idle log
 * @param nowMs the time from which new delete horizons count, in ms
 * @param expiryTimeMs the time with which existing delete horizons are compared, in ms
 * @param deleteRetentionMs {@code delete.retention.ms}: how long tombstones and markers stay once they are all that is
 *     left
 * @param keepOldFormatTombstones whether tombstones in batches of magic 0 and 1, which have no delete horizon, stay
 * @param replicatedOffset the offset below which all replicas are known to have the log. Tombstones and markers from there on stay.
 *     With {@link #HELD}, they all stay, and get no delete horizon
 */
public record CleaningRun(
        long endOffset,
        long logEndOffset,
        long nowMs,
        long expiryTimeMs,
        long deleteRetentionMs,
        boolean keepOldFormatTombstones,
        long replicatedOffset) {
    /** The replicated offset while a replica is out of sync. */
    public static final long HELD = -1;

    /** The delete horizon for tombstones that this cleaning sees first, in ms since the epoch. */
    long deleteHorizonMs() {
        return nowMs + Durations.bounded(deleteRetentionMs);
    }
}
