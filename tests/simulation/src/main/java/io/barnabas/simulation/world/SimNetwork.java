package io.barnabas.simulation.world;

import io.barnabas.common.protocol.ApiMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The network between nodes. It simulates delays, one-way and two-way cuts, slow routes and broken connections. */
public final class SimNetwork {
    private static final int BASE_LATENCY_NS = 100_000;
    private static final int JITTER_NS = 400_000;
    private static final int SPIKE_ONE_IN = 400;
    private static final int SPIKE_NS = 40_000_000;
    private static final int LOSS_ONE_IN = 20;
    private static final long RETRANSMISSION_NS = 200_000_000;
    private static final long SYN_RETRANSMISSION_NS = 1_000_000_000;

    /** The connections with TCP keepalives, until their clients close them. */
    final Set<SimConnection> keptAlive = new LinkedHashSet<>();

    private final EventQueue queue;
    private final Map<Integer, Listening> listening = new HashMap<>();
    private final Set<Long> cuts = new HashSet<>();
    private final Firewall firewall = new Firewall(this::onRoutesChanged);
    private final Set<Integer> lossyNodes = new HashSet<>();
    private final Set<Integer> fullAcceptQueues = new HashSet<>();
    private final Map<Long, Integer> slowness = new HashMap<>();
    private final Map<Long, Integer> addedLatencyMs = new HashMap<>();
    private final Set<SimConnection> connections = new LinkedHashSet<>();
    private final Set<Wire> holding = new LinkedHashSet<>();
    private BiConsumer<SimConnection, Frame> requestObserver = (connection, frame) -> {};
    private BiConsumer<SimConnection, Frame> responseObserver = (connection, frame) -> {};

    private Consumer<Frame> handlingObserver = frame -> {};
    private Consumer<SimConnection> closeObserver = connection -> {};
    private CallObserver callObserver = (client, request) -> () -> {};
    private int restores;

    /** Sees requests as their clients do. */
    @FunctionalInterface
    public interface CallObserver {
        /** A client hands a request to its link. The result runs if the response arrives. */
        Runnable onCall(SimProcess client, ApiMessage request);
    }

    private record Listening(SimProcess process, Acceptor acceptor, Reader reader) {}

    /** Accepts connections at a node. */
    @FunctionalInterface
    public interface Acceptor {
        SimConnection.End accept(SimConnection connection);
    }

    /** Receives the result of a connection attempt, in an event of the client's process. */
    public interface Connecting {
        /** The client's end of the connection. */
        SimConnection.End onConnected(SimConnection connection);

        /** No process listens at the address. */
        void onRefused();

        /** No answer. */
        void onUnreachable();
    }

    public SimNetwork(EventQueue queue) {
        this.queue = queue;
    }

    /** Tells all clients that ZooKeeper was restored, so that leader epochs may have gone back. */
    public void onRestore() {
        restores++;
    }

    public int restores() {
        return restores;
    }

    public EventQueue queue() {
        return queue;
    }

    public Firewall firewall() {
        return firewall;
    }

    /** Creates a one-way channel from a node to a process on another node. */
    public Wire wire(int from, int to, SimProcess receiver) {
        return new Wire(this, from, to, receiver, () -> false);
    }

    /** Accepts connections until the process ends. */
    public void listen(SimProcess process, Acceptor acceptor) {
        Listening now = new Listening(process, acceptor, new Reader(queue, process));
        listening.put(process.node(), now);
        process.addEndListener(() -> {
            listening.remove(process.node(), now);
            for (SimConnection connection : List.copyOf(connections)) {
                if (connection.serverNode() == process.node()) {
                    connection.closeByServer();
                } else if (connection.clientNode() == process.node()) {
                    connection.closeByClient();
                }
            }
        });
    }

    /** Returns whether a process listens at the node. */
    public boolean isListening(int node) {
        return listening.containsKey(node);
    }

    /** Tries to connect. */
    public void connect(SimProcess client, int node, long timeoutMs, Connecting connecting) {
        int from = client.node();
        if (isCut(from, node)
                || isCut(node, from)
                || firewall.isPortClosed(from, node)
                || fullAcceptQueues.contains(node)) {
            queue.after(client, timeoutMs * 1_000_000, "unreachable", connecting::onUnreachable);
            return;
        }
        long delayNs = latencyNs(from, node) + lossNs(from, node, SYN_RETRANSMISSION_NS);
        queue.after(null, delayNs, "connecting", () -> arrive(client, node, timeoutMs, connecting));
    }

    private void arrive(SimProcess client, int node, long timeoutMs, Connecting connecting) {
        long wayBack = latencyNs(node, client.node());
        if (!client.isAlive()) {
            return;
        }
        if (isCut(node, client.node())) {
            queue.after(client, timeoutMs * 1_000_000, "unreachable", connecting::onUnreachable);
            return;
        }
        Listening there = listening.get(node);
        if (there == null) {
            queue.after(client, wayBack, "refused", connecting::onRefused);
            return;
        }
        // The kernel accepts connections even while the server is paused. The server's end runs in its own events.
        SimConnection connection = new SimConnection(this, client, there.process(), there.reader());
        SimConnection.End serverEnd = there.acceptor().accept(connection);
        connection.ends(NOBODY, serverEnd);
        connections.add(connection);
        queue.after(client, wayBack, "connected", () -> {
            if (connection.isOpen()) {
                connection.ends(connecting.onConnected(connection), serverEnd);
            } else {
                connecting.onRefused();
            }
        });
    }

