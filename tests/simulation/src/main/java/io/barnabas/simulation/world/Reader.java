package io.barnabas.simulation.world;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads a server's connections in rounds, as an event loop does. What arrives while it is busy is read in one round,
 * connection by connection in any order. The tasks that these requests schedule run after the round.
 */
final class Reader {
    private static final int BUSY_ONE_IN = 20;
    private static final int MAX_BUSY_NS = 3_000_000;

    private final EventQueue queue;
    private final SimProcess process;
    private final Map<SimConnection, List<Runnable>> ready = new LinkedHashMap<>();
    private boolean busy;

    Reader(EventQueue queue, SimProcess process) {
        this.queue = queue;
        this.process = process;
    }

    /** A request or the end of the connection has arrived. */
    void onReadable(SimConnection connection, Runnable read) {
        if (queue.random().nextInt(BUSY_ONE_IN) == 0) {
            keepBusy(queue.random().nextInt(MAX_BUSY_NS));
        }
        if (busy) {
            ready.computeIfAbsent(connection, key -> new ArrayList<>()).add(read);
        } else {
            read.run();
        }
    }

    /** Delays the next round, unless it is delayed already. */
    void keepBusy(long ns) {
        if (!busy) {
            busy = true;
            queue.after(process, ns, "round of the network thread", this::readAll);
        }
    }

    private void readAll() {
        List<List<Runnable>> round = new ArrayList<>(ready.values());
        ready.clear();
        busy = false;
        Collections.shuffle(round, queue.random());
        round.forEach(reads -> reads.forEach(Runnable::run));
    }
}
