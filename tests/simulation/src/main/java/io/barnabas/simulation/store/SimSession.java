package io.barnabas.simulation.store;

import io.barnabas.coordination.memory.InMemoryMetadataStore;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.simulation.world.SimExecutor;
import io.barnabas.simulation.world.SimNetwork;
import io.barnabas.simulation.world.SimProcess;
import io.barnabas.simulation.world.Wire;

/** A process's ZooKeeper session. The process notices a lost connection or session later than it happens. */
public final class SimSession {
    private static final int NOTICE_NS = 1_500_000_000;

    /** More than two hand-overs between threads, and less than a round trip. */
    private static final int AT_ONCE_NS = 150_000;

    private final SimZooKeeper zooKeeper;
    private final SimProcess process;
    private final EventQueue queue;
    private final Wire toServer;
    private final InMemoryMetadataStore store;
    private long lastHeardNs;
    private long noticeNs;

    /** When the request that the server is executing was sent; -1 if there is none. */
    private long executingSentNs = -1;

    private long respondedSentNs;
    private long respondedNs;
    private boolean direct = true;
    private boolean suspended;
    private boolean over;

    SimSession(SimZooKeeper zooKeeper, SimNetwork network, SimProcess process) {
        this.zooKeeper = zooKeeper;
        this.process = process;
        this.queue = network.queue();
        this.lastHeardNs = queue.nowNs();
        this.toServer = network.wire(process.node(), SimZooKeeper.NODE, null);
        Wire toClient = network.wire(SimZooKeeper.NODE, process.node(), process);
        SimExecutor atClient = new SimExecutor(queue, process, "ZooKeeper client");
        this.store = zooKeeper
                .server()
                .connect(
                        work -> carry(toServer, "request to ZooKeeper", request(work)),
                        work -> carry(toClient, "word from ZooKeeper", responseTo(work)),
                        atClient);
    }

    private Runnable request(Runnable work) {
        long sentNs = queue.nowNs();
        return () -> {
            executingSentNs = sentNs;
            work.run();
            executingSentNs = -1;
        };
    }

    private Runnable responseTo(Runnable work) {
        long sentNs = executingSentNs;
        return sentNs < 0
                ? work
                : () -> {
                    respondedSentNs =
                            queue.nowNs() - respondedNs < AT_ONCE_NS ? Math.min(respondedSentNs, sentNs) : sentNs;
                    respondedNs = queue.nowNs();
                    work.run();
                };
    }

    /** When the round trip to ZooKeeper that has just ended began. The present time if none has. */
    public long roundTripStartNs() {
        return queue.nowNs() - respondedNs < AT_ONCE_NS ? respondedSentNs : queue.nowNs();
    }

    private void carry(Wire wire, String what, Runnable work) {
        if (direct) {
            work.run();
        } else {
            wire.send(what, work);
        }
    }

    public InMemoryMetadataStore store() {
        return store;
    }

    /** Enables network delays. Calls are direct until then, because a starting broker blocks on the store. */
    public void begin() {
        direct = false;
    }

    boolean isOver() {
        return over;
    }

    /** Whether the process is actually connected to ZooKeeper. */
    public boolean isConnected() {
        return process.isAlive() && !process.isPaused() && !suspended && zooKeeper.isReachable(process.node());
    }

    void tick() {
        boolean connected = process.isAlive() && !process.isPaused() && zooKeeper.isReachable(process.node());
        if (connected) {
            lastHeardNs = queue.nowNs();
            noticeNs = queue.random().nextInt(NOTICE_NS);
            if (suspended) {
                comeBack();
            }
            return;
        }
        long silenceNs = queue.nowNs() - lastHeardNs;
        if (process.isAlive() && !process.isPaused() && !suspended && silenceNs > noticeNs) {
            suspend();
        }
        if (silenceNs > zooKeeper.sessionTimeoutMs * 1_000_000L && isLiveAtServer()) {
            expire();
        }
        over = !process.isAlive() && !isLiveAtServer();
    }

    private boolean isLiveAtServer() {
        return zooKeeper.server().isLive(store.sessionId());
    }

    private void comeBack() {
        // The old connection is closed, and its messages are lost.
        toServer.loseAll();
        if (isLiveAtServer()) {
            suspended = !store.reconnect();
        } else {
            queue.note(process + " learns that its ZooKeeper session is gone");
            suspended = !store.learnOfExpiry();
        }
    }

    /** The server has ended, and no request on its way arrives. */
    void onServerStopped() {
        suspend();
        toServer.loseAll();
    }

    /** Breaks the connection. It is restored soon, unless the network is cut. */
    public void suspend() {
        if (!suspended && process.isAlive()) {
            suspended = true;
            store.suspend();
        }
    }

    /** Expires the session on the server. The process learns of it when it reconnects. */
    public void expire() {
        if (isLiveAtServer()) {
            queue.note("ZooKeeper ends the session of " + process);
            suspend();
            suspended = true;
            store.expireUnnoticed();
        }
    }
}
