package io.barnabas.clients.partition;

import io.barnabas.clients.DirectConnection;
import io.barnabas.clients.admin.OffsetSpec;
import io.barnabas.common.Node;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchRequestData.FetchPartition;
import io.barnabas.common.message.FetchRequestData.FetchTopic;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.FetchResponseData.FetchableTopicResponse;
import io.barnabas.common.message.FetchResponseData.PartitionData;
import io.barnabas.common.message.ListOffsetsRequestData;
import io.barnabas.common.message.ListOffsetsResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.security.ClientSecurity;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the replicas on one broker of Barnabas or Apache Kafka, whether it leads them or not. It fetches as a consumer,
 * which followers also serve (KIP-392). A call throws an {@link IOException} if the broker does not answer or refuses
 * the login, and the next call connects again. Not thread-safe.
 */
public final class ReplicaReader implements Closeable {
    private static final int TIMEOUT_MS = 30_000;

    private final Node broker;
    private final ClientSecurity security;
    private final Map<String, Uuid> topicIds;
    private final int maxWaitMs;
    private @Nullable DirectConnection connection;

    /**
     * Creates a reader, which connects at its first request.
     *
     * @param topicIds the ids of the topics to read, by name
     * @param maxWaitMs how long the broker may hold a fetch while it has no records
     */
    public ReplicaReader(Node broker, ClientSecurity security, Map<String, Uuid> topicIds, int maxWaitMs) {
        this.broker = broker;
        this.security = security;
        this.topicIds = topicIds;
        this.maxWaitMs = maxWaitMs;
    }

    public int brokerId() {
        return broker.id();
    }

    /** Whether the next request uses an earlier connection, which the broker may have closed because it was idle. */
    public boolean isConnected() {
        return connection != null;
    }

    /**
     * Fetches from these offsets. Each result can have an error, and a client above its quota gets no results.
     *
     * @param maxBytes the limit for each partition
     */
    public Map<TopicPartition, PartitionData> fetch(
            Map<TopicPartition, Long> offsets, int maxBytes, boolean readCommitted) throws IOException {
        Map<String, FetchTopic> wanted = new HashMap<>();
        offsets.forEach((partition, offset) -> wanted.computeIfAbsent(partition.topic(), topic -> new FetchTopic()
                        .setTopic(topic)
                        .setTopicId(topicIds.get(topic))
                        .setPartitions(new ArrayList<>()))
                .partitions()
                .add(new FetchPartition()
                        .setPartition(partition.partition())
                        .setFetchOffset(offset)
                        .setPartitionMaxBytes(maxBytes)));
        FetchRequestData request = new FetchRequestData()
                .setMaxWaitMs(maxWaitMs)
                .setMinBytes(maxWaitMs > 0 ? 1 : 0)
                .setIsolationLevel(PartitionLeader.isolationLevel(readCommitted))
                .setTopics(List.copyOf(wanted.values()));
        Map<Uuid, String> names = new HashMap<>();
        wanted.forEach((name, topic) -> names.put(topic.topicId(), name));
        Map<TopicPartition, PartitionData> results = new HashMap<>();
        for (FetchableTopicResponse topic :
                send(ApiKeys.FETCH, request, new FetchResponseData()).responses()) {
            // Old versions of the response have names, and new ones have ids.
            String name = topic.topic().isEmpty() ? names.getOrDefault(topic.topicId(), "") : topic.topic();
            topic.partitions().forEach(data -> results.put(new TopicPartition(name, data.partitionIndex()), data));
        }
        return results;
    }

    /** Returns -1 after an error of the partition, which a fetch then also gets. */
    public long logStartOffset(TopicPartition partition) throws IOException {
        ListOffsetsRequestData request = PartitionLeader.offsetRequest(partition, OffsetSpec.EARLIEST, -1)
                .setReplicaId(PartitionLeader.DEBUGGING_CONSUMER);
        ListOffsetsResponseData response = send(ApiKeys.LIST_OFFSETS, request, new ListOffsetsResponseData());
        return response.topics().get(0).partitions().get(0).offset();
    }

    private <T extends ApiMessage> T send(ApiKeys api, ApiMessage request, T into) throws IOException {
        try {
            if (connection == null) {
                connection = DirectConnection.open(
                        new InetSocketAddress(broker.host(), broker.port()),
                        TIMEOUT_MS + maxWaitMs,
                        "ReplicaVerification");
                connection.protect(security, broker.host());
                connection.negotiate();
                if (security.login() != null) {
                    connection.logIn(security.login(), broker.host());
                }
            }
            return connection.sendRequest(api, request, into);
        } catch (IOException | ApiException e) {
            close();
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public void close() throws IOException {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
