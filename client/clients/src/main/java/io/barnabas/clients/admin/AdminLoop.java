package io.barnabas.clients.admin;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.ClientRequest;
import io.barnabas.clients.ClientResponse;
import io.barnabas.clients.Metadata;
import io.barnabas.clients.NetworkClient;
import io.barnabas.common.Node;
import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The admin client's thread. It sends calls to brokers and queues those that cannot be sent yet. */
final class AdminLoop implements Runnable {
    private static final String LOGGER = "org.apache.kafka.clients.admin.KafkaAdminClient";
    private static final String METADATA_LOGGER = "org.apache.kafka.clients.admin.internals.AdminMetadataManager";
    private static final long MAX_POLL_MS = 60_000;

    private final NetworkClient client;
    private final Metadata metadata;
    private final Backoff retryBackoff;
    private final int retries;
    private final int requestTimeoutMs;
    private final ClientLogger log;

    @GuardedBy("arrived")
    private final Deque<AdminCall> arrived = new ArrayDeque<>();

    private final List<AdminCall> pending = new ArrayList<>();

    @GuardedBy("arrived")
    private boolean closing;

    private ApiException loggedRefusal;

    AdminLoop(
            NetworkClient client,
            Metadata metadata,
            Backoff retryBackoff,
            int retries,
            int requestTimeoutMs,
            ClientLogger log) {
        this.client = client;
        this.metadata = metadata;
        this.retryBackoff = retryBackoff;
        this.retries = retries;
        this.requestTimeoutMs = requestTimeoutMs;
        this.log = log;
    }

    /** Accepts a call from any thread. {@code timeoutMs} applies unless the call has its own time-out. */
    void submit(AdminCall call, long timeoutMs) {
        call.deadlineMs(client.nowMs() + call.timeoutMs(timeoutMs));
        boolean accepted;
        synchronized (arrived) {
            accepted = !closing;
            if (accepted) {
                arrived.addLast(call);
            }
        }
        if (accepted) {
            client.wakeup();
        } else {
            call.fail(Errors.INVALID_REQUEST.exception("The admin client is closed"));
        }
    }

    /** Ends {@link #run}; calls that are not answered fail. */
    void close() {
        synchronized (arrived) {
            closing = true;
        }
        client.wakeup();
    }

    @Override
    public void run() {
        try {
            while (takeArrived()) {
                client.poll(dispatch());
                failOverdue();
            }
        } catch (RuntimeException e) {
            log.error(LOGGER, "The thread of the admin client stopped because of an unexpected error", e);
        } finally {
            close();
            takeArrived();
            // Close the client first, because that returns the calls in flight, some of them for a retry.
            client.close();
            for (AdminCall call : pending) {
                call.fail(
                        Errors.NETWORK_EXCEPTION.exception("The AdminClient thread has exited. Call: " + call.name()));
            }
        }
    }

    private boolean takeArrived() {
        synchronized (arrived) {
            pending.addAll(arrived);
            arrived.clear();
            return !closing;
        }
    }

    /** Sends the calls that are ready. Returns the ms until the others must be checked again. */
    private long dispatch() {
        long waitMs = MAX_POLL_MS;
        long nowMs = client.nowMs();
        for (AdminCall call : List.copyOf(pending)) {
            waitMs = Math.min(waitMs, Math.max(0, call.deadlineMs() - nowMs));
            if (call.nextAttemptMs() > nowMs) {
                waitMs = Math.min(waitMs, call.nextAttemptMs() - nowMs);
                continue;
            }
            Node node = nodeFor(call.target());
            ApiException refusal = client.refusal(node);
            if (refusal != null) {
                logOnce(node, refusal);
                pending.remove(call);
                call.fail(refusal);
                continue;
            }
            if (node == null) {
                maybeGiveUp(call);
                continue;
            }
            if (client.ready(node)) {
                pending.remove(call);
                send(call, node);
            } else {
                waitMs = Math.min(waitMs, Math.max(1, delayMs(node)));
            }
        }
        return waitMs;
    }

