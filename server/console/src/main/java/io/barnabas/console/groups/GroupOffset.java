package io.barnabas.console.groups;

import io.barnabas.common.TopicPartition;

/**
 * The committed offset and the lag of a consumer group in a partition.
 *
 * @param committed the offset of the next message that it will read
 * @param lag the messages after that; {@link #UNKNOWN} if the leader of the partition has not answered
 */
public record GroupOffset(TopicPartition partition, long committed, long lag) {
    public static final long UNKNOWN = -1;

    /** The same with its lag. The end is null if it is unknown. */
    public GroupOffset withEnd(Long endOffset) {
        // The end is read after the commit, but a new leader may not know it yet.
        return new GroupOffset(partition, committed, endOffset == null ? UNKNOWN : Math.max(0, endOffset - committed));
    }
}
