package io.barnabas.tools.admin;

import io.barnabas.clients.DirectConnection;
import io.barnabas.common.Node;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchRequestData.FetchPartition;
import io.barnabas.common.message.FetchRequestData.FetchTopic;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.FetchResponseData.FetchableTopicResponse;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.protocol.ApiKeys;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the replicas of one broker, whether it leads them or not. */
final class ReplicaReader implements AutoCloseable {
    private static final int TIMEOUT_MS = 30_000;
    private static final int NO_SESSION = -1;

    private final Node broker;
    private final List<TopicPartition> partitions;
    private final Map<String, Uuid> topics;
    private final int fetchBytes;
    private final int maxWaitMs;
    private DirectConnection connection;

    /** @param topics the ids of topics by name */
    ReplicaReader(
            Node broker, List<TopicPartition> partitions, Map<String, Uuid> topics, int fetchBytes, int maxWaitMs) {
        this.broker = broker;
        this.partitions = partitions;
        this.topics = topics;
        this.fetchBytes = fetchBytes;
        this.maxWaitMs = maxWaitMs;
    }

    Node broker() {
        return broker;
    }

    List<TopicPartition> partitions() {
        return partitions;
    }

    /**
     * Reads from the given offsets.
     *
     * @throws IOException if the broker does not answer; the next call connects again
     */
    Map<TopicPartition, PartitionData> read(Map<TopicPartition, Long> offsets) throws IOException {
        try {
            if (connection == null) {
                connection = DirectConnection.open(
                        new InetSocketAddress(broker.host(), broker.port()),
                        TIMEOUT_MS + maxWaitMs,
                        "ReplicaVerification");
                connection.negotiate();
            }
            return results(connection.sendRequest(ApiKeys.FETCH, request(offsets), new FetchResponseData()));
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    private FetchRequestData request(Map<TopicPartition, Long> offsets) {
        Map<String, FetchTopic> wanted = new HashMap<>();
        for (TopicPartition partition : partitions) {
            wanted.computeIfAbsent(partition.topic(), topic -> new FetchTopic()
                            .setTopic(topic)
                            .setTopicId(topics.get(topic))
                            .setPartitions(new ArrayList<>()))
                    .partitions()
                    .add(new FetchPartition()
                            .setPartition(partition.partition())
                            .setFetchOffset(offsets.get(partition))
                            .setPartitionMaxBytes(fetchBytes));
        }
        return new FetchRequestData()
                .setMaxWaitMs(maxWaitMs)
                .setMinBytes(1)
                .setSessionEpoch(NO_SESSION)
                .setTopics(List.copyOf(wanted.values()));
    }

    private Map<TopicPartition, PartitionData> results(FetchResponseData response) {
        Map<TopicPartition, PartitionData> results = new HashMap<>();
        for (FetchableTopicResponse topic : response.responses()) {
            for (PartitionData result : topic.partitions()) {
                results.put(new TopicPartition(nameOf(topic), result.partitionIndex()), result);
            }
        }
        return results;
    }

    /** Old versions of the response have names, new ones have ids. */
    private String nameOf(FetchableTopicResponse response) {
        for (Map.Entry<String, Uuid> topic : topics.entrySet()) {
            if (topic.getValue().equals(response.topicId())) {
                return topic.getKey();
            }
        }
        return response.topic();
    }

    @Override
    public void close() throws IOException {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
