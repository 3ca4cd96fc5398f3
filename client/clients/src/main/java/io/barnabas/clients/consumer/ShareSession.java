package io.barnabas.clients.consumer;

import io.barnabas.clients.ClientRequest;
import io.barnabas.clients.ClientResponse;
import io.barnabas.clients.NetworkClient;
import io.barnabas.clients.VersionRange;
import io.barnabas.common.Node;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.ShareAcknowledgeRequestData;
import io.barnabas.common.message.ShareAcknowledgeRequestData.AcknowledgePartition;
import io.barnabas.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import io.barnabas.common.message.ShareAcknowledgeRequestData.AcknowledgementBatch;
import io.barnabas.common.message.ShareAcknowledgeResponseData;
import io.barnabas.common.message.ShareFetchRequestData;
import io.barnabas.common.message.ShareFetchRequestData.FetchPartition;
import io.barnabas.common.message.ShareFetchRequestData.FetchTopic;
import io.barnabas.common.message.ShareFetchResponseData;
import io.barnabas.common.message.ShareFetchResponseData.PartitionData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/** A member's share session with one leader. Its calls block until the response comes or the request times out. */
final class ShareSession {
    private static final int OPEN = 0;
    private static final byte RECORD_LIMIT = 1;
    /** Version 1 cannot limit the number of records exactly (KIP-1206). */
    private static final VersionRange FETCH_VERSIONS = new VersionRange((short) 2, (short) 2);

    private final NetworkClient client;
    private final Node leader;
    private final ConsumerConfig config;
    private final String memberId;
    private final Runnable round;
    private Map<TopicPartition, Uuid> partitions = Map.of();
    private int epoch = OPEN;

    /** @param round waits briefly for the network */
    ShareSession(NetworkClient client, Node leader, ConsumerConfig config, String memberId, Runnable round) {
        this.client = client;
        this.leader = leader;
        this.config = config;
        this.memberId = memberId;
        this.round = round;
    }

    /**
     * Acquires records.
     *
     * @param wanted the partitions, with the ids of their topics
     * @throws ApiException if the whole request fails. The next fetch opens a new session
     */
    Map<TopicPartition, PartitionData> fetch(Map<TopicPartition, Uuid> wanted, int maxRecords, int maxWaitMs) {
        if (!wanted.equals(partitions)) {
            partitions = wanted;
            epoch = OPEN;
        }
        Map<Uuid, List<FetchPartition>> byTopic = new HashMap<>();
        wanted.forEach((partition, topicId) -> byTopic.computeIfAbsent(topicId, id -> new ArrayList<>())
                .add(new FetchPartition().setPartitionIndex(partition.partition())));
        ShareFetchRequestData request = new ShareFetchRequestData()
                .setGroupId(config.groupId())
                .setMemberId(memberId)
                .setShareSessionEpoch(epoch)
                .setMaxWaitMs(maxWaitMs)
                .setMinBytes(config.number(ConsumerConfig.FETCH_MIN_BYTES))
                .setMaxBytes(config.number(ConsumerConfig.FETCH_MAX_BYTES))
                .setMaxRecords(maxRecords)
                .setBatchSize(maxRecords)
                .setShareAcquireMode(RECORD_LIMIT)
                .setTopics(byTopic.entrySet().stream()
                        .map(each -> new FetchTopic().setTopicId(each.getKey()).setPartitions(each.getValue()))
                        .toList());
        ShareFetchResponseData response =
                sendRequest(ApiKeys.SHARE_FETCH, FETCH_VERSIONS, request, new ShareFetchResponseData());
        advance(response.errorCode(), response.errorMessage());
        Map<TopicPartition, PartitionData> results = new LinkedHashMap<>();
        Map<Uuid, String> names = topicNames();
        response.responses().forEach(topic -> topic.partitions()
                .forEach(data ->
                        results.put(new TopicPartition(names.get(topic.topicId()), data.partitionIndex()), data)));
        return results;
    }

    /**
     * Sends acknowledgements for records of the last fetch. It does not retry: a lost session or leader has also lost the locks.
     *
     * @return the partitions whose acknowledgements the leader has not confirmed
     */
    Map<TopicPartition, Errors> acknowledge(Map<TopicPartition, List<AcknowledgementBatch>> batches) {
        Map<TopicPartition, Errors> errors = new TreeMap<>();
        Map<Uuid, List<AcknowledgePartition>> byTopic = new HashMap<>();
        batches.forEach((partition, list) -> {
            // This error stays if the response leaves the partition out.
            errors.put(partition, Errors.UNKNOWN_SERVER_ERROR);
            byTopic.computeIfAbsent(partitions.get(partition), id -> new ArrayList<>())
                    .add(new AcknowledgePartition()
                            .setPartitionIndex(partition.partition())
                            .setAcknowledgementBatches(list));
        });
        ShareAcknowledgeRequestData request = new ShareAcknowledgeRequestData()
                .setGroupId(config.groupId())
                .setMemberId(memberId)
                .setShareSessionEpoch(epoch)
                .setTopics(byTopic.entrySet().stream()
                        .map(each ->
                                new AcknowledgeTopic().setTopicId(each.getKey()).setPartitions(each.getValue()))
                        .toList());
        try {
            ApiKeys api = ApiKeys.SHARE_ACKNOWLEDGE;
            ShareAcknowledgeResponseData response =
                    sendRequest(api, VersionRange.of(api), request, new ShareAcknowledgeResponseData());
            advance(response.errorCode(), response.errorMessage());
            Map<Uuid, String> names = topicNames();
            response.responses().forEach(topic -> topic.partitions()
                    .forEach(data -> errors.replace(
                            new TopicPartition(names.get(topic.topicId()), data.partitionIndex()),
                            Errors.forCode(data.errorCode()))));
        } catch (ApiException e) {
            errors.replaceAll((partition, unknown) -> e.error());
        }
        errors.values().removeIf(error -> error == Errors.NONE);
        return errors;
    }

    private Map<Uuid, String> topicNames() {
        Map<Uuid, String> names = new HashMap<>();
        partitions.forEach((partition, topicId) -> names.put(topicId, partition.topic()));
        return names;
    }

    private <T extends ApiMessage> T sendRequest(ApiKeys api, VersionRange versions, ApiMessage request, T empty) {
        // The connection may be busy with a re-authentication.
        long deadlineMs = client.nowMs() + config.requestTimeoutMs();
        while (!client.ready(leader) && !client.isUnavailable(leader) && client.nowMs() < deadlineMs) {
            round.run();
        }
        AtomicReference<ClientResponse> outcome = new AtomicReference<>();
        client.send(new ClientRequest(
                leader.id(), api, version -> request, () -> empty, versions, config.requestTimeoutMs(), outcome::set));
        while (outcome.get() == null) {
            round.run();
        }
        if (outcome.get().isFailure()) {
            epoch = OPEN;
            throw outcome.get().failure();
        }
        return outcome.get().as();
    }

    private void advance(short errorCode, String message) {
        if (errorCode != Errors.NONE.code()) {
            epoch = OPEN;
            throw Errors.forCode(errorCode).exception(message);
        }
        epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
    }
}
