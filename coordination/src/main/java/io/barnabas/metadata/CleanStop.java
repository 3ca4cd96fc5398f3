package io.barnabas.metadata;

import io.barnabas.common.TopicPartition;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The record of a broker that has stopped cleanly while it led partitions whose logs end above the high watermark. It may have acknowledged
 * those records with acks=1, and no other replica need have them.
 *
 * @param brokerEpoch the epoch of the registration that ended with this stop
 * @param isLatest whether the broker has not registered since
 * @param partitions null if they were too many to list, which stands for all that it led
 */
public record CleanStop(long brokerEpoch, boolean isLatest, @Nullable Set<TopicPartition> partitions) {
    public boolean includes(TopicPartition partition) {
        return partitions == null || partitions.contains(partition);
    }
}
