package io.barnabas.clients.consumer;

import io.barnabas.clients.ClientRequest;
import io.barnabas.clients.ClientResponse;
import io.barnabas.clients.ClusterMetadata;
import io.barnabas.clients.NetworkClient;
import io.barnabas.clients.PartitionMetadata;
import io.barnabas.clients.TopicMetadata;
import io.barnabas.common.Node;
import io.barnabas.common.message.MetadataRequestData;
import io.barnabas.common.message.MetadataRequestData.MetadataRequestTopic;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Looks up topics for a consumer. */
final class ClusterQueries {
    private static final int FIRST_VERSION_WITH_CREATION = 4;

    private final NetworkClient client;
    private final Waiter waiter;
    private final int requestTimeoutMs;
    private final boolean createTopics;

    ClusterQueries(NetworkClient client, Waiter waiter, int requestTimeoutMs, boolean createTopics) {
        this.client = client;
        this.waiter = waiter;
        this.requestTimeoutMs = requestTimeoutMs;
        this.createTopics = createTopics;
    }

    /** The partitions of a topic; none when it does not exist. */
    List<PartitionMetadata> partitionsOf(String topic, long timeoutMs) {
        TopicMetadata found = query(List.of(topic), timeoutMs).topic(topic);
        if (found != null && found.error() != Errors.NONE && found.error() != Errors.UNKNOWN_TOPIC_OR_PARTITION) {
            throw found.error().exception();
        }
        return found == null ? List.of() : found.partitions();
    }

    /** The partitions of every topic. */
    Map<String, List<PartitionMetadata>> topics(long timeoutMs) {
        Map<String, List<PartitionMetadata>> topics = new TreeMap<>();
        query(null, timeoutMs).topics().forEach((name, topic) -> {
            if (topic.error() == Errors.NONE) {
                topics.put(name, topic.partitions());
            }
        });
        return topics;
    }

    /** One metadata request, repeated until it is answered in full. */
    private ClusterMetadata query(List<String> topics, long timeoutMs) {
        Query question = new Query(topics);
        waiter.await("the topic metadata was answered", timeoutMs, () -> {
            if (question.failure != null) {
                throw question.failure;
            }
            question.send();
            return question.result != null;
        });
        return question.result;
    }

    /** One request and its response. */
    private final class Query {
        private final List<String> topics;
        private boolean sent;
        private ClusterMetadata result;
        private ApiException failure;

        Query(List<String> topics) {
            this.topics = topics;
        }

        void send() {
            Node node = sent || result != null ? null : client.leastLoadedNode();
            if (node != null && client.ready(node)) {
                sent = true;
                client.send(new ClientRequest(
                        node.id(),
                        ApiKeys.METADATA,
                        this::request,
                        MetadataResponseData::new,
                        requestTimeoutMs,
                        this::onResponse));
            }
        }

        private ApiMessage request(short version) {
            MetadataRequestData request = new MetadataRequestData();
            if (topics == null) {
                request.setTopics(version == 0 ? List.of() : null);
            } else {
                request.setTopics(List.of(new MetadataRequestTopic().setName(topics.get(0))));
            }
            // Before version 4, only the broker's setting decides whether a topic is created.
            return request.setAllowAutoTopicCreation(
                    version < FIRST_VERSION_WITH_CREATION || createTopics && topics != null);
        }

        private void onResponse(ClientResponse response) {
            sent = false;
            if (!response.isFailure()) {
                ClusterMetadata found = ClusterMetadata.of(response.as());
                if (!isSettling(found)) {
                    result = found;
                }
            } else if (!response.failure().error().retriable()) {
                failure = response.failure();
            }
        }

        private boolean isSettling(ClusterMetadata found) {
            for (TopicMetadata topic : found.topics().values()) {
                if (topic.error() == Errors.LEADER_NOT_AVAILABLE) {
                    return true;
                }
            }
            return false;
        }
    }
}
