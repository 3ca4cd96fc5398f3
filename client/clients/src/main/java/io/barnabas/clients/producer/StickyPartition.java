package io.barnabas.clients.producer;

import io.barnabas.clients.ClusterMetadata;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntUnaryOperator;

/**
 * Chooses the partition for a topic's records without a key. It changes after one batch of data, because few full
 * batches cost less than many small ones (KIP-480).
 */
final class StickyPartition {
    private final String topic;
    private final int stickyBytes;
    private final PartitionChooser chooser;
    private final IntUnaryOperator queueLength;
    private final AtomicInteger current = new AtomicInteger(-1);
    /** The last metadata that was checked and contains the current partition. */
    private volatile ClusterMetadata seen;

    /** Bytes appended since the partition was chosen. Guarded by the queue of the current partition. */
    private long bytes;

    StickyPartition(String topic, int stickyBytes, PartitionChooser chooser, IntUnaryOperator queueLength) {
        this.topic = topic;
        this.stickyBytes = stickyBytes;
        this.chooser = chooser;
        this.queueLength = queueLength;
    }

    /** Returns the current partition. */
    int current(ClusterMetadata cluster) {
        int partition = current.get();
        if (partition >= 0 && (cluster == seen || partition < cluster.partitionCount(topic))) {
            seen = cluster == seen ? seen : cluster;
            return partition;
        }
        current.compareAndSet(partition, chooser.next(topic, cluster, queueLength));
        return current.get();
    }

    /** Whether this is still the current partition. The result is valid while the caller holds that partition's lock. */
    boolean isCurrent(int partition) {
        return current.get() == partition;
    }

    /** Switches to another partition when a new batch is needed, unless the current one has received too few bytes. */
    boolean maybeMoveOn(boolean batchFull, ClusterMetadata cluster) {
        if (bytes < (batchFull ? stickyBytes / 2 : stickyBytes)) {
            return false;
        }
        moveOn(cluster);
        return true;
    }

    /** Counts the bytes that have gone to the current partition. */
    void onAppended(int appended, boolean batchFull, ClusterMetadata cluster) {
        bytes += appended;
        if (bytes >= 2L * stickyBytes || bytes >= stickyBytes && batchFull) {
            moveOn(cluster);
        }
    }

    private void moveOn(ClusterMetadata cluster) {
        // Reset this before the partition changes, because another lock guards it afterwards.
        bytes = 0;
        current.set(chooser.next(topic, cluster, queueLength));
    }
}
