package io.barnabas.server.fetcher;

import io.barnabas.common.TopicPartition;

/**
 * Applies follower.replication.throttled.rate. Throttled partitions that have not caught up are not fetched while the rate is
 * exceeded. Implementations must be thread-safe and must not block.
 */
public interface FollowerThrottle {
    /** No throttle. */
    FollowerThrottle NONE = new FollowerThrottle() {
        @Override
        public boolean isThrottled(TopicPartition partition) {
            return false;
        }

        @Override
        public long availableBytes() {
            return Long.MAX_VALUE;
        }

        @Override
        public void record(long bytes) {}
    };

    /** Whether the throttle is for this partition. */
    boolean isThrottled(TopicPartition partition);

    /** The bytes that throttled partitions may fetch now. Negative while they have to wait. */
    long availableBytes();

    /** Counts bytes fetched for a throttled partition. */
    void record(long bytes);
}
