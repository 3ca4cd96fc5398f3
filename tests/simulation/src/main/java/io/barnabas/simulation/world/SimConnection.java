package io.barnabas.simulation.world;

/** A connection between two processes. Frames keep their order in each direction. A failure affects both directions. */
public final class SimConnection {
    /** One end of the connection. Its methods are called in events of the process at that end. */
    public interface End {
        void onFrame(Frame frame);

        /** The other side has closed it, or it broke. Not called on the side that closes. */
        void onClosed();
    }

    /** The last keepalive was answered up to two seconds before a cut. */
    private static final int MIN_KEEPALIVE_MS = 6_000;

    private static final int MAX_KEEPALIVE_MS = 8_000;

    private final SimNetwork network;
    private final SimProcess client;
    private final SimProcess server;
    private final Reader reader;
    private final Wire there;
    private final Wire back;
    private End clientEnd;
    private End serverEnd;
    private boolean closed;
    private boolean closedAtServer;
    private boolean idle = true;
    private boolean dropped;
    private Runnable onKeepaliveTimeout;
    private EventQueue.Event keepaliveTimeout;

    SimConnection(SimNetwork network, SimProcess client, SimProcess server, Reader reader) {
        this.network = network;
        this.client = client;
        this.server = server;
        this.reader = reader;
        this.there = new Wire(network, client.node(), server.node(), server, this::isFiltered);
        this.back = new Wire(network, server.node(), client.node(), client, this::isFiltered);
    }

    private boolean isFiltered() {
        return dropped || network.firewall().isPortClosed(client.node(), server.node());
    }

    /** No packet of it arrives any more, and neither end is told. */
    void drop() {
        dropped = true;
    }

    /** Whether it has never carried a request. */
    boolean isIdle() {
        return idle;
    }

    /** Turns the client's TCP keepalives on. The kernels send and answer them, so a pause of either process changes nothing. */
    public void keepAlive(Runnable onTimeout) {
        onKeepaliveTimeout = onTimeout;
        network.keptAlive.add(this);
        checkKeepalives();
    }

    /** Called when a route changes, so that a working connection needs no events. */
    void checkKeepalives() {
        EventQueue queue = network.queue();
        boolean isCut = there.isCut() || back.isCut();
        if (isCut && keepaliveTimeout == null) {
            keepaliveTimeout =
                    queue.afterMs(queue.random().nextInt(MIN_KEEPALIVE_MS, MAX_KEEPALIVE_MS), "last keepalive", () -> {
                        closeByClient();
                        queue.after(client, 0, "connection timed out", onKeepaliveTimeout);
                    });
        } else if (!isCut && keepaliveTimeout != null) {
            keepaliveTimeout.cancel();
            keepaliveTimeout = null;
            if (closed) {
                // The next keepalive is answered with a reset.
                notifyOf(server, client, clientEnd);
            }
        }
    }

    void ends(End ofClient, End ofServer) {
        clientEnd = ofClient;
        serverEnd = ofServer;
    }

    public boolean isOpen() {
        return !closed;
    }

    /** Whether the server still sees the connection as open. Data that a client sent before it closed still arrives. */
    public boolean isOpenAtServer() {
        return !closedAtServer;
    }

    public SimProcess client() {
        return client;
    }

    public int clientNode() {
        return client.node();
    }

    public int serverNode() {
        return server.node();
    }

    public void toServer(String what, Frame frame) {
        idle = false;
        network.onSending(this, frame);
        there.send(what, () -> reader.onReadable(this, () -> serverEnd.onFrame(frame)));
    }

    /** The next requests do not arrive before {@link #resume}, even if the client closes the connection. */
    public void stall() {
        there.stall();
    }

    public void resume() {
        there.resume();
    }

    /** The server reads none of its connections for this many nanoseconds, and then all in one round. */
    public void keepServerBusy(long ns) {
        reader.keepBusy(ns);
    }

    public void toClient(String what, Frame frame) {
        network.onResponding(this, frame);
        back.send(what, () -> clientEnd.onFrame(frame));
    }

    /** The client closes the connection. Its messages are still in flight and may arrive long after. */
    public void closeByClient() {
        network.keptAlive.remove(this);
        if (!closed) {
            closed = true;
            back.breakDown();
            network.forget(this);
            there.send("connection closed", () -> reader.onReadable(this, this::onClosedAtServer));
        }
    }

    private void onClosedAtServer() {
        if (!closedAtServer) {
            closedAtServer = true;
            there.breakDown();
            serverEnd.onClosed();
        }
    }

    /** The server's side closes it, or its process ended. */
    public void closeByServer() {
        network.onClosingByServer(this);
        if (end()) {
            notifyOf(server, client, clientEnd);
        } else {
            closedAtServer = true;
            there.breakDown();
        }
    }

    /** Resets the connection, as a network device can. */
    public void reset() {
        if (end()) {
            notifyOf(server, client, clientEnd);
            notifyOf(client, server, serverEnd);
        }
    }

    private boolean end() {
        if (closed) {
            return false;
        }
        closed = true;
        closedAtServer = true;
        there.breakDown();
        back.breakDown();
        network.forget(this);
        return true;
    }

    /** A process that is cut off gets no notification. Its time-outs detect it. */
    private void notifyOf(SimProcess from, SimProcess whom, End end) {
        if (!network.isCut(from.node(), whom.node()) && !isFiltered()) {
            network.queue()
                    .after(whom, network.latencyNs(from.node(), whom.node()), "connection closed", end::onClosed);
        }
    }

    @Override
    public String toString() {
        return "connection from " + client + " to " + server;
    }

    /** The server begins to handle a request. That can be long after its arrival, because it waits for earlier ones. */
    public void onHandling(Frame frame) {
        network.onHandling(frame);
    }
}
