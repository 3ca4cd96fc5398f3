package io.barnabas.clients.partition;

import io.barnabas.clients.BootstrapServers;
import io.barnabas.clients.ClientConfigs;
import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.ClientSettings;
import io.barnabas.clients.Metadata;
import io.barnabas.clients.NetworkClient;
import io.barnabas.clients.TopicMetadata;
import io.barnabas.clients.admin.AdminConfig;
import io.barnabas.clients.errors.TimeoutException;
import io.barnabas.common.Node;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.config.ConfigDef;
import io.barnabas.common.config.ConfigProviders;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * The connections of one thread to the leaders of partitions. It never creates a topic. Get a leader from {@link
 * #awaitLeader} for each request, because the leader can change between two requests.
 */
public final class LeaderClient implements AutoCloseable {
    /** The caller's request, and one for metadata. */
    private static final int MAX_IN_FLIGHT = 2;

    private final ClientSettings settings;
    private final int apiTimeoutMs;
    private final Metadata metadata;
    private final NetworkClient client;

    /**
     * Returns a factory of clients for these topics. They share one login.
     *
     * @param settings those of an admin client
     * @param name the default of {@code client.id}, and the start of the client's log lines. It may be empty
     */
    public static Supplier<LeaderClient> factory(Map<String, String> settings, String name, Collection<String> topics) {
        Map<String, String> own = new HashMap<>(settings);
        own.putIfAbsent(ClientConfigs.CLIENT_ID, name);
        // The admin client's small socket buffers would limit the throughput over a long distance.
        own.putIfAbsent(ClientConfigs.RECEIVE_BUFFER_BYTES, "-1");
        own.putIfAbsent(ClientConfigs.SEND_BUFFER_BYTES, "-1");
        Map<String, Object> values = ConfigDef.of(AdminConfig.keys()).parseKeepingUnknown(ConfigProviders.resolve(own));
        ClientSettings shared = ClientConfigs.settings(values, MAX_IN_FLIGHT);
        return () ->
                new LeaderClient(values, shared, topics, new ClientLogger(name.isEmpty() ? "" : "[" + name + "] "));
    }

    private LeaderClient(
            Map<String, Object> values, ClientSettings settings, Collection<String> topics, ClientLogger log) {
        this.settings = settings;
        apiTimeoutMs = (Integer) Objects.requireNonNull(values.get(AdminConfig.DEFAULT_API_TIMEOUT_MS));
        metadata = new Metadata(
                ClientConfigs.durationMs(values, ClientConfigs.METADATA_MAX_AGE_MS),
                settings.retryBackoff(),
                false,
                log);
        metadata.setTopics(topics);
        List<Node> bootstrap = BootstrapServers.resolve(
                ClientConfigs.bootstrapServers(values), ClientConfigs.usesCanonicalNames(values), log);
        client = new NetworkClient(settings, bootstrap, metadata, Time.SYSTEM, log);
    }

    public ClientSettings settings() {
        return settings;
    }

    /** The value of {@code default.api.timeout.ms}: how long a caller should repeat a request. */
    public int apiTimeoutMs() {
        return apiTimeoutMs;
    }

    /** Monotonic milliseconds: the clock of the deadlines. */
    public long nowMs() {
        return client.nowMs();
    }

    /** The error of a topic in the newest metadata, such as TOPIC_AUTHORIZATION_FAILED. NONE before there is any. */
    public Errors topicError(String name) {
        TopicMetadata topic = metadata.cluster().topic(name);
        return topic == null ? Errors.NONE : topic.error();
    }

    /**
     * Waits until the partition has a leader, and the connection to that broker is ready.
     *
     * @throws TimeoutException if the deadline has passed, even if the leader is ready
     * @throws ApiException if waiting cannot help: the login is refused, or the topic has another id
     */
    public PartitionLeader awaitLeader(PartitionTarget target, long deadlineMs) throws InterruptedException {
        TopicPartition partition = target.partition();
        while (nowMs() <= deadlineMs) {
            TopicMetadata topic = metadata.cluster().topic(partition.topic());
            if (topic != null && topic.error() == Errors.NONE && isOther(topic.id(), target)) {
                throw Errors.INCONSISTENT_TOPIC_ID.exception(
                        "The topic " + partition.topic() + " was deleted and created again meanwhile.");
            }
            Node leader = metadata.cluster().leader(partition);
            if (leader != null && client.ready(leader)) {
                return new PartitionLeader(client, metadata, leader, target);
            }
            if (leader == null || client.isUnavailable(leader)) {
                metadata.requestUpdate();
            }
            metadata.throwIfFatal();
            ApiException refusal = client.takeRefusal();
            if (refusal != null) {
                throw refusal;
            }
            PartitionLeader.poll(client, deadlineMs - nowMs());
        }
        throw PartitionLeader.timedOut(partition);
    }

    /** Old brokers have no topic ids. */
    private static boolean isOther(Uuid id, PartitionTarget target) {
        return target.hasTopicId() && !id.equals(Uuid.ZERO_UUID) && !id.equals(target.topicId());
    }

    /** Waits, and updates the metadata meanwhile. */
    public void pause(long ms) throws InterruptedException {
        long untilMs = nowMs() + ms;
        while (nowMs() < untilMs) {
            PartitionLeader.poll(client, untilMs - nowMs());
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
