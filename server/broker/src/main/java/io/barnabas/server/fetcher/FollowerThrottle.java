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
        public boolean isExceeded() {
            return false;
        }

        @Override
        public void record(long bytes) {}
    };

    /** Whether the throttle is for this partition. */
    boolean isThrottled(TopicPartition partition);

    /** Whether throttled partitions have to wait now. */
    boolean isExceeded();

    /** Counts bytes fetched for a throttled partition. */
    void record(long bytes);
}