    private static final SimConnection.End NOBODY = new SimConnection.End() {
        @Override
        public void onFrame(Frame frame) {}

        @Override
        public void onClosed() {}
    };

    /** Shows every request to the observer before it is sent. Replaces the previous observer. */
    public void observeRequests(BiConsumer<SimConnection, Frame> observer) {
        requestObserver = observer;
    }

    /** The observer sees each request when a broker begins to handle it. */
    public void observeHandling(Consumer<Frame> observer) {
        handlingObserver = observer;
    }

    /** The observer sees each response as it leaves its server, also one that never arrives. */
    public void observeResponses(BiConsumer<SimConnection, Frame> newObserver) {
        responseObserver = newObserver;
    }

    /** The observer sees each connection that its server closes, also by ending. */
    public void observeClosesByServers(Consumer<SimConnection> observer) {
        closeObserver = observer;
    }

    public void observeCalls(CallObserver observer) {
        callObserver = observer;
    }

    public CallObserver callObserver() {
        return callObserver;
    }

    void onResponding(SimConnection connection, Frame frame) {
        responseObserver.accept(connection, frame);
    }

    void onSending(SimConnection connection, Frame frame) {
        requestObserver.accept(connection, frame);
    }

    void onHandling(Frame frame) {
        handlingObserver.accept(frame);
    }

    void onClosingByServer(SimConnection connection) {
        closeObserver.accept(connection);
    }

    void forget(SimConnection connection) {
        connections.remove(connection);
    }

    void hold(Wire wire) {
        holding.add(wire);
    }

    long latencyNs(int from, int to) {
        int factor = slowness.getOrDefault(key(from, to), 1);
        long latency = (long) BASE_LATENCY_NS + queue.random().nextInt(JITTER_NS);
        if (queue.random().nextInt(SPIKE_ONE_IN) == 0) {
            latency += queue.random().nextInt(SPIKE_NS);
        }
        return latency * factor
                + addedLatencyMs.getOrDefault(key(from, to), 0) * 1_000_000L
                + lossNs(from, to, RETRANSMISSION_NS);
    }

    /** The time until TCP has repeated a packet often enough. */
    private long lossNs(int from, int to, long retransmissionNs) {
        long delayNs = 0;
        while ((lossyNodes.contains(from) || lossyNodes.contains(to))
                && queue.random().nextInt(LOSS_ONE_IN) == 0) {
            delayNs = 2 * delayNs + retransmissionNs;
        }
        return delayNs;
    }

    /** Loses 5 % of the node's packets, until the result is run. */
    public Runnable losePackets(int node) {
        lossyNodes.add(node);
        return () -> lossyNodes.remove(node);
    }

    /** Lets the node's kernel ignore new connections, until the result is run. */
    public Runnable fillAcceptQueue(int node) {
        fullAcceptQueues.add(node);
        return () -> fullAcceptQueues.remove(node);
    }

    /** Ends the connections to the node that have sent nothing, as a TLS listener does. */
    public void resetIdleConnections(int node) {
        List.copyOf(connections).stream()
                .filter(connection -> connection.serverNode() == node && connection.isIdle())
                .forEach(SimConnection::reset);
    }

    /** A firewall forgets the connections between two nodes. New ones work. */
    public void dropConnections(int one, int other) {
        for (SimConnection connection : connections) {
            long route = key(connection.clientNode(), connection.serverNode());
            if (route == key(one, other) || route == key(other, one)) {
                connection.drop();
            }
        }
        onRoutesChanged();
    }

    public boolean isCut(int from, int to) {
        return cuts.contains(key(from, to)) || firewall.dropsPackets(from, to);
    }

    /** Blocks the traffic from one node to the other. The other direction still works. */
    public void cut(int from, int to) {
        cuts.add(key(from, to));
        onRoutesChanged();
    }

    /** The connection works again, so waiting messages continue. */
    public void heal(int from, int to) {
        if (cuts.remove(key(from, to))) {
            onRoutesChanged();
        }
    }

    private void onRoutesChanged() {
        holding.removeIf(Wire::release);
        keptAlive.forEach(SimConnection::checkKeepalives);
    }

    /** Multiplies the latency of this route by the factor. 1 is normal. */
    public void slow(int from, int to, int factor) {
        slowness.put(key(from, to), factor);
    }

    /** Adds a fixed time to the latency between two nodes, in both directions. 0 is normal. */
    public void addLatency(int one, int other, int latencyMs) {
        addedLatencyMs.put(key(one, other), latencyMs);
        addedLatencyMs.put(key(other, one), latencyMs);
    }

    /** Resets one connection, if there is any. */
    public void resetOne(int nth) {
        if (!connections.isEmpty()) {
            new ArrayList<>(connections).get(nth % connections.size()).reset();
        }
    }

    private static long key(int from, int to) {
        return (long) from << 32 | to & 0xffffffffL;
    }
}
