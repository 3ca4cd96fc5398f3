package io.barnabas.clients;

import io.barnabas.common.Node;
import io.barnabas.common.security.sasl.SaslClientAuthenticator;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import javax.net.ssl.SSLEngine;

/** A connection to one node. It holds the socket, the unwritten frames and the in-flight requests, oldest first. */
final class Connection {
    /** The state of a connection. */
    enum State {
        /** Waits for TCP and TLS. */
        CONNECTING,
        /** Connected. The node is being asked for its API versions. */
        NEGOTIATING,
        /** The client logs in with SASL, for the first time or again. */
        AUTHENTICATING,
        READY,
        CLOSED
    }

    /** A frame that is not completely written to the socket yet. */
    private record Unwritten(ByteBuffer[] frame, InFlightRequest request) {}

    private Node node;
    private final InetSocketAddress address;
    private final SocketChannel channel;
    /** Null without TLS. */
    private final TlsChannel tls;

    private final SelectionKey key;
    private final FrameReader reader = new FrameReader();
    private final Deque<Unwritten> unwritten = new ArrayDeque<>();
    /** Requests that have been sent completely and have no response yet. */
    private final Deque<InFlightRequest> written = new ArrayDeque<>();

    private final Deque<InFlightRequest> inFlight = new ArrayDeque<>();
    private final long startedMs;
    /** Volatile, because the threads of {@link Logins} read it. */
    private volatile State state = State.CONNECTING;

    private boolean connected;
    private boolean established;
    private boolean served;
    private boolean overdue;
    private NodeVersions versions;
    /** The client's side of the present SASL login; null without one. */
    private SaslClientAuthenticator authenticator;

    private long loginDeadlineMs = Long.MAX_VALUE;
    private long reauthenticationMs = Long.MAX_VALUE;

    private Connection(
            Node node, InetSocketAddress address, SocketChannel channel, TlsChannel tls, Selector selector, long nowMs)
            throws IOException {
        this.node = node;
        this.address = address;
        this.channel = channel;
        this.tls = tls;
        this.startedMs = nowMs;
        this.key = channel.register(selector, SelectionKey.OP_CONNECT, this);
    }

