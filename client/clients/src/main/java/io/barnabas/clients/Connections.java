package io.barnabas.clients;

import io.barnabas.common.Node;
import io.barnabas.common.protocol.ApiException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLEngine;

/** All connections of a client. For each node it also tracks failed attempts and the time of the next one. */
final class Connections {
    private static final String LOGGER = "org.apache.kafka.clients.NetworkClient";

    /** The wait for a connection before another node is tried in parallel, as in Happy Eyeballs (RFC 8305). */
    private static final long SLOW_CONNECT_TIMEOUT_MS = 250;

    /** The shortest wait for bootstrap servers that do not respond, because they may only be busy. */
    private static final long SILENCE_MS = 30_000;

    /** The shortest pause after a refused login. Another attempt at once would fail as well. */
    private static final long REFUSED_BACKOFF_MS = 100;

    /** Ids from here on are second connections to brokers that also have a connection under their own id. */
    private static final int COORDINATOR_IDS = Integer.MAX_VALUE / 2;

    /** State of a node that outlives its connections. */
    private static final class History {
        private int failures;
        private long nextAttemptMs = Long.MIN_VALUE;
        private int addressIndex;
        private boolean everConnected;
        private BootstrapException.Cause cause = BootstrapException.Cause.NO_RESPONSE;
        private ApiException refusal;
    }

    private final ClientSettings settings;
    private final List<Node> bootstrap;
    private final Selector selector;
    private final ClientLogger log;
    private final Map<Integer, Connection> byNode = new HashMap<>();
    private final Map<Integer, History> histories = new HashMap<>();
    /** The addresses that were reported as unreachable, until a connection to them succeeds. */
    private final Set<String> unreachable = new HashSet<>();

    private long firstAttemptMs = Long.MIN_VALUE;
    private boolean everConnected;

    Connections(ClientSettings settings, List<Node> bootstrap, Selector selector, ClientLogger log) {
        this.settings = settings;
        this.bootstrap = bootstrap;
        this.selector = selector;
        this.log = log;
    }

    /** The connection to a node, or null. */
    Connection get(int nodeId) {
        return byNode.get(nodeId);
    }

    Collection<Connection> all() {
        return List.copyOf(byNode.values());
    }

    boolean isReady(int nodeId) {
        Connection connection = byNode.get(nodeId);
        return connection != null && connection.state() == Connection.State.READY;
    }

    /** Starts connecting to a node that is not connected, unless the last failure is too recent. */
    void maybeConnect(Node node, long nowMs) {
        if (byNode.containsKey(node.id()) || delayMs(node.id(), nowMs) > 0) {
            return;
        }
        if (firstAttemptMs == Long.MIN_VALUE) {
            firstAttemptMs = nowMs;
        }
        InetSocketAddress address = null;
        try {
            address = nextAddress(node);
            SocketBuffers buffers = new SocketBuffers(settings.sendBufferBytes(), settings.receiveBufferBytes());
            SSLEngine engine = settings.security().newEngine(node.host(), node.port());
            byNode.put(node.id(), Connection.start(node, address, buffers, engine, selector, nowMs));
        } catch (UnknownHostException e) {
            failedToStart(node, node.host() + ":" + node.port(), BootstrapException.Cause.UNKNOWN_HOST, nowMs);
        } catch (IOException e) {
            failedToStart(node, String.valueOf(address), BootstrapException.Cause.REFUSED, nowMs);
        }
    }

    private InetSocketAddress nextAddress(Node node) throws UnknownHostException {
        InetAddress[] addresses = InetAddress.getAllByName(node.host());
        History history = history(node.id());
        return new InetSocketAddress(addresses[Math.floorMod(history.addressIndex, addresses.length)], node.port());
    }

    private void failedToStart(Node node, String address, BootstrapException.Cause cause, long nowMs) {
        if (failed(node.id(), cause, nowMs)) {
            warnUnreachable(node, address);
        }
    }

    /**
     * Logs that connecting failed. If the address was advertised by a broker and never worked, it also explains what
     * that means.
     */
    void warnUnreachable(Node node, String address) {
        // One broker is also a bootstrap server and a coordinator, with other ids.
        boolean isNew = unreachable.add(node.host() + ":" + node.port());
        if (!isNew && ClientLogger.isTerse()) {
            return;
        }
        log.warn(
                LOGGER,
                "Connection to node " + node.id() + " (" + address
                        + ") could not be established. Node may not be available.");
        History history = history(node.id());
        boolean advertised = node.id() >= 0 && node.id() < COORDINATOR_IDS;
        if (advertised && !history.everConnected) {
            log.warn(
                    LOGGER,
                    "Broker " + node.id() + " advertises itself as " + node.host() + ":" + node.port() + ", and "
                            + inWords(history.cause) + ". Clients use the advertised addresses, not the bootstrap"
                            + " servers: check advertised.listeners of that broker, and whether it is up."
                            + " kafka-doctor.sh looks at each address.");
        }
    }

