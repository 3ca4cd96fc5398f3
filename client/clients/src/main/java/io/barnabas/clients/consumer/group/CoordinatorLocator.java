package io.barnabas.clients.consumer.group;

import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.ClientRequest;
import io.barnabas.clients.ClientResponse;
import io.barnabas.clients.ClusterMetadata;
import io.barnabas.clients.CoordinatorFinder;
import io.barnabas.clients.NetworkClient;
import io.barnabas.clients.errors.ClientExceptions;
import io.barnabas.common.Node;
import io.barnabas.common.message.FindCoordinatorResponseData.Coordinator;
import io.barnabas.common.message.MetadataRequestData;
import io.barnabas.common.message.MetadataRequestData.MetadataRequestTopic;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import java.util.List;

/**
 * Finds the coordinator of one group and keeps its address. The coordinator gets a connection of its own, because a
 * broker answers the requests of a connection in order, and a heartbeat must not wait behind a fetch.
 */
public final class CoordinatorLocator extends CoordinatorFinder {
    private static final String LOGGER = "org.apache.kafka.clients.consumer.internals.ConsumerCoordinator";
    /** A shorter wait is not logged. It is normal while a broker starts or creates the offsets topic. */
    private static final long EXPLAIN_AFTER_MS = 3_000;

    private static final long ALREADY_EXPLAINED = Long.MIN_VALUE;
    private static final String OFFSETS_TOPIC = "__consumer_offsets";

    private final ClientLogger log;
    private final int requestTimeoutMs;
    private ApiException failure;
    private long notAvailableSinceMs = Long.MAX_VALUE;

    public CoordinatorLocator(NetworkClient client, GroupSettings settings, ClientLogger log) {
        super(client, GROUP, settings.groupId(), settings.requestTimeoutMs(), settings.retryBackoff());
        this.log = log;
        this.requestTimeoutMs = settings.requestTimeoutMs();
    }

    /**
     * Returns the coordinator if it is ready, or null. It starts no lookup until {@link #throwFailure} has reported the last error. Never
     * throws.
     */
    @Override
    public Node ready() {
        return failure == null ? super.ready() : null;
    }

    /** Whether the coordinator is known, even if it is not connected. */
    public boolean isKnown() {
        return coordinator != null;
    }

    /** Throws, once, an error that prevents finding the coordinator. */
    public void throwFailure() {
        if (failure != null) {
            ApiException thrown = failure;
            failure = null;
            throw thrown;
        }
    }

    /** Finds the coordinator again, because it has moved or does not answer. */
    public void markUnknown(String why) {
        if (coordinator != null) {
            log.info(
                    LOGGER,
                    "Group coordinator " + coordinator + " is unavailable or invalid: " + why
                            + ". Rediscovery will be attempted.");
            coordinator = null;
        }
    }

    @Override
    protected void onUnavailable() {
        markUnknown("it cannot be connected to");
    }

    @Override
    protected Node onFound(Coordinator found) {
        notAvailableSinceMs = Long.MAX_VALUE;
        Node node = new Node(Integer.MAX_VALUE - found.nodeId(), found.host(), found.port());
        log.info(LOGGER, "Discovered group coordinator " + node);
        return node;
    }

    @Override
    protected void onError(Errors error, ApiException requestFailure) {
        if (!error.retriable()) {
            failure = requestFailure == null ? ClientExceptions.ofGroup(error, key) : requestFailure;
        } else if (error == Errors.COORDINATOR_NOT_AVAILABLE) {
            maybeExplain(client.nowMs());
        }
    }

    /** Logs once why a group may have no coordinator. Without this line, only the broker's log explains it. */
    private void maybeExplain(long nowMs) {
        if (notAvailableSinceMs == Long.MAX_VALUE) {
            notAvailableSinceMs = nowMs;
        } else if (notAvailableSinceMs != ALREADY_EXPLAINED && nowMs - notAvailableSinceMs >= EXPLAIN_AFTER_MS) {
            Node node = client.leastLoadedNode();
            if (node != null && client.ready(node)) {
                notAvailableSinceMs = ALREADY_EXPLAINED;
                MetadataRequestData request = new MetadataRequestData()
                        .setTopics(List.of(new MetadataRequestTopic().setName(OFFSETS_TOPIC)))
                        .setAllowAutoTopicCreation(false);
                client.send(new ClientRequest(
                        node.id(),
                        ApiKeys.METADATA,
                        version -> request,
                        MetadataResponseData::new,
                        requestTimeoutMs,
                        response ->
                                log.warn(LOGGER, "Group " + key + " still has no coordinator: " + why(key, response))));
            }
        }
    }

    /** @param offsetsTopic the metadata of that topic. A client without the permission to describe it gets only the possible reasons */
    static String why(String groupId, ClientResponse offsetsTopic) {
        ClusterMetadata cluster =
                offsetsTopic.isFailure() ? ClusterMetadata.empty() : ClusterMetadata.of(offsetsTopic.as());
        int count = cluster.partitionCount(OFFSETS_TOPIC);
        if (count > 0) {
            // The rule by which the brokers choose a group's partition.
            int hash = groupId.hashCode();
            int index = hash == Integer.MIN_VALUE ? 0 : Math.abs(hash) % count;
            List<Integer> down = cluster.awaitedBrokers(
                    cluster.topic(OFFSETS_TOPIC).partitions().get(index));
            if (!down.isEmpty()) {
                return "there is no leader for " + OFFSETS_TOPIC + "-" + index + ", because "
                        + cluster.describeDown(down) + ". The group waits until a replica is back.";
            }
        }
        return "the topic __consumer_offsets has no leader, or"
                + " cannot be created because fewer brokers are alive than the brokers'"
                + " offsets.topic.replication.factor asks for (3 unless changed). Start more brokers, or"
                + " lower it in server.properties; the brokers' log says which.";
    }
}
