package io.barnabas.console.groups;

import io.barnabas.common.TopicPartition;
import io.barnabas.console.access.User;
import io.barnabas.server.link.PartitionOffsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The committed offset and the lag of a consumer group in a partition.
 *
 * @param committed the offset of the next message that it will read, or the start offset of a share group; {@link #UNKNOWN} without one
 * @param lag the messages after that which still exist; {@link #UNKNOWN} if the leader of the partition has not answered, or the group has no
 *     commit in a partition with messages
 * @param isShared whether it is a share group. Its lag comes from its coordinator, and leaves out the messages that are done
 * @param uncounted the messages of a partition without a commit, or {@link #UNKNOWN}. They are no lag, because only the consumer knows
 *     where it has started
 */
public record GroupOffset(TopicPartition partition, long committed, long lag, boolean isShared, long uncounted) {
    public static final long UNKNOWN = -1;

    /** For a group that commits offsets. */
    public GroupOffset(TopicPartition partition, long committed, long lag) {
        this(partition, committed, lag, false);
    }

    public GroupOffset(TopicPartition partition, long committed, long lag, boolean isShared) {
        this(partition, committed, lag, isShared, 0);
    }

    /** Whether the user may describe all topics of these offsets, and so may see totals of them. */
    public static boolean areVisible(List<GroupOffset> offsets, User user) {
        return offsets.stream()
                .map(offset -> offset.partition().topic())
                .distinct()
                .allMatch(user::maySeeTopic);
    }

    public boolean hasNoCommit() {
        return committed == UNKNOWN && !isShared;
    }

    /**
     * Asks the leaders about the partitions of these groups, and returns a function that adds the lag to a group's offsets.
     *
     * @param find see {@link PartitionOffsets#find}
     */
    static UnaryOperator<List<GroupOffset>> measure(
            Collection<List<GroupOffset>> groups,
            BiFunction<Collection<TopicPartition>, Long, Map<TopicPartition, Long>> find) {
        Map<TopicPartition, Long> ends =
                find.apply(partitions(groups, offset -> !offset.isShared()), PartitionOffsets.LATEST);
        Map<TopicPartition, Long> starts = find.apply(
                partitions(
                        groups,
                        offset -> !offset.isShared()
                                && offset.committed() < ends.getOrDefault(offset.partition(), UNKNOWN)),
                PartitionOffsets.EARLIEST);
        return offsets -> offsets.stream()
                .map(offset -> offset.withLag(starts.get(offset.partition()), ends.get(offset.partition())))
                .toList();
    }

    private static Set<TopicPartition> partitions(Collection<List<GroupOffset>> groups, Predicate<GroupOffset> wanted) {
        return groups.stream()
                .flatMap(List::stream)
                .filter(wanted)
                .map(GroupOffset::partition)
                .collect(Collectors.toSet());
    }

    /** The same with its lag. The bounds of the log are null if they are unknown. */
    GroupOffset withLag(Long startOffset, Long endOffset) {
        if (isShared) {
            return this;
        } else if (hasNoCommit()) {
            long stored = startOffset == null || endOffset == null ? UNKNOWN : Math.max(0, endOffset - startOffset);
            return new GroupOffset(partition, UNKNOWN, stored == 0 ? 0 : UNKNOWN, false, stored);
        }
        long next = startOffset == null ? committed : Math.max(committed, startOffset);
        // The end is read after the commit, but a new leader may not know it yet.
        return new GroupOffset(partition, committed, endOffset == null ? UNKNOWN : Math.max(0, endOffset - next));
    }
}