    private void logOnce(Node node, ApiException refusal) {
        if (node == null && refusal != loggedRefusal && !ClientLogger.isTerse()) {
            loggedRefusal = refusal;
            log.warn(METADATA_LOGGER, "Metadata update failed due to authentication error", refusal);
        }
    }

    /** If newer metadata does not contain the broker either, calls that any broker can serve use another one. */
    private void maybeGiveUp(AdminCall call) {
        if (call.target() instanceof Target.Broker broker && call.isMissedTwice(metadata.updates())) {
            ApiException gone = Errors.NETWORK_EXCEPTION.exception("There is no broker " + broker.id() + " any more");
            if (call.onLost(gone)) {
                pending.remove(call);
            }
        }
    }

    private long delayMs(Node node) {
        long delayMs = client.connectionDelayMs(node);
        return delayMs == 0 ? MAX_POLL_MS : delayMs;
    }

    /** The node to send the call to; null when it is unknown and metadata has been requested. */
    private Node nodeFor(Target target) {
        if (target instanceof Target.AnyBroker) {
            Node node = client.leastLoadedNode();
            if (node == null) {
                // Every candidate has just failed. The metadata request waits for the next attempt to connect.
                metadata.requestUpdate();
            }
            return node;
        }
        int id = target instanceof Target.Broker broker
                ? broker.id()
                : metadata.cluster().controllerId();
        Node node = metadata.cluster().nodes().get(id);
        if (node == null) {
            metadata.requestUpdate();
        }
        return node;
    }

    private void send(AdminCall call, Node node) {
        call.countTry();
        long timeoutMs = Math.min(requestTimeoutMs, Math.max(1, call.deadlineMs() - client.nowMs()));
        AdminCall.RequestSpec request = call.request();
        client.send(new ClientRequest(
                node.id(),
                request.api(),
                request.body(),
                request.response(),
                request.versions(),
                timeoutMs,
                response -> onResponse(call, response)));
    }

    private void onResponse(AdminCall call, ClientResponse response) {
        try {
            if (response.isFailure()) {
                throw response.failure();
            }
            call.onResponse(response.body());
        } catch (ApiException e) {
            retryOrFail(call, e);
        } catch (RuntimeException e) {
            log.error(LOGGER, "Unexpected error in the admin call " + call.name(), e);
            call.fail(Errors.UNKNOWN_SERVER_ERROR.exception(String.valueOf(e.getMessage())));
        }
    }

    private void retryOrFail(AdminCall call, ApiException failure) {
        long nowMs = client.nowMs();
        if (!failure.error().retriable() && failure.error() != Errors.NOT_CONTROLLER) {
            call.fail(failure);
            return;
        }
        if (call.onLost(failure)) {
            return;
        }
        call.lastFailure(failure);
        call.nextAttemptMs(nowMs + retryBackoff.afterFailures(call.tries(), nowMs));
        metadata.requestUpdate();
        pending.add(call);
    }

    private void failOverdue() {
        ApiException fatal = metadata.fatal();
        long nowMs = client.nowMs();
        for (AdminCall call : List.copyOf(pending)) {
            if (fatal != null) {
                pending.remove(call);
                call.fail(fatal);
            } else if (call.deadlineMs() <= nowMs || call.tries() > retries) {
                pending.remove(call);
                call.fail(call.tries() == 0 ? neverSent(call) : noResponse(call, nowMs));
            }
        }
    }

    private ApiException neverSent(AdminCall call) {
        ApiException unreachable = client.unreachable();
        return unreachable != null
                ? unreachable
                : new ApiException(
                        Errors.REQUEST_TIMED_OUT,
                        "Timed out waiting for a node assignment. Call: " + call.name(),
                        call.lastFailure());
    }

    private static ApiException noResponse(AdminCall call, long nowMs) {
        return new ApiException(
                Errors.REQUEST_TIMED_OUT,
                call + " timed out at " + nowMs + " after " + call.tries() + " attempt(s)",
                call.lastFailure());
    }
}
