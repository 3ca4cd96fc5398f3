package io.barnabas.server.replica.roles;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchRequestData.FetchPartition;
import io.barnabas.common.message.FetchRequestData.FetchTopic;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.ListOffsetsRequestData;
import io.barnabas.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import io.barnabas.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.storage.log.OffsetQuery;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Finds out whether another replica has what a damaged one lacks, with requests that Apache's brokers serve too. */
public final class OtherReplicas implements DamagedReplicas.Others {
    /** The replica id for which followers serve ListOffsets too. */
    private static final int DEBUGGING_CONSUMER = -2;

    private static final int WITH_MAX_TIMESTAMP = 7;
    private static final int FETCH_BY_NAME = 12;

    private final BrokerClient brokers;

    public OtherReplicas(BrokerClient brokers) {
        this.brokers = brokers;
    }

    /** Whether the replica on that broker has no gaps and no known corruption. Only such a log knows its largest time stamp. */
    @Override
    public CompletableFuture<Boolean> isWhole(int broker, TopicPartition tp) {
        return searchLargestTimestamp(broker, tp).thenApply(OtherReplicas::has);
    }

    /** As {@link #isWhole}, for a caller that deletes records. It fails with any error that does not tell. */
    @Override
    public CompletableFuture<Boolean> isProvedWhole(int broker, TopicPartition tp) {
        return searchLargestTimestamp(broker, tp).thenApply(errorCode -> {
            Errors error = Errors.forCode(errorCode);
            if (error != Errors.NONE && error != Errors.KAFKA_STORAGE_ERROR) {
                throw error.exception();
            }
            return error == Errors.NONE;
        });
    }

    private CompletableFuture<Short> searchLargestTimestamp(int broker, TopicPartition tp) {
        ListOffsetsTopic topic = new ListOffsetsTopic()
                .setName(tp.topic())
                .setPartitions(List.of(new ListOffsetsPartition()
                        .setPartitionIndex(tp.partition())
                        .setTimestamp(OffsetQuery.MAX_TIMESTAMP)));
        return brokers.send(
                broker,
                new ListOffsetsRequestData().setReplicaId(DEBUGGING_CONSUMER).setTopics(List.of(topic)),
                WITH_MAX_TIMESTAMP,
                (ListOffsetsResponseData response) ->
                        response.topics().get(0).partitions().get(0).errorCode());
    }

    @Override
    public CompletableFuture<Boolean> hasOffset(int broker, TopicPartition tp, long offset) {
        FetchTopic topic = new FetchTopic()
                .setTopic(tp.topic())
                .setPartitions(List.of(new FetchPartition()
                        .setPartition(tp.partition())
                        .setFetchOffset(offset)
                        .setPartitionMaxBytes(1)));
        return brokers.send(
                        broker,
                        new FetchRequestData().setTopics(List.of(topic)),
                        FETCH_BY_NAME,
                        (FetchResponseData response) ->
                                response.responses().get(0).partitions().get(0).errorCode())
                .thenApply(OtherReplicas::has);
    }

    /**
     * Whether this error code means that the replica has the records. It throws a retriable error. A replica that will never tell, for
     * example without the permission, counts as whole. So its records are kept.
     */
    private static boolean has(short errorCode) {
        Errors error = Errors.forCode(errorCode);
        if (error == Errors.KAFKA_STORAGE_ERROR || error == Errors.OFFSET_OUT_OF_RANGE) {
            return false;
        }
        if (error.retriable()) {
            throw error.exception();
        }
        return true;
    }
}
