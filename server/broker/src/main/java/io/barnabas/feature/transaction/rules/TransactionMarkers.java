package io.barnabas.feature.transaction.rules;

import io.barnabas.common.TopicPartition;
import java.util.List;

/** Sends the markers of one term of a shard. It is called in an event of the partition's owner and never blocks. */
public interface TransactionMarkers {
    /**
     * Writes the marker to these partitions. It retries until the marker is written or no longer necessary. It reports
     * progress to {@link TransactionShard#onMarkersWritten}, possibly in several steps and never during this call.
     *
     * @param partitions one or more partitions
     */
    void send(TransactionMarker marker, List<TopicPartition> partitions);

    /** Stops sending the markers of this term, because it is over. */
    void close();
}