    private static String inWords(BootstrapException.Cause cause) {
        return switch (cause) {
            case UNKNOWN_HOST -> "that host name cannot be resolved from here";
            case REFUSED -> "nothing listens there";
            case NO_RESPONSE -> "nothing answers there";
            case CLOSED -> "the server closed the connection";
            case NOT_KAFKA -> "the server does not use Kafka's protocol";
        };
    }

    private History history(int nodeId) {
        return histories.computeIfAbsent(nodeId, id -> new History());
    }

    /** How long until the node may be tried again, in ms. */
    long delayMs(int nodeId, long nowMs) {
        History history = histories.get(nodeId);
        // The comparison comes first, because the difference overflows for a node that has never failed.
        boolean due = history == null || byNode.containsKey(nodeId) || history.nextAttemptMs <= nowMs;
        return due ? 0 : history.nextAttemptMs - nowMs;
    }

    void onConnected(Connection connection) {
        unreachable.remove(connection.node().host() + ":" + connection.node().port());
        everConnected = true;
        History history = history(connection.node().id());
        history.everConnected = true;
        history.failures = 0;
        history.refusal = null;
        history.nextAttemptMs = Long.MIN_VALUE;
    }

    void onGarbage(Connection connection) {
        history(connection.node().id()).cause = BootstrapException.Cause.NOT_KAFKA;
    }

    /** Removes a connection. Returns whether to log a warning, which is the case for the first failure to connect. */
    boolean onLost(Connection connection, long nowMs) {
        connection.close();
        byNode.remove(connection.node().id());
        boolean connecting = connection.wasConnecting();
        if (connection.isEstablished()) {
            history(connection.node().id()).nextAttemptMs =
                    nowMs + settings.reconnectBackoff().initialMs();
            return false;
        }
        boolean first = failed(connection.node().id(), causeOf(connection, connecting), nowMs);
        return first && connecting;
    }

    /** Notes that a broker has answered, so that a failed login is not reported as a bootstrap failure. */
    void onReached() {
        everConnected = true;
    }

    /** Removes a connection after a refused login or a rejected certificate. */
    void onRefused(Connection connection, ApiException refusal, long nowMs) {
        onLost(connection, nowMs);
        onReached();
        History history = history(connection.node().id());
        history.refusal = refusal;
        history.nextAttemptMs = Math.max(history.nextAttemptMs, nowMs + REFUSED_BACKOFF_MS);
    }

    /** Why the node refused the last login. Null if it did not, or if it can be tried again. */
    ApiException refusal(int nodeId, long nowMs) {
        return delayMs(nodeId, nowMs) == 0 ? null : histories.get(nodeId).refusal;
    }

    /** Returns a node's authentication failure if no other node is available; otherwise null. */
    ApiException refusal(ClusterMetadata cluster, long nowMs) {
        ApiException refusal = null;
        for (Node node : candidates(cluster)) {
            refusal = refusal == null ? refusal(node.id(), nowMs) : refusal;
        }
        return refusal == null || leastLoaded(cluster, nowMs) != null ? null : refusal;
    }

    private BootstrapException.Cause causeOf(Connection connection, boolean connecting) {
        History history = history(connection.node().id());
        if (history.cause == BootstrapException.Cause.NOT_KAFKA) {
            return history.cause;
        }
        if (connection.isOverdue()) {
            return BootstrapException.Cause.NO_RESPONSE;
        }
        return connecting ? BootstrapException.Cause.REFUSED : BootstrapException.Cause.CLOSED;
    }

    private boolean failed(int nodeId, BootstrapException.Cause cause, long nowMs) {
        History history = history(nodeId);
        history.failures++;
        history.addressIndex++;
        history.cause = cause;
        history.refusal = null;
        history.nextAttemptMs = nowMs + settings.reconnectBackoff().afterFailures(history.failures, nowMs);
        return history.failures == 1;
    }

    /** Connections that have waited too long for an answer, or for being established. */
    List<Connection> overdue(long nowMs) {
        List<Connection> overdue = List.of();
        for (Connection connection : byNode.values()) {
            if (deadlineMs(connection) <= nowMs) {
                connection.markOverdue();
                if (overdue.isEmpty()) {
                    overdue = new ArrayList<>();
                }
                overdue.add(connection);
            }
        }
        return overdue;
    }

    private long deadlineMs(Connection connection) {
        return connection.isEstablished()
                ? connection.deadlineMs()
                : connection.startedMs() + settings.connectTimeoutMs();
    }

