package io.barnabas.server.replica;

import io.barnabas.common.protocol.Errors;
import io.barnabas.partition.LogReadInfo;
import io.barnabas.storage.log.FetchDataInfo;

/**
 * The result of reading one partition for a fetch.
 *
 * @param error NONE, or why nothing was read
 * @param info what was found; null with an error, except for {@link #movedToTier}
 * @param preferredReadReplica the broker that should be asked instead, -1 for this one (KIP-392)
 * @param isExpectedSoon whether the partition is missing but may arrive in a moment. It then neither ends the wait nor appears in
 *     the response
 * @param isDelayed whether the error waits like a partition without records
 */
public record PartitionRead(
        Errors error, LogReadInfo info, int preferredReadReplica, boolean isExpectedSoon, boolean isDelayed) {
    PartitionRead(LogReadInfo info) {
        this(info, RackAwareReplicaSelector.NONE);
    }

    PartitionRead(LogReadInfo info, int preferredReadReplica) {
        this(Errors.NONE, info, preferredReadReplica, false, false);
    }

    static PartitionRead failed(Errors error) {
        return new PartitionRead(error, null, RackAwareReplicaSelector.NONE, false, false);
    }

    /** The result for a follower whose next records are only in tiered storage. It needs the log start offset (KIP-405). */
    static PartitionRead movedToTier(long logStartOffset) {
        LogReadInfo info = new LogReadInfo(null, null, -1, -1, logStartOffset);
        return new PartitionRead(
                Errors.OFFSET_MOVED_TO_TIERED_STORAGE, info, RackAwareReplicaSelector.NONE, false, false);
    }

    /**
     * The result for a partition that is missing but may arrive in a moment.
     *
     * @param error the error for a response that must contain the partition
     */
    static PartitionRead expectedSoon(Errors error) {
        return new PartitionRead(error, null, RackAwareReplicaSelector.NONE, true, false);
    }

    /** The result for records that tiered storage cannot provide now. Consumers retry at once, so only the wait slows them (KAFKA-19599). */
    static PartitionRead failedInTier(Errors error) {
        return new PartitionRead(error, null, RackAwareReplicaSelector.NONE, false, true);
    }

    /** Bytes of records. */
    public int sizeInBytes() {
        return info == null ? 0 : info.sizeInBytes();
    }

    /** The state of a read whose records are not ready yet, or else null. */
    FetchDataInfo.Pending pending() {
        return info == null || info.data() == null ? null : info.data().pending();
    }

    /** Whether another replica should be asked instead; nothing was read then. */
    public boolean isElsewhere() {
        return preferredReadReplica != RackAwareReplicaSelector.NONE;
    }

    /** Whether the fetcher should get a response at once, even without records. */
    boolean isUrgent() {
        return !isExpectedSoon
                && !isDelayed
                && (error != Errors.NONE || info.divergingEpoch() != null || isElsewhere() || endsEarly());
    }

    /** Returns this result, but without records if they are one empty batch. */
    PartitionRead withoutOnlyEmptyBatch() {
        return error != Errors.NONE || !endsEarly() || info.data().cut() != FetchDataInfo.Cut.ONLY_EMPTY_BATCH
                ? this
                : new PartitionRead(info.withoutRecords());
    }

    private boolean endsEarly() {
        return info.data() != null && info.data().endsEarly();
    }
}
