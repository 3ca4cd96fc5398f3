package io.barnabas.feature.group.rules.offsets;

import io.barnabas.common.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Finds offsets whose retention has passed (KIP-211). An offset with its own expiry time expires then. For the others,
 * the retention starts at a time that depends on the group: see {@link Basis}.
 *
 * @param retentionMs offsets.retention.minutes, in milliseconds
 */
public record OffsetRetention(long retentionMs) {
    /**
     * The start of the retention of a group's offsets.
     *
     * @param sinceMs the start for all its offsets; {@link OffsetAndMetadata#NO_TIMESTAMP} means the commit time of
     *     each
     * @param inUse topics whose offsets do not expire at all now
     */
    public record Basis(long sinceMs, Predicate<String> inUse) {
        /** The basis of an empty group: the time when it became empty, or the commit time if that is unknown. */
        public static Basis emptySince(long timestampMs) {
            return new Basis(timestampMs, topic -> false);
        }

        /** The basis of a group that only stores offsets. The retention of each offset starts with its commit. */
        public static Basis sinceCommit() {
            return new Basis(OffsetAndMetadata.NO_TIMESTAMP, topic -> false);
        }

        /**
         * The basis of a group with known subscriptions. Offsets of subscribed topics do not expire. For the others, the retention starts
         * with the commit.
         */
        public static Basis sinceCommitExcept(Predicate<String> subscribed) {
            return new Basis(OffsetAndMetadata.NO_TIMESTAMP, subscribed);
        }

        /** The basis of a group that is in a rebalance, or whose subscription is unknown: no offset expires. */
        public static Basis everythingInUse() {
            return new Basis(OffsetAndMetadata.NO_TIMESTAMP, topic -> true);
        }
    }

    /** The partitions whose offsets have expired. */
    public List<TopicPartition> expired(Map<TopicPartition, OffsetAndMetadata> offsets, Basis basis, long nowMs) {
        List<TopicPartition> expired = new ArrayList<>();
        offsets.forEach((partition, offset) -> {
            if (!basis.inUse.test(partition.topic()) && hasExpired(offset, basis, nowMs)) {
                expired.add(partition);
            }
        });
        return expired;
    }

    private boolean hasExpired(OffsetAndMetadata offset, Basis basis, long nowMs) {
        if (offset.expireTimestampMs() != OffsetAndMetadata.NO_TIMESTAMP) {
            return nowMs >= offset.expireTimestampMs();
        }
        long since = basis.sinceMs == OffsetAndMetadata.NO_TIMESTAMP ? offset.commitTimestampMs() : basis.sinceMs;
        return nowMs - since >= retentionMs;
    }
}