    /** The ms until the result of {@link #overdue}, {@link #bootstrapFailure} or {@link #leastLoaded} can change. */
    long timeToNextDeadlineMs(long nowMs) {
        long deadline = bootstrapDeadlineMs();
        for (Connection connection : byNode.values()) {
            deadline = Math.min(deadline, deadlineMs(connection));
            if (isFresh(connection, nowMs)) {
                deadline = Math.min(deadline, connection.startedMs() + SLOW_CONNECT_TIMEOUT_MS);
            }
        }
        return deadline == Long.MAX_VALUE ? deadline : Math.max(0, deadline - nowMs);
    }

    private static boolean isFresh(Connection connection, long nowMs) {
        return !connection.isEstablished() && nowMs - connection.startedMs() < SLOW_CONNECT_TIMEOUT_MS;
    }

    /** The time at which the client gives up on the bootstrap servers; {@code Long.MAX_VALUE} for never. */
    private long bootstrapDeadlineMs() {
        if (everConnected || settings.bootstrapTimeoutMs() <= 0 || firstAttemptMs == Long.MIN_VALUE) {
            return Long.MAX_VALUE;
        }
        for (Node server : bootstrap) {
            if (history(server.id()).cause == BootstrapException.Cause.NO_RESPONSE) {
                return firstAttemptMs + Math.max(SILENCE_MS, settings.bootstrapTimeoutMs());
            }
        }
        return firstAttemptMs + settings.bootstrapTimeoutMs();
    }

    /** Returns the failure if no bootstrap server was reached before the deadline, otherwise null. */
    BootstrapException bootstrapFailure(long nowMs) {
        return nowMs < bootstrapDeadlineMs() ? null : unreachable();
    }

    /** Returns why no bootstrap server has been reached. Null if one has been reached, or if there is no bootstrap time-out. */
    BootstrapException unreachable() {
        if (everConnected || settings.bootstrapTimeoutMs() <= 0) {
            return null;
        }
        List<BootstrapException.Failure> failures = new ArrayList<>();
        for (Node server : bootstrap) {
            failures.add(
                    new BootstrapException.Failure(server.host() + ":" + server.port(), history(server.id()).cause));
        }
        return new BootstrapException(failures);
    }

    /** See {@link NetworkClient#leastLoadedNode}. */
    Node leastLoaded(ClusterMetadata cluster, long nowMs) {
        Node connecting = null;
        Node connectable = null;
        Node best = null;
        int fewest = Integer.MAX_VALUE;
        for (Node node : candidates(cluster)) {
            Connection connection = byNode.get(node.id());
            if (connection == null) {
                connectable = connectable == null && delayMs(node.id(), nowMs) == 0 ? node : connectable;
            } else if (isFresh(connection, nowMs)) {
                connecting = connecting == null ? node : connecting;
            } else if (connection.state() == Connection.State.READY
                    && connection.inFlightCount() < Math.min(fewest, settings.maxInFlight())) {
                best = node;
                fewest = connection.inFlightCount();
            }
        }
        if (best != null) {
            return best;
        }
        return connecting != null ? connecting : connectable;
    }

    /** The known brokers. Before any is known, and when none can be reached, the bootstrap servers. */
    private Collection<Node> candidates(ClusterMetadata cluster) {
        for (Node node : cluster.nodes().values()) {
            History history = histories.get(node.id());
            if (history == null || history.failures == 0) {
                return cluster.nodes().values();
            }
        }
        List<Node> all = new ArrayList<>(cluster.nodes().values());
        all.addAll(bootstrap);
        return all;
    }

    /** How long until some candidate without a connection may be tried, in ms. */
    long timeToNextAttemptMs(ClusterMetadata cluster, long nowMs) {
        long wait = Long.MAX_VALUE;
        for (Node node : candidates(cluster)) {
            if (!byNode.containsKey(node.id())) {
                wait = Math.min(wait, Math.max(1, delayMs(node.id(), nowMs)));
            }
        }
        return wait;
    }

    /**
     * Uses the bootstrap connection for the broker that turns out to have the same address. A second connection would
     * take half of a command's time on the network.
     */
    void onMetadata(ClusterMetadata cluster) {
        for (Node server : bootstrap) {
            Connection connection = byNode.get(server.id());
            if (connection == null || connection.state() != Connection.State.READY) {
                continue;
            }
            for (Node broker : cluster.nodes().values()) {
                boolean same = broker.port() == server.port() && broker.host().equals(server.host());
                if (same && !byNode.containsKey(broker.id())) {
                    byNode.remove(server.id());
                    connection.belongsTo(broker);
                    history(broker.id()).everConnected = true;
                    byNode.put(broker.id(), connection);
                    break;
                }
            }
        }
    }
}
