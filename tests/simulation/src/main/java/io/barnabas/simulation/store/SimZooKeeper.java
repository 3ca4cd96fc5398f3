package io.barnabas.simulation.store;

import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.memory.InMemoryMetadataServer.Backup;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.simulation.world.SimNetwork;
import io.barnabas.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.List;

/**
 * ZooKeeper as one server. Connections to it can break. A session without heartbeats ends after its
 * timeout, on the server's clock.
 */
public final class SimZooKeeper {
    /** The node it runs on. */
    public static final int NODE = 100;

    /** The session timeout of most runs, milliseconds. */
    public static final int SESSION_TIMEOUT_MS = 6_000;

    private static final long TICK_MS = 100;
    private static final long BEGINNING_MS = 1_700_000_000_000L;

    final int sessionTimeoutMs;

    private final EventQueue queue;
    private final SimNetwork network;
    private final InMemoryMetadataServer server;
    private final List<SimSession> sessions = new ArrayList<>();

    public SimZooKeeper(SimNetwork network, int sessionTimeoutMs) {
        this.sessionTimeoutMs = sessionTimeoutMs;
        this.network = network;
        this.queue = network.queue();
        this.server = new InMemoryMetadataServer(Runnable::run, () -> BEGINNING_MS + queue.nowMs(), sessionTimeoutMs);
        tick();
    }

    public InMemoryMetadataServer server() {
        return server;
    }

    /** Whether a node can reach the server. */
    public boolean isReachable(int node) {
        return !network.isCut(node, NODE) && !network.isCut(NODE, node);
    }

    /** Opens a session for a process. The node must be reachable. */
    public SimSession connect(SimProcess process) {
        SimSession session = new SimSession(this, network, process);
        sessions.add(session);
        return session;
    }

    /** The server restarts with this data. */
    public void restartWith(Backup data) {
        sessions.forEach(SimSession::onServerStopped);
        server.restore(data);
    }

    private void tick() {
        sessions.removeIf(SimSession::isOver);
        List.copyOf(sessions).forEach(SimSession::tick);
        queue.afterMs(TICK_MS, "ZooKeeper's tick", this::tick);
    }
}
