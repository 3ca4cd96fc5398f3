package io.barnabas.console.groups;

import io.barnabas.common.TopicPartition;

/**
 * The committed offset and the lag of a consumer group in a partition.
 *
 * @param committed the offset of the next message that it will read, or the start offset of a share group
 * @param lag the messages after that; {@link #UNKNOWN} if the leader of the partition has not answered
 * @param isShared whether it is a share group. Its lag comes from its coordinator, and leaves out the messages that are done
 */
public record GroupOffset(TopicPartition partition, long committed, long lag, boolean isShared) {
    public static final long UNKNOWN = -1;

    /** For a group that commits offsets. */
    public GroupOffset(TopicPartition partition, long committed, long lag) {
        this(partition, committed, lag, false);
    }

    /** The same with its lag. The end is null if it is unknown. */
    public GroupOffset withEnd(Long endOffset) {
        if (isShared) {
            return this;
        }
        // The end is read after the commit, but a new leader may not know it yet.
        return new GroupOffset(partition, committed, endOffset == null ? UNKNOWN : Math.max(0, endOffset - committed));
    }
}
