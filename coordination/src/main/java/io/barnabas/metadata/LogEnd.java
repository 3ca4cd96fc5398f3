package io.barnabas.metadata;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.OffsetForLeaderEpochRequestData;
import io.barnabas.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import io.barnabas.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import io.barnabas.common.message.OffsetForLeaderEpochResponseData;
import io.barnabas.common.protocol.Errors;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The end of one replica's log.
 *
 * @param brokerId the replica
 * @param lastEpoch the leader epoch of its last batch; -1 if the log is empty, or has an old message format
 * @param endOffset its log end offset
 * @param intact whether the broker's start has found no records missing or damaged, and they are flushed. A power cut can lose records
 *     without a trace, so this proves something only after a kill
 */
public record LogEnd(int brokerId, int lastEpoch, long endOffset, boolean intact) {
    /**
     * The replica id with which OffsetForLeaderEpoch requests the last epoch and the end offset from any replica. Apache's brokers do not
     * know it.
     */
    public static final int QUERY_REPLICA_ID = -100;

    /** The tagged field without data by which a partition in the response is {@link #intact}. Apache Kafka counts its tags from 0. */
    public static final int INTACT_TAG = 10_000;

    /** Creates the end of a log that is not known to be intact. */
    public LogEnd(int brokerId, int lastEpoch, long endOffset) {
        this(brokerId, lastEpoch, endOffset, false);
    }

    /** Stands for a replica that has not answered. It is less complete than any log. */
    public static LogEnd unknown(int brokerId) {
        return new LogEnd(brokerId, -1, -1);
    }

    /** The query for these partitions. A replica answers only if it knows the same leader epoch. */
    public static OffsetForLeaderEpochRequestData query(Map<TopicPartition, Integer> leaderEpochs) {
        Map<String, OffsetForLeaderTopic> topics = new TreeMap<>();
        leaderEpochs.forEach((partition, leaderEpoch) -> topics.computeIfAbsent(
                        partition.topic(), name -> new OffsetForLeaderTopic().setTopic(name))
                .partitions()
                .add(new OffsetForLeaderPartition()
                        .setPartition(partition.partition())
                        .setCurrentLeaderEpoch(leaderEpoch)));
        var request = new OffsetForLeaderEpochRequestData().setReplicaId(QUERY_REPLICA_ID);
        request.topics().addAll(topics.values());
        return request;
    }

    /** Returns the log ends in a broker's response to a {@link #query}, without the partitions that have an error. */
    public static Map<TopicPartition, LogEnd> fromResponse(int brokerId, OffsetForLeaderEpochResponseData response) {
        Map<TopicPartition, LogEnd> ends = new TreeMap<>();
        response.topics().forEach(topic -> topic.partitions().forEach(answer -> {
            if (answer.errorCode() == Errors.NONE.code()) {
                boolean intact = answer.unknownTaggedFields().stream().anyMatch(field -> field.tag() == INTACT_TAG);
                ends.put(
                        new TopicPartition(topic.topic(), answer.partition()),
                        new LogEnd(brokerId, answer.leaderEpoch(), answer.endOffset(), intact));
            }
        }));
        return ends;
    }

    /** The most complete log: by the epoch of the last batch, then by the end offset. Of equal ones, the first. */
    public static Optional<LogEnd> mostComplete(List<LogEnd> ends) {
        Comparator<LogEnd> byOffset = Comparator.comparingLong(LogEnd::endOffset);
        return ends.stream()
                .max(Comparator.comparingInt(LogEnd::lastEpoch).thenComparing(byOffset))
                // Retention may have emptied a log. It has no epoch then, but everything below its end was committed.
                .flatMap(best -> ends.stream()
                        .filter(end -> end.equals(best) || end.lastEpoch() < 0)
                        .max(byOffset.thenComparingInt(LogEnd::lastEpoch)));
    }
}
