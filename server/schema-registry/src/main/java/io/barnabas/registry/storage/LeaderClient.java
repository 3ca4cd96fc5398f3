package io.barnabas.registry.storage;

import io.barnabas.clients.BootstrapServers;
import io.barnabas.clients.ClientConfigs;
import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.ClientRequest;
import io.barnabas.clients.ClientResponse;
import io.barnabas.clients.Metadata;
import io.barnabas.clients.NetworkClient;
import io.barnabas.clients.VersionRange;
import io.barnabas.clients.errors.TimeoutException;
import io.barnabas.common.Node;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.config.ConfigDef;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import java.util.Map;
import java.util.function.Supplier;

/** Sends requests to the leader of one partition and waits for each response. For one thread at a time. */
final class LeaderClient implements AutoCloseable {
    private static final int REQUEST_TIMEOUT_MS = 30_000;
    private static final int SYSTEM_BUFFERS = -1;
    private static final int MAX_IN_FLIGHT = 5;
    private static final long LONGEST_POLL_MS = 100;

    private final TopicPartition partition;
    private final Metadata metadata;
    private final NetworkClient client;

    /**
     * Creates a client for one partition.
     *
     * @param settings the settings of a Kafka client
     */
    LeaderClient(Map<String, String> settings, TopicPartition partition, String clientId) {
        Map<String, Object> values = ConfigDef.of(
                        ClientConfigs.keys(clientId, REQUEST_TIMEOUT_MS, SYSTEM_BUFFERS, SYSTEM_BUFFERS))
                .parse(settings);
        ClientLogger log = new ClientLogger("[" + clientId + "] ");
        this.partition = partition;
        this.metadata = new Metadata(
                ClientConfigs.durationMs(values, ClientConfigs.METADATA_MAX_AGE_MS),
                ClientConfigs.retryBackoff(values),
                false,
                log);
        metadata.add(partition.topic());
        this.client = new NetworkClient(
                ClientConfigs.settings(values, MAX_IN_FLIGHT),
                BootstrapServers.resolve(
                        ClientConfigs.bootstrapServers(values), ClientConfigs.usesCanonicalNames(values), log),
                metadata,
                Time.SYSTEM,
                log);
    }

    long nowMs() {
        return client.nowMs();
    }

    /**
     * Sends a request to the leader, and waits for the response.
     *
     * @param response reads it
     * @param versions the versions in which the request means the same
     * @throws TimeoutException if no leader answers in time. It may have received the request.
     * @throws ApiException if the connection was lost or the leader refused it
     */
    <T extends ApiMessage> T sendRequest(
            ApiKeys api, ApiMessage request, Supplier<T> response, VersionRange versions, long timeoutMs) {
        long deadlineMs = client.nowMs() + timeoutMs;
        Node leader = leader(deadlineMs);
        ClientResponse[] answer = new ClientResponse[1];
        client.send(new ClientRequest(
                leader.id(), api, version -> request, response, versions, timeoutMs, result -> answer[0] = result));
        while (answer[0] == null) {
            poll(deadlineMs);
        }
        if (answer[0].isFailure()) {
            throw answer[0].failure();
        }
        return answer[0].as();
    }

    private Node leader(long deadlineMs) {
        while (true) {
            Node leader = metadata.cluster().leader(partition);
            if (leader == null) {
                metadata.requestUpdate();
            } else if (client.ready(leader)) {
                return leader;
            }
            ApiException refusal = client.takeRefusal();
            if (refusal != null) {
                throw refusal;
            }
            poll(deadlineMs);
        }
    }

    private void poll(long deadlineMs) {
        long leftMs = deadlineMs - client.nowMs();
        if (leftMs <= 0 || Thread.currentThread().isInterrupted()) {
            throw new TimeoutException("The leader of " + partition + " did not answer in time");
        }
        client.poll(Math.min(LONGEST_POLL_MS, leftMs));
    }

    /** Requests new metadata, because the leader may have changed. */
    void forgetLeader() {
        metadata.requestUpdate();
    }

    @Override
    public void close() {
        client.close();
    }
}
