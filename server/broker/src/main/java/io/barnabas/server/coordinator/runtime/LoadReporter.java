package io.barnabas.server.coordinator.runtime;

import io.barnabas.common.TopicPartition;
import io.barnabas.coordinator.common.CoordinatorShard;

/** Logs the loading of a coordinator's partitions with Apache's texts and logger names. */
public interface LoadReporter<S extends CoordinatorShard> {
    /**
     * Statistics of a loaded partition.
     *
     * @param partition the partition of the coordinator's topic
     * @param epoch the leader epoch
     * @param totalMs the time from the order to load to the end of the loading
     * @param schedulerMs how much of that the load waited for a thread
     * @param records the number of records that changed the shard
     * @param bytes the number of bytes read
     */
    record Loaded(TopicPartition partition, int epoch, long totalMs, long schedulerMs, long records, long bytes) {}

    /** Reports that the load of a partition is scheduled. */
    void onScheduled(TopicPartition partition, int epoch);

    /** Reports that the partition was read to its end. The calling thread owns the shard. */
    void onLoaded(S shard, Loaded how);

    /** Reports that the partition cannot be read, and is not served. The next attempt follows after {@code retryMs}. */
    void onFailed(TopicPartition partition, long retryMs, Exception why);

    /** Reports a record of a type that this version does not know. All records of that type are skipped. */
    void onUnknownType(TopicPartition partition, short keyVersion, long offset);

    /** Reports an exception of a shard's event that no caller receives. */
    void onBug(TopicPartition partition, RuntimeException bug);
}
