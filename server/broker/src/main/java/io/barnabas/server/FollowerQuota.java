package io.barnabas.server;

import io.barnabas.common.TopicPartition;
import io.barnabas.server.fetcher.FollowerThrottle;
import io.barnabas.server.quota.ReplicationQuotaManager;

/** Applies {@code follower.replication.throttled.rate} to the fetchers. */
record FollowerQuota(ReplicationQuotaManager quota) implements FollowerThrottle {
    @Override
    public boolean isThrottled(TopicPartition partition) {
        return quota.isThrottled(partition);
    }

    @Override
    public long availableBytes() {
        return quota.availableBytes();
    }

    @Override
    public void record(long bytes) {
        quota.record(bytes);
    }
}
