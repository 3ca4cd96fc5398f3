package io.barnabas.clients;

import io.barnabas.common.Node;
import io.barnabas.common.Time;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.RequestHeader;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.common.security.ClientSecurity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Sends requests to brokers and delivers the responses. It connects, negotiates versions, keeps requests in order, times them
 * out, and updates {@link Metadata}. All work happens inside {@link #poll}, on the calling thread. Other threads may only call
 * {@link #wakeup}. A request that cannot be sent or gets no response always completes with a failure.
 */
public final class NetworkClient implements AutoCloseable {
    private static final String LOGGER = "org.apache.kafka.clients.NetworkClient";

    private final ClientSettings settings;
    private final Metadata metadata;
    private final Time time;
    private final ClientLogger log;
    private final Selector selector;
    private final Connections connections;
    private final ConnectionSetup setup;
    private final Deque<Runnable> completions = new ArrayDeque<>();
    /** Whether {@link #poll} waits or is about to. Together with {@link #awoken}, it avoids most wake-up system calls. */
    private volatile boolean waiting;

    private volatile boolean awoken;
    private int nextCorrelationId;
    private boolean metadataInFlight;
    private ApiException lastRefusal;
    private boolean rejectionExplained;
    /** Why the last login had no credential. It is logged once, and not for each retry. */
    private String lastUnavailable;

    /**
     * @param bootstrap where to start, see {@link BootstrapServers}
     */
    public NetworkClient(
            ClientSettings settings, List<Node> bootstrap, Metadata metadata, Time time, ClientLogger log) {
        this.settings = settings;
        this.metadata = metadata;
        this.time = time;
        this.log = log;
        try {
            this.selector = Selector.open();
        } catch (IOException e) {
            throw new UncheckedIOException("Could not open a selector", e);
        }
        this.connections = new Connections(settings, bootstrap, selector, log);
        this.setup = new ConnectionSetup(
                settings, () -> nextCorrelationId++, this::nowMs, this::wakeup, new ConnectionSetup.Listener() {
                    @Override
                    public void onReady(Connection connection) {
                        lastUnavailable = null;
                        connections.onConnected(connection);
                    }

                    @Override
                    public void onLost(Connection connection) {
                        lost(connection, Errors.NETWORK_EXCEPTION);
                    }

                    @Override
                    public void onRefused(Connection connection, ApiException failure) {
                        refused(connection, failure);
                    }

                    @Override
                    public void onUnavailable(Connection connection, String reason) {
                        unavailable(connection, reason);
                    }
                });
    }

    /** Monotonic milliseconds: the clock of every time-out here. */
    public long nowMs() {
        return time.nanoseconds() / 1_000_000;
    }

    /** Whether a request may be sent to the node now. Starts connecting if there is no connection. */
    public boolean ready(Node node) {
        if (connections.isReady(node.id())) {
            Connection connection = connections.get(node.id());
            return !setup.maybeReauthenticate(connection)
                    && Math.max(connection.inFlightCount(), connection.unwrittenCount()) < settings.maxInFlight();
        }
        connections.maybeConnect(node, nowMs());
        return false;
    }

    /** For how many ms {@link #ready} cannot become true because the next attempt to connect has to wait. */
    public long connectionDelayMs(Node node) {
        return connections.delayMs(node.id(), nowMs());
    }

    /** Whether the last attempt to connect to the node failed and the next one is not due yet. */
    public boolean isUnavailable(Node node) {
        return connectionDelayMs(node) > 0;
    }

    /**
     * Returns the refused login or rejected certificate that prevents requests to a node. Null if there is none, and as soon as
     * the client tries again.
     *
     * @param node null for any node
     */
    public ApiException refusal(Node node) {
        return node == null
                ? connections.refusal(metadata.cluster(), nowMs())
                : connections.refusal(node.id(), nowMs());
    }

    /** Removes and returns the last refusal of any node; null if there was none since the last call. */
    public ApiException takeRefusal() {
        ApiException taken = lastRefusal;
        lastRefusal = null;
        return taken;
    }

    /** The newest version of an API that a ready node and this client have in common; -1 for none. */
    public short version(Node node, ApiKeys api) {
        return connections.isReady(node.id())
                ? connections
                        .get(node.id())
                        .versions()
                        .common(api, VersionRange.of(api))
                        .max()
                : -1;
    }

    /**
     * Returns a node for a request that any node can answer: the least busy ready one, or else one to connect to. Null if there
     * is none at the moment. {@link #poll} returns when that may have changed.
     */
    public Node leastLoadedNode() {
        return connections.leastLoaded(metadata.cluster(), nowMs());
    }

    /** Returns why no bootstrap server has been reached. Null if one has been reached, or if there is no bootstrap time-out. */
    public BootstrapException unreachable() {
        return connections.unreachable();
    }

    /** Sends to a node that is {@link #ready}. The request's callback receives failures in {@link #poll}. */
    public void send(ClientRequest request) {
        Connection connection = connections.get(request.nodeId());
        if (connection == null || connection.state() != Connection.State.READY) {
            complete(
                    request,
                    ClientResponse.failed(request.nodeId(), Errors.NETWORK_EXCEPTION, "The node is not connected"));
            return;
        }
        VersionRange common = connection.versions().common(request.api(), request.versions());
        if (common.isEmpty()) {
            complete(
                    request,
                    ClientResponse.failed(
                            request.nodeId(),
                            Errors.UNSUPPORTED_VERSION,
                            "The node does not support " + request.api().name() + " in a version this client speaks"));
            return;
        }
        send(connection, request, common.max());
    }

    private void send(Connection connection, ClientRequest request, short version) {
        long nowMs = nowMs();
        RequestHeader header;
        ByteBuffer[] frame;
        try {
            ApiMessage body = request.body().in(version);
            header = new RequestHeader(request.api(), version, nextCorrelationId++, settings.clientId());
            frame = FrameWriter.frame(header, body);
        } catch (RuntimeException e) {
            // For example, a text is too long. Only this request fails: an exception would end the client's thread.
            ApiException failure = e instanceof ApiException known
                    ? known
                    : new ApiException(
                            Errors.INVALID_REQUEST,
                            "The request " + request.api().name() + " cannot be sent: " + e.getMessage(),
                            e);
            complete(request, new ClientResponse(request.nodeId(), null, version, -1, failure));
            return;
        }
        try {
            connection.send(frame, new InFlightRequest(request, header, nowMs + request.timeoutMs()));
            completeWritten(connection);
        } catch (IOException e) {
            lost(connection, Errors.NETWORK_EXCEPTION);
        }
    }

    /** Completes the written requests that expect no response (acks=0). */
    private void completeWritten(Connection connection) {
        for (InFlightRequest sent = connection.nextWritten(); sent != null; sent = connection.nextWritten()) {
            RequestHeader header = sent.header();
            int nodeId = sent.request().nodeId();
            complete(
                    sent.request(),
                    new ClientResponse(nodeId, null, header.apiVersion(), header.correlationId(), null));
        }
    }

    private void complete(ClientRequest request, ClientResponse response) {
        completions.addLast(() -> request.onCompletion().accept(response));
    }

    /** Makes {@link #poll} return early. Any thread may call it. */
    public void wakeup() {
        awoken = true;
        if (waiting) {
            selector.wakeup();
        }
    }

    /**
     * Processes network events, waits for them up to {@code timeoutMs}, and runs the callbacks of completed requests.
     */
    public void poll(long timeoutMs) {
        long waitMs = Math.min(timeoutMs, maybeUpdateMetadata());
        waitMs = Math.min(waitMs, connections.timeToNextDeadlineMs(nowMs()));
        boolean metadataWaits = !metadataInFlight && metadata.timeToUpdateMs(nowMs()) == 0;
        select(completions.isEmpty() ? waitMs : 0);
        setup.runFinished();
        expire();
        if (metadataWaits) {
            // It gets the first free place on a connection. A busy caller would take each one, and never learn of new
            // leaders.
            maybeUpdateMetadata();
        }
        runCompletions();
    }

    private void select(long waitMs) {
        try {
            // This is set before {@code awoken} is read. {@link #wakeup} uses the opposite order, so no call is lost.
            waiting = waitMs > 0;
            if (waitMs <= 0 || awoken) {
                selector.selectNow(this::onReady);
            } else {
                selector.select(this::onReady, waitMs);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("The selector failed", e);
        } finally {
            waiting = false;
            awoken = false;
        }
    }

    private void onReady(SelectionKey key) {
        Connection connection = (Connection) key.attachment();
        if (connection.state() == Connection.State.CLOSED || !key.isValid()) {
            return;
        }
        try {
            if (connection.state() == Connection.State.CONNECTING) {
                if (connection.establish()) {
                    setup.begin(connection);
                }
                return;
            }
            if (key.isReadable()) {
                readAll(connection);
            }
            if (key.isValid() && key.isWritable()) {
                connection.write();
                completeWritten(connection);
            }
        } catch (RefusedException e) {
            refused(connection, e.failure());
        } catch (IOException e) {
            lost(connection, Errors.NETWORK_EXCEPTION);
        } catch (SchemaException e) {
            connections.onGarbage(connection);
            // A bootstrap server that is no broker ends in a BootstrapException, which explains that.
            if (!ClientLogger.isTerse() || connection.node().id() >= 0) {
                log.error(LOGGER, "Closing the connection to " + connection.node() + ": " + e.getMessage());
            }
            lost(connection, Errors.NETWORK_EXCEPTION);
        }
    }

    private void readAll(Connection connection) throws IOException {
        for (ByteBuffer frame = connection.read(); frame != null; frame = connection.read()) {
            onFrame(connection, frame);
            if (connection.state() == Connection.State.CLOSED) {
                return;
            }
        }
        if (connection.closedByPeer()) {
            throw new IOException("Closed by the peer");
        }
    }

    private void onFrame(Connection connection, ByteBuffer frame) throws IOException {
        // The request stays in flight until its response is parsed.
        // An unreadable response closes the connection, which fails all requests in flight.
        InFlightRequest inFlight = connection.oldestInFlight();
        if (inFlight == null) {
            throw new SchemaException("A response to a request that was not made");
        }
        if (inFlight.isInternal()) {
            setup.onResponse(connection, inFlight.header(), frame);
            return;
        }
        ClientRequest request = inFlight.request();
        ApiMessage body =
                ResponseReader.read(frame, inFlight.header(), request.response().get());
        connection.onResponded();
        RequestHeader header = inFlight.header();
        complete(
                request, new ClientResponse(request.nodeId(), body, header.apiVersion(), header.correlationId(), null));
    }

    /** Handles a failed authentication. The node's requests fail, because an early retry would have the same result. */
    private void refused(Connection connection, ApiException failure) {
        if (!ClientLogger.isTerse()) {
            log.error(
                    LOGGER,
                    "Connection to node " + connection.node().id() + " (" + connection.address()
                            + ") failed authentication due to: " + failure.getMessage());
        }
        connections.onRefused(connection, failure, nowMs());
        lastRefusal = failure;
        failInFlight(connection, Errors.NETWORK_EXCEPTION);
    }

    /** Handles a login that has found no KDC or OAuth provider. Requests wait and are retried, as if the node could not be reached. */
    private void unavailable(Connection connection, String reason) {
        if (!reason.equals(lastUnavailable)) {
            lastUnavailable = reason;
            log.warn(LOGGER, "Cannot log in to node " + connection.node().id() + " yet. Trying again. " + reason);
        }
        connections.onReached();
        if (connection.state() != Connection.State.CLOSED) {
            connections.onLost(connection, nowMs());
            failInFlight(connection, Errors.NETWORK_EXCEPTION);
        }
    }

    /** Handles a closed connection, and fails its in-flight requests. */
    private void lost(Connection connection, Errors error) {
        boolean rejected = connection.wasRejected() && error == Errors.NETWORK_EXCEPTION;
        boolean first = connections.onLost(connection, nowMs());
        if (first) {
            connections.warnUnreachable(connection.node(), connection.address().toString());
        } else if (!connection.wasConnecting()) {
            warnOfProtection(connection, rejected);
        }
        failInFlight(connection, error);
    }

    /** Logs the likely causes if a connection closes during its setup. */
    private void warnOfProtection(Connection connection, boolean rejected) {
        String start = "Connection to node " + connection.node().id() + " (" + connection.address() + ") terminated ";
        if (!connection.isEstablished() && settings.security() != ClientSecurity.PLAINTEXT) {
            log.warn(
                    LOGGER,
                    start + "during authentication. If this repeats, compare security.protocol with the broker's"
                            + " listeners, and check that the network lets TLS through to this port.");
        } else if (rejected && settings.security().login() == null && !rejectionExplained) {
            rejectionExplained = true;
            log.warn(
                    LOGGER,
                    start + "instead of an answer to the first request. The listener may require a login: compare"
                            + " security.protocol with the broker's listeners. kafka-doctor.sh finds out.");
        }
    }

    private void failInFlight(Connection connection, Errors error) {
        for (InFlightRequest inFlight : connection.takeInFlight()) {
            if (!inFlight.isInternal()) {
                complete(
                        inFlight.request(),
                        ClientResponse.failed(connection.node().id(), error, null));
            }
        }
        metadata.requestUpdate();
    }

    private void expire() {
        long nowMs = nowMs();
        for (Connection connection : connections.overdue(nowMs)) {
            lost(connection, Errors.REQUEST_TIMED_OUT);
        }
        if (metadata.fatal() == null) {
            BootstrapException failure = connections.bootstrapFailure(nowMs);
            if (failure != null) {
                metadata.onFatal(failure);
            }
        }
    }

    private void runCompletions() {
        for (int left = completions.size(); left > 0; left--) {
            completions.removeFirst().run();
        }
    }

    /** Requests metadata when that is due. Returns the ms until then. */
    private long maybeUpdateMetadata() {
        if (metadataInFlight) {
            return Long.MAX_VALUE;
        }
        long nowMs = nowMs();
        long dueMs = metadata.timeToUpdateMs(nowMs);
        if (dueMs > 0) {
            return dueMs;
        }
        Node node = leastLoadedNode();
        metadata.refusal(node == null ? refusal(null) : null);
        if (node == null) {
            return connections.timeToNextAttemptMs(metadata.cluster(), nowMs);
        }
        if (!ready(node)) {
            return connections.get(node.id()) != null
                    ? Long.MAX_VALUE
                    : connections.timeToNextAttemptMs(metadata.cluster(), nowMs);
        }
        metadataInFlight = true;
        metadata.onAttempt(nowMs);
        int correlationId = nextCorrelationId;
        send(new ClientRequest(
                node.id(),
                ApiKeys.METADATA,
                metadata::request,
                MetadataResponseData::new,
                settings.requestTimeoutMs(),
                onMetadata(correlationId)));
        return Long.MAX_VALUE;
    }

    private Consumer<ClientResponse> onMetadata(int correlationId) {
        return response -> {
            metadataInFlight = false;
            if (response.isFailure()) {
                metadata.onFailure();
            } else {
                metadata.onResponse(response.as(), correlationId, nowMs());
                connections.onMetadata(metadata.cluster());
            }
        };
    }

    /** Closes all connections; requests in flight complete with a failure first. */
    @Override
    public void close() {
        for (Connection connection : connections.all()) {
            for (InFlightRequest inFlight : connection.takeInFlight()) {
                if (!inFlight.isInternal()) {
                    complete(
                            inFlight.request(),
                            ClientResponse.failed(
                                    connection.node().id(), Errors.NETWORK_EXCEPTION, "The client was closed"));
                }
            }
            connection.close();
        }
        runCompletions();
        setup.close();
        try {
            selector.close();
        } catch (IOException e) {
            log.warn(LOGGER, "The selector could not be closed: " + e.getMessage());
        }
    }
}
