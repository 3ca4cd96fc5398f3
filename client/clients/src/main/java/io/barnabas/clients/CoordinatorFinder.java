package io.barnabas.clients;

import io.barnabas.common.Node;
import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.message.FindCoordinatorRequestData;
import io.barnabas.common.message.FindCoordinatorResponseData;
import io.barnabas.common.message.FindCoordinatorResponseData.Coordinator;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import java.util.List;

/** Finds the coordinator of a group or a transactional id, and keeps its address. Used on the client's thread. */
public abstract class CoordinatorFinder {
    protected static final byte GROUP = 0;
    protected static final byte TRANSACTION = 1;
    private static final int FIRST_VERSION_OF_SEVERAL_KEYS = 4;

    protected final NetworkClient client;
    protected final String key;
    /** Null while it is unknown. */
    protected Node coordinator;

    private final byte keyType;
    private final int requestTimeoutMs;
    private final Backoff retryBackoff;
    private boolean inFlight;
    private int failures;
    private long nextAttemptMs = Long.MIN_VALUE;

    protected CoordinatorFinder(
            NetworkClient client, byte keyType, String key, int requestTimeoutMs, Backoff retryBackoff) {
        this.client = client;
        this.keyType = keyType;
        this.key = key;
        this.requestTimeoutMs = requestTimeoutMs;
        this.retryBackoff = retryBackoff;
    }

    /** Returns the node to connect to for the coordinator that a broker has named. */
    protected abstract Node onFound(Coordinator found);

    /** @param requestFailure null if the error is that of a response */
    protected abstract void onError(Errors error, ApiException requestFailure);

    /** The coordinator cannot be connected to, and must be forgotten. */
    protected abstract void onUnavailable();

    /** Returns the coordinator if it is ready for a request. Otherwise returns null and starts what is missing. */
    public Node ready() {
        if (coordinator == null) {
            find();
        } else if (client.ready(coordinator)) {
            return coordinator;
        } else if (client.isUnavailable(coordinator)) {
            onUnavailable();
        }
        return null;
    }

    /** The ms until {@link #ready} may try again. */
    public long delayMs(long nowMs) {
        return nextAttemptMs <= nowMs ? 0 : nextAttemptMs - nowMs;
    }

    protected void backOff() {
        long nowMs = client.nowMs();
        nextAttemptMs = nowMs + retryBackoff.afterFailures(++failures, nowMs);
    }

    private void find() {
        if (inFlight || nextAttemptMs > client.nowMs()) {
            return;
        }
        Node node = client.leastLoadedNode();
        if (node == null || !client.ready(node)) {
            return;
        }
        inFlight = true;
        client.send(new ClientRequest(
                node.id(),
                ApiKeys.FIND_COORDINATOR,
                this::request,
                FindCoordinatorResponseData::new,
                requestTimeoutMs,
                this::onResponse));
    }

    private ApiMessage request(short version) {
        FindCoordinatorRequestData request = new FindCoordinatorRequestData().setKeyType(keyType);
        return version < FIRST_VERSION_OF_SEVERAL_KEYS ? request.setKey(key) : request.setCoordinatorKeys(List.of(key));
    }

    private void onResponse(ClientResponse response) {
        inFlight = false;
        if (response.isFailure()) {
            backOff();
            onError(response.failure().error(), response.failure());
            return;
        }
        FindCoordinatorResponseData data = response.as();
        boolean several = response.version() >= FIRST_VERSION_OF_SEVERAL_KEYS;
        Coordinator found = several && !data.coordinators().isEmpty()
                ? data.coordinators().get(0)
                : new Coordinator()
                        .setErrorCode(data.errorCode())
                        .setNodeId(data.nodeId())
                        .setHost(data.host())
                        .setPort(data.port());
        Errors error = Errors.forCode(found.errorCode());
        if (error != Errors.NONE) {
            backOff();
            onError(error, null);
            return;
        }
        failures = 0;
        coordinator = onFound(found);
        client.ready(coordinator);
    }
}
