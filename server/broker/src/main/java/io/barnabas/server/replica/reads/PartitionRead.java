package io.barnabas.server.replica.reads;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.Errors;
import io.barnabas.partition.Leader;
import io.barnabas.partition.LogReadInfo;
import io.barnabas.storage.log.FetchDataInfo;
import org.jspecify.annotations.Nullable;

/** The result of reading one partition for a fetch. */
public sealed interface PartitionRead {
    /** NONE, or why nothing was read. */
    Errors error();

    /** Whether the fetcher should get a response at once, even without records. */
    default boolean isUrgent() {
        return this instanceof Failed || this instanceof MovedToTier || this instanceof PastEnd;
    }

    /** Bytes of records. */
    default int sizeInBytes() {
        return 0;
    }

    /** The state of a read whose records are not ready yet, or else null. */
    default FetchDataInfo.@Nullable Pending pending() {
        return null;
    }

    /**
     * The offsets of the partition, and its records if there are any.
     *
     * @param preferredReadReplica the broker that should be asked instead, -1 for this one (KIP-392)
     */
    record Found(LogReadInfo info, int preferredReadReplica) implements PartitionRead {
        Found(LogReadInfo info) {
            this(info, RackAwareReplicaSelector.NONE);
        }

        @Override
        public Errors error() {
            return Errors.NONE;
        }

        @Override
        public boolean isUrgent() {
            return info.divergingEpoch() != null
                    || isElsewhere()
                    || (info.data() != null && info.data().endsEarly());
        }

        @Override
        public int sizeInBytes() {
            return info.sizeInBytes();
        }

        @Override
        public FetchDataInfo.@Nullable Pending pending() {
            return info.data() == null ? null : info.data().pending();
        }

        /** Whether another replica should be asked instead; nothing was read then. */
        public boolean isElsewhere() {
            return preferredReadReplica != RackAwareReplicaSelector.NONE;
        }

        /** Returns this result, but without records if they are one empty batch. */
        Found withoutOnlyEmptyBatch() {
            return info.data() != null && info.data().cut() == FetchDataInfo.Cut.ONLY_EMPTY_BATCH
                    ? new Found(info.withoutRecords())
                    : this;
        }
    }

    /** An error that the fetcher gets at once. */
    record Failed(Errors error) implements PartitionRead {}

    /**
     * A consumer's offset is past the end of this leader's log. If another broker has taken over unnoticed, the offset may be valid there,
     * and OFFSET_OUT_OF_RANGE would make the consumer reset it. So the error is retriable unless the leadership is confirmed.
     */
    record PastEnd(TopicPartition partition, Leader leader) implements PartitionRead {
        @Override
        public Errors error() {
            return Errors.NOT_LEADER_OR_FOLLOWER;
        }
    }

    /** Tiered storage cannot provide the records now. Consumers retry at once, so the error waits like an empty result (KAFKA-19599). */
    record FailedInTier(Errors error) implements PartitionRead {}

    /** The partition is missing but may arrive in a moment. It does not end the wait, and only a full response contains its error. */
    record ExpectedSoon(Errors error) implements PartitionRead {}

    /** A follower's next records are only in tiered storage. It needs the log start offset (KIP-405). */
    record MovedToTier(long logStartOffset) implements PartitionRead {
        @Override
        public Errors error() {
            return Errors.OFFSET_MOVED_TO_TIERED_STORAGE;
        }
    }
}
