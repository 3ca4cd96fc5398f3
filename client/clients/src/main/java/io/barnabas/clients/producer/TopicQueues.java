package io.barnabas.clients.producer;

import io.barnabas.common.TopicPartition;
import java.util.Arrays;

/** The queues of a topic's partitions, and statistics about its records. */
final class TopicQueues {
    private final String topic;
    private final BatchOrder order;
    private final StickyPartition sticky;
    private final CompressionRatio ratio;
    private volatile PartitionQueue[] byPartition = {};
    private volatile long lastUseMs;

    TopicQueues(String topic, BatchOrder order, int stickyBytes, PartitionChooser chooser, CompressionRatio ratio) {
        this.topic = topic;
        this.order = order;
        this.sticky = new StickyPartition(topic, stickyBytes, chooser, this::length);
        this.ratio = ratio;
    }

    private int length(int partition) {
        PartitionQueue[] queues = byPartition;
        return partition < queues.length && queues[partition] != null ? queues[partition].length() : 0;
    }

    /** Returns the queue of a partition. The partition must exist, because the array grows to its number. */
    PartitionQueue queue(int partition) {
        PartitionQueue[] queues = byPartition;
        return partition < queues.length && queues[partition] != null ? queues[partition] : add(partition);
    }

    private synchronized PartitionQueue add(int partition) {
        if (partition < byPartition.length && byPartition[partition] != null) {
            return byPartition[partition];
        }
        PartitionQueue[] more = Arrays.copyOf(byPartition, Math.max(byPartition.length, partition + 1));
        more[partition] = new PartitionQueue(new TopicPartition(topic, partition), this, order);
        byPartition = more;
        return more[partition];
    }

    /** The queues by partition; null for a partition that was never used. The caller must not change the array. */
    PartitionQueue[] queues() {
        return byPartition;
    }

    /** Records the time at which a new batch was started. */
    void onUsed(long nowMs) {
        lastUseMs = nowMs;
    }

    /** When the newest batch began, monotonic ms. */
    long lastUseMs() {
        return lastUseMs;
    }

    StickyPartition sticky() {
        return sticky;
    }

    CompressionRatio ratio() {
        return ratio;
    }
}