    /**
     * Starts connecting; {@link #establish} returns the result.
     *
     * @param engine null without TLS
     */
    static Connection start(
            Node node,
            InetSocketAddress address,
            SocketBuffers buffers,
            SSLEngine engine,
            Selector selector,
            long nowMs)
            throws IOException {
        SocketChannel channel = SocketChannel.open();
        try {
            channel.configureBlocking(false);
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
            buffers.applyTo(channel);
            // The selector also reports an immediate success or refusal, so all outcomes take the same path.
            channel.connect(address);
            TlsChannel tls = engine == null ? null : new TlsChannel(channel, engine);
            return new Connection(node, address, channel, tls, selector, nowMs);
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /** Continues to connect: first TCP, then TLS. Returns whether requests can be sent now. */
    boolean establish() throws IOException {
        if (!connected) {
            channel.finishConnect();
            connected = true;
        }
        if (tls != null && !tls.handshake()) {
            key.interestOps(interestOps());
            return false;
        }
        state = State.NEGOTIATING;
        key.interestOps(SelectionKey.OP_READ);
        return true;
    }

    private int interestOps() throws IOException {
        return tls == null || tls.flush() ? SelectionKey.OP_READ : SelectionKey.OP_READ | SelectionKey.OP_WRITE;
    }

    /** Writes a frame to the socket. The part that does not fit is written when the selector reports room. */
    void send(ByteBuffer[] frame, InFlightRequest request) throws IOException {
        if (request.expectsResponse()) {
            inFlight.addLast(request);
        }
        unwritten.addLast(new Unwritten(frame, request));
        if (unwritten.size() == 1) {
            write();
        }
    }

    void write() throws IOException {
        while (!unwritten.isEmpty()) {
            ByteBuffer[] frame = unwritten.peekFirst().frame();
            if (!write(frame)) {
                key.interestOps(SelectionKey.OP_READ | SelectionKey.OP_WRITE);
                return;
            }
            InFlightRequest request = unwritten.removeFirst().request();
            if (!request.expectsResponse()) {
                written.addLast(request);
            }
        }
        key.interestOps(interestOps());
    }

    private boolean write(ByteBuffer[] frame) throws IOException {
        if (tls != null) {
            return tls.write(frame);
        }
        channel.write(frame);
        return !frame[frame.length - 1].hasRemaining();
    }

    /** The next whole response, or null. */
    ByteBuffer read() throws IOException {
        if (tls == null) {
            return reader.read(channel);
        }
        ByteBuffer frame = reader.read(tls);
        if (frame == null && unwritten.isEmpty()) {
            // TLS can have an answer of its own to send.
            key.interestOps(interestOps());
        }
        return frame;
    }

    boolean closedByPeer() {
        return reader.isClosed();
    }

    void negotiated(NodeVersions nodeVersions) {
        this.versions = nodeVersions;
    }

    /** No request can be sent until the login is complete. */
    void authenticating(long deadlineMs) {
        loginDeadlineMs = deadlineMs;
        state = State.AUTHENTICATING;
    }

    void authenticator(SaslClientAuthenticator newAuthenticator) {
        authenticator = newAuthenticator;
    }

    SaslClientAuthenticator authenticator() {
        return authenticator;
    }

    /** @param newReauthenticationMs when the client must re-authenticate; {@code Long.MAX_VALUE} for never */
    void ready(long newReauthenticationMs) {
        established = true;
        loginDeadlineMs = Long.MAX_VALUE;
        reauthenticationMs = newReauthenticationMs;
        state = State.READY;
    }

    /** Whether the client must re-authenticate before it sends another request. */
    boolean isLoginDue(long nowMs) {
        return reauthenticationMs <= nowMs;
    }

    /** Closes the socket. {@link #takeInFlight} still returns the requests that were in flight. */
    void close() {
        state = State.CLOSED;
        key.cancel();
        try {
            if (tls != null && connected) {
                tls.close();
            }
            channel.close();
        } catch (IOException e) {
            // Nothing can be done about a socket that cannot be closed.
            state = State.CLOSED;
        }
    }

    /** Removes and returns a request that was sent and has no response, or null. */
    InFlightRequest nextWritten() {
        return written.pollFirst();
    }

    /** The request whose response comes next, or null. */
    InFlightRequest oldestInFlight() {
        return inFlight.peekFirst();
    }

    /** Removes the oldest in-flight request, whose response has arrived. */
    void onResponded() {
        served |= !inFlight.removeFirst().isInternal();
    }

    /** Whether the node closed the connection instead of answering the first request. */
    boolean wasRejected() {
        return established && !served && !inFlight.isEmpty();
    }

    /** Removes and returns all requests without a response, oldest first. */
    Iterable<InFlightRequest> takeInFlight() {
        Deque<InFlightRequest> taken = new ArrayDeque<>(inFlight);
        inFlight.clear();
        for (Unwritten each : unwritten) {
            if (!each.request().expectsResponse()) {
                taken.addLast(each.request());
            }
        }
        unwritten.clear();
        return taken;
    }

    /** When the oldest request is overdue, in ms; {@code Long.MAX_VALUE} when none waits. */
    long deadlineMs() {
        long deadline = loginDeadlineMs;
        for (InFlightRequest request : inFlight) {
            deadline = Math.min(deadline, request.deadlineMs());
        }
        return deadline;
    }

    int inFlightCount() {
        return inFlight.size();
    }

    int unwrittenCount() {
        return unwritten.size();
    }

    Node node() {
        return node;
    }

    InetSocketAddress address() {
        return address;
    }

    State state() {
        return state;
    }

    NodeVersions versions() {
        return versions;
    }

    long startedMs() {
        return startedMs;
    }

    /** Whether the node never accepted the connection. */
    boolean wasConnecting() {
        return !connected;
    }

    /** Whether requests could be sent at some time. */
    boolean isEstablished() {
        return established;
    }

    void markOverdue() {
        overdue = true;
    }

    /** Whether the connection has timed out. */
    boolean isOverdue() {
        return overdue;
    }

    /** Assigns this bootstrap connection to the broker with the same address. */
    void belongsTo(Node broker) {
        node = broker;
    }
}
