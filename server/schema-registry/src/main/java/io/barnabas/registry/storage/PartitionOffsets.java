package io.barnabas.registry.storage;

import io.barnabas.clients.VersionRange;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ListOffsetsRequestData;
import io.barnabas.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import io.barnabas.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import java.util.List;

/** Reads the first and the last offset of a partition with ListOffsets. */
final class PartitionOffsets {
    static final long LATEST = -1;
    static final long EARLIEST = -2;
    private static final int CONSUMER = -1;
    private static final int ANY_EPOCH = -1;

    private final TopicPartition partition;
    private final LeaderClient client;

    PartitionOffsets(TopicPartition partition, LeaderClient client) {
        this.partition = partition;
        this.client = client;
    }

    /**
     * Requests an offset from the leader.
     *
     * @param which {@link #LATEST}: the end of what consumers can read; or {@link #EARLIEST}
     * @throws io.barnabas.common.protocol.ApiException if the leader does not say it
     */
    long find(long which, long timeoutMs) {
        ListOffsetsRequestData request = new ListOffsetsRequestData()
                .setReplicaId(CONSUMER)
                .setTopics(List.of(new ListOffsetsTopic()
                        .setName(partition.topic())
                        .setPartitions(List.of(new ListOffsetsPartition()
                                .setPartitionIndex(partition.partition())
                                .setCurrentLeaderEpoch(ANY_EPOCH)
                                .setTimestamp(which)))));
        ListOffsetsResponseData response = client.sendRequest(
                ApiKeys.LIST_OFFSETS,
                request,
                ListOffsetsResponseData::new,
                VersionRange.of(ApiKeys.LIST_OFFSETS),
                timeoutMs);
        ListOffsetsPartitionResponse found =
                response.topics().get(0).partitions().get(0);
        Errors error = Errors.forCode(found.errorCode());
        if (error != Errors.NONE) {
            client.forgetLeader();
            throw error.exception();
        }
        return found.offset();
    }
}
