package io.barnabas.clients.producer.transaction;

import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.ClientRequest;
import io.barnabas.clients.ClientResponse;
import io.barnabas.clients.NetworkClient;
import io.barnabas.clients.VersionRange;
import io.barnabas.common.Node;
import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;

/** Sends the calls of a {@link TransactionManager} to the coordinators, one at a time. It runs on the producer's thread. */
public final class TransactionDriver {
    /**
     * Sends the requests of transactional calls.
     *
     * @param requestTimeoutMs how long an answer may take, in ms
     */
    public record Network(NetworkClient client, int requestTimeoutMs, Backoff retryBackoff, ClientLogger log) {}

    private static final String LOGGER = "org.apache.kafka.clients.producer.internals.TransactionManager";
    private static final long NEVER_MS = Long.MAX_VALUE;
    /** The backoff while the coordinator completes the previous transaction. It only has to write the markers. */
    private static final long SOON_MS = 20;

    private static final short FIRST_VERSION_THAT_RAISES_EPOCHS = 3;

    private final Network network;
    private final NetworkClient client;
    private final TransactionManager manager;
    private final CoordinatorLookup coordinator;
    private CoordinatorLookup group;
    private boolean inFlight;
    private long nextAttemptMs = Long.MIN_VALUE;

    public TransactionDriver(Network network, TransactionManager manager) {
        this.network = network;
        this.client = network.client();
        this.manager = manager;
        this.coordinator = new CoordinatorLookup(network, manager, null);
    }

    /**
     * Makes the next call if it can be made now.
     *
     * @param quiet whether every accepted record has an outcome
     * @return the ms until there is more to do, unless a network event or an API call comes first
     */
    public long drive(boolean quiet) {
        if (inFlight) {
            return NEVER_MS;
        }
        long nowMs = client.nowMs();
        TransactionCall call = manager.nextCall(quiet);
        if (call == null) {
            // A transaction that the coordinator does not know has just ended. Its waiting caller checks again.
            return quiet ? 0 : NEVER_MS;
        }
        if (nowMs < nextAttemptMs) {
            return nextAttemptMs - nowMs;
        }
        CoordinatorLookup lookup = lookup(call);
        ApiException refusal = lookup.refusal();
        if (refusal != null) {
            manager.onFatalError(refusal);
            return 0;
        }
        Node node = lookup.ready();
        if (node == null) {
            long delayMs = lookup.delayMs(nowMs);
            return delayMs > 0 ? delayMs : network.retryBackoff().maxMs();
        }
        if (lookup == coordinator) {
            manager.onCoordinator(client.version(node, ApiKeys.INIT_PRODUCER_ID) >= FIRST_VERSION_THAT_RAISES_EPOCHS);
        }
        send(call, node, lookup);
        return 0;
    }

    private CoordinatorLookup lookup(TransactionCall call) {
        if (call.groupId() == null) {
            return coordinator;
        }
        if (group == null || !group.isOf(call.groupId())) {
            group = new CoordinatorLookup(network, manager, call.groupId());
        }
        return group;
    }

    private void send(TransactionCall call, Node node, CoordinatorLookup lookup) {
        inFlight = true;
        client.send(new ClientRequest(
                node.id(),
                call.api(),
                call::request,
                call::emptyResponse,
                VersionRange.of(call.api()).upTo(call.newestVersion()),
                network.requestTimeoutMs(),
                response -> onResponse(call, response, lookup)));
    }

    private void onResponse(TransactionCall call, ClientResponse response, CoordinatorLookup lookup) {
        inFlight = false;
        if (response.isFailure()) {
            onFailure(call, response, lookup);
            return;
        }
        call.onResponded();
        switch (call.onResponse(response.body())) {
            case DONE -> {
                manager.onCallDone(call);
                nextAttemptMs = Long.MIN_VALUE;
            }
            case RETRY -> backOff(call);
            case RETRY_SOON ->
                nextAttemptMs = client.nowMs()
                        + Math.min(SOON_MS, network.retryBackoff().maxMs());
            case FIND_COORDINATOR -> {
                lookup.forget();
                backOff(call);
            }
        }
    }

    private void onFailure(TransactionCall call, ClientResponse response, CoordinatorLookup lookup) {
        if (!response.failure().error().retriable()) {
            manager.onFatalError(response.failure());
            manager.onCallDone(call);
            return;
        }
        network.log().info(LOGGER, "Disconnected from " + response.nodeId() + ". Will retry.");
        call.leftInDoubt();
        lookup.forget();
        backOff(call);
    }

    private void backOff(TransactionCall call) {
        long nowMs = client.nowMs();
        nextAttemptMs = nowMs + network.retryBackoff().afterFailures(call.countFailure(), nowMs);
    }
}
