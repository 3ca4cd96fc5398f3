package io.barnabas.server.replica;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.OffsetForLeaderEpochRequestData;
import io.barnabas.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import io.barnabas.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import io.barnabas.common.message.OffsetForLeaderEpochResponseData;
import io.barnabas.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import io.barnabas.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.RawTaggedField;
import io.barnabas.metadata.LogEnd;
import io.barnabas.partition.Partition;
import java.util.function.Predicate;

/** Serves OffsetForLeaderEpoch, also as the controller's query for {@link LogEnd}s. It does not use the disk. */
public final class EpochEndOffsets {
    private static final int FIRST_TAGGED_VERSION = 4;

    private EpochEndOffsets() {}

    /**
     * Builds the response, with an end offset or an error for each partition.
     *
     * @param allowed whether the sender may ask about a topic
     */
    public static OffsetForLeaderEpochResponseData response(
            ReplicaManager replicas, OffsetForLeaderEpochRequestData request, int version, Predicate<String> allowed) {
        OffsetForLeaderEpochResponseData response = new OffsetForLeaderEpochResponseData();
        for (OffsetForLeaderTopic topic : request.topics()) {
            OffsetForLeaderTopicResult result = new OffsetForLeaderTopicResult().setTopic(topic.topic());
            response.topics().add(result);
            for (OffsetForLeaderPartition asked : topic.partitions()) {
                result.partitions()
                        .add(
                                allowed.test(topic.topic())
                                        ? response(replicas, request.replicaId(), topic.topic(), asked)
                                        : failed(asked, Errors.TOPIC_AUTHORIZATION_FAILED));
            }
            if (request.replicaId() == LogEnd.QUERY_REPLICA_ID && version >= FIRST_TAGGED_VERSION) {
                result.partitions().forEach(end -> tagIfIntact(replicas, topic.topic(), end));
            }
        }
        return response;
    }

    private static void tagIfIntact(ReplicaManager replicas, String topic, EpochEndOffset end) {
        if (end.errorCode() == Errors.NONE.code()
                && replicas.diskQueries().confirmIntact(new TopicPartition(topic, end.partition()))) {
            end.unknownTaggedFields().add(new RawTaggedField(LogEnd.INTACT_TAG, new byte[0]));
        }
    }

    private static EpochEndOffset response(
            ReplicaManager replicas, int replicaId, String topic, OffsetForLeaderPartition asked) {
        try {
            Partition partition = replicas.partition(topic, asked.partition());
            var end = replicaId == LogEnd.QUERY_REPLICA_ID
                    ? partition.logEnd(asked.currentLeaderEpoch())
                    : partition.endOffsetForLeaderEpoch(asked.currentLeaderEpoch(), asked.leaderEpoch(), true);
            return new EpochEndOffset()
                    .setPartition(asked.partition())
                    .setLeaderEpoch(end.epoch())
                    .setEndOffset(end.endOffset());
        } catch (ApiException e) {
            return failed(asked, e.error());
        }
    }

    private static EpochEndOffset failed(OffsetForLeaderPartition asked, Errors error) {
        return new EpochEndOffset()
                .setPartition(asked.partition())
                .setErrorCode(error.code())
                .setLeaderEpoch(-1)
                .setEndOffset(-1);
    }
}
