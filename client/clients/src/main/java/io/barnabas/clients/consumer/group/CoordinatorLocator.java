package io.barnabas.clients.consumer.group;

import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.CoordinatorFinder;
import io.barnabas.clients.NetworkClient;
import io.barnabas.clients.errors.ClientExceptions;
import io.barnabas.common.Node;
import io.barnabas.common.message.FindCoordinatorResponseData.Coordinator;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;

/**
 * Finds the coordinator of one group and keeps its address. The coordinator gets a connection of its own, because a
 * broker answers the requests of a connection in order, and a heartbeat must not wait behind a fetch.
 */
public final class CoordinatorLocator extends CoordinatorFinder {
    private static final String LOGGER = "org.apache.kafka.clients.consumer.internals.ConsumerCoordinator";
    /** A shorter wait is not logged. It is normal while a broker starts or creates the offsets topic. */
    private static final long EXPLAIN_AFTER_MS = 3_000;

    private static final long ALREADY_EXPLAINED = Long.MIN_VALUE;

    private final ClientLogger log;
    private ApiException failure;
    private long notAvailableSinceMs = Long.MAX_VALUE;

    public CoordinatorLocator(NetworkClient client, GroupSettings settings, ClientLogger log) {
        super(client, GROUP, settings.groupId(), settings.requestTimeoutMs(), settings.retryBackoff());
        this.log = log;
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
            notAvailableSinceMs = ALREADY_EXPLAINED;
            log.warn(
                    LOGGER,
                    "Group " + key + " still has no coordinator: the topic __consumer_offsets has no leader, or"
                            + " cannot be created because fewer brokers are alive than the brokers'"
                            + " offsets.topic.replication.factor asks for (3 unless changed). Start more brokers, or"
                            + " lower it in server.properties; the brokers' log says which.");
        }
    }
}
