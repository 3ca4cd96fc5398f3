package io.barnabas.server.fetcher;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ListOffsetsRequestData;
import io.barnabas.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import io.barnabas.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.message.OffsetForLeaderEpochRequestData;
import io.barnabas.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import io.barnabas.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import io.barnabas.common.message.OffsetForLeaderEpochResponseData;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Requests from a leader the offsets that are needed before a partition can be fetched: the end of an epoch, the end of its log, or its
 * start.
 */
final class LeaderOffsetRequests {
    private static final long LATEST = -1;
    private static final long EARLIEST = -2;

    private final FetcherConfig config;
    private final Map<TopicPartition, FollowedPartition> open = new LinkedHashMap<>();
    private Map<TopicPartition, FollowedPartition> requested = Map.of();
    private @Nullable FetchState requestedState;

    LeaderOffsetRequests(FetcherConfig config) {
        this.config = config;
    }

    /** Receives the result for one partition. */
    interface Listener {
        void onError(FollowedPartition partition, Errors error);

        /**
         * Receives the offset that the leader has returned.
         *
         * @param epoch the leader epoch of the requested end offset; -1 for a start offset or if unknown
         */
        void handleResponse(FollowedPartition partition, int epoch, long offset);
    }

    void add(FollowedPartition partition) {
        open.put(partition.topicPartition(), partition);
    }

    void remove(FollowedPartition partition) {
        open.remove(partition.topicPartition(), partition);
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    /** Builds the next request, for all partitions that are in the same state as the first. */
    ApiMessage next() {
        requestedState = open.values().iterator().next().state();
        requested = new LinkedHashMap<>();
        for (FollowedPartition partition : open.values()) {
            if (partition.state() == requestedState) {
                requested.put(partition.topicPartition(), partition);
            }
        }
        return requestedState == FetchState.TRUNCATING ? epochsRequest() : offsetsRequest();
    }

    /** The version of the last request. */
    short version() {
        return requestedState == FetchState.TRUNCATING
                ? config.versions().offsetForLeaderEpoch()
                : config.versions().listOffsets();
    }

    private ApiMessage epochsRequest() {
        Map<String, OffsetForLeaderTopic> topics = new LinkedHashMap<>();
        for (FollowedPartition partition : requested.values()) {
            topics.computeIfAbsent(
                            partition.topicPartition().topic(), name -> new OffsetForLeaderTopic().setTopic(name))
                    .partitions()
                    .add(new OffsetForLeaderPartition()
                            .setPartition(partition.topicPartition().partition())
                            .setCurrentLeaderEpoch(partition.leaderEpoch())
                            .setLeaderEpoch(partition.position().lastFetchedEpoch()));
        }
        return new OffsetForLeaderEpochRequestData()
                .setReplicaId(config.brokerId())
                .setTopics(new ArrayList<>(topics.values()));
    }

    private ApiMessage offsetsRequest() {
        Map<String, ListOffsetsTopic> topics = new LinkedHashMap<>();
        for (FollowedPartition partition : requested.values()) {
            topics.computeIfAbsent(partition.topicPartition().topic(), name -> new ListOffsetsTopic().setName(name))
                    .partitions()
                    .add(new ListOffsetsPartition()
                            .setPartitionIndex(partition.topicPartition().partition())
                            .setCurrentLeaderEpoch(partition.leaderEpoch())
                            .setTimestamp(requestedState == FetchState.SEEKING_END ? LATEST : EARLIEST));
        }
        return new ListOffsetsRequestData().setReplicaId(config.brokerId()).setTopics(new ArrayList<>(topics.values()));
    }

    /** Passes each partition its result. Skips partitions that are missing in the response or no longer wait for it. */
    void onResponse(ApiMessage response, Listener responses) {
        if (response instanceof OffsetForLeaderEpochResponseData epochs) {
            epochs.topics().forEach(topic -> topic.partitions().forEach(each -> {
                FollowedPartition partition = settle(topic.topic(), each.partition());
                deal(partition, each.errorCode(), each.leaderEpoch(), each.endOffset(), responses);
            }));
        } else if (response instanceof ListOffsetsResponseData offsets) {
            offsets.topics().forEach(topic -> topic.partitions().forEach(each -> {
                FollowedPartition partition = settle(topic.name(), each.partitionIndex());
                deal(partition, each.errorCode(), -1, each.offset(), responses);
            }));
        }
        requested = Map.of();
    }

    private @Nullable FollowedPartition settle(String topic, int index) {
        FollowedPartition partition = requested.remove(new TopicPartition(topic, index));
        return partition != null && open.remove(partition.topicPartition(), partition) ? partition : null;
    }

    private void deal(
            @Nullable FollowedPartition partition, short errorCode, int epoch, long offset, Listener answers) {
        if (partition == null) {
            return;
        }
        Errors error = Errors.forCode(errorCode);
        if (error != Errors.NONE) {
            answers.onError(partition, error);
        } else {
            answers.handleResponse(partition, epoch, offset);
        }
    }
}
