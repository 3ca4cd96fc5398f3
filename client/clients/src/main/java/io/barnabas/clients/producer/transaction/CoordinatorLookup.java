package io.barnabas.clients.producer.transaction;

import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.CoordinatorFinder;
import io.barnabas.clients.errors.GroupAuthorizationException;
import io.barnabas.common.Node;
import io.barnabas.common.message.FindCoordinatorResponseData.Coordinator;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import java.util.Locale;

/** Finds the coordinator of a transactional id or of a group, and keeps it. Used on the producer's thread. */
final class CoordinatorLookup extends CoordinatorFinder {
    private static final String LOGGER = "org.apache.kafka.clients.producer.internals.TransactionManager";

    private final TransactionManager manager;
    private final String groupId;
    private final ClientLogger log;

    /**
     * @param groupId null for the coordinator of the manager's transactional id
     */
    CoordinatorLookup(TransactionDriver.Network network, TransactionManager manager, String groupId) {
        super(
                network.client(),
                groupId == null ? TRANSACTION : GROUP,
                groupId == null ? manager.transactionalId() : groupId,
                network.requestTimeoutMs(),
                network.retryBackoff());
        this.log = network.log();
        this.manager = manager;
        this.groupId = groupId;
    }

    /** Whether this lookup is for the given group. Null means the transaction coordinator. */
    boolean isOf(String group) {
        return group == null ? groupId == null : group.equals(groupId);
    }

    /** Why the coordinator cannot be found or asked, if brokers refuse the login; otherwise null. */
    ApiException refusal() {
        return client.refusal(coordinator);
    }

    /** Finds it again, because it has moved or does not answer. */
    void forget() {
        coordinator = null;
    }

    @Override
    protected void onUnavailable() {
        forget();
        backOff();
    }

    @Override
    protected Node onFound(Coordinator found) {
        Node node = new Node(found.nodeId(), found.host(), found.port());
        log.info(LOGGER, "Discovered " + kind().toLowerCase(Locale.ROOT) + " coordinator " + node);
        return node;
    }

    private String kind() {
        return groupId == null ? "TRANSACTION" : "GROUP";
    }

    @Override
    protected void onError(Errors error, ApiException requestFailure) {
        if (error.retriable()) {
            return;
        }
        if (error == Errors.INVALID_REQUEST && requestFailure != null) {
            manager.onFatalError(requestFailure);
            return;
        }
        switch (error) {
            case TRANSACTIONAL_ID_AUTHORIZATION_FAILED -> manager.onFatalError(manager.exception(error));
            case GROUP_AUTHORIZATION_FAILED -> manager.onAbortableError(new GroupAuthorizationException(groupId));
            case TRANSACTION_ABORTABLE -> manager.onAbortableError(manager.exception(error));
            default ->
                manager.onFatalError(manager.exception(
                        error,
                        "Could not find a coordinator with type " + kind() + " with key "
                                + key
                                + " due to unexpected error: " + error.message()));
        }
    }
}
