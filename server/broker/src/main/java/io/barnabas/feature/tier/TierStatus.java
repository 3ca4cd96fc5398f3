package io.barnabas.feature.tier;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of tiered storage on one broker.
 *
 * @param partitions the tiered partitions that it hosts
 * @param problems the problems that concern no hosted partition, in whole sentences
 * @param unknownTopics topics that have remote segments, but that the cluster does not know. No deletion is recorded, so they are kept
 */
public record TierStatus(List<Partition> partitions, List<String> problems, List<UnknownTopic> unknownTopics) {
    /**
     * One replica.
     *
     * @param copiedEnd the offset after the last one that is known to be copied; 0 if unknown
     * @param remoteBytes the size of the finished segments that belong to this log
     * @param remoteSegments their number
     * @param lagBytes the size of the rolled local segments that are not copied yet
     * @param lagSegments their number
     * @param stalledMs how long this leader has had a segment to copy without finishing one; 0 if it is not stalled
     * @param foreignSegments finished segments whose leader epochs are not those of this log, for example after an unclean election
     * @param problem the description of a problem, in whole sentences
     */
    public record Partition(
            TopicPartition partition,
            boolean leads,
            long logStartOffset,
            long localStartOffset,
            long copiedEnd,
            long localBytes,
            long remoteBytes,
            int remoteSegments,
            long lagBytes,
            int lagSegments,
            long stalledMs,
            int foreignSegments,
            @Nullable String problem) {}

    /** The remote segments of all partitions of one topic id. */
    public record UnknownTopic(Uuid topicId, String name, int segments, long bytes) {}
}
