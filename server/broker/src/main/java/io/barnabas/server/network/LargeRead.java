package io.barnabas.server.network;

import java.util.concurrent.Semaphore;

/**
 * The turn of a network thread to parse a request that takes much heap. The heap of a request is known, and counted, only after it is
 * parsed. Without turns, a broker with many network threads could run out of heap if all of them parsed such a request at once.
 *
 * <p>A thread waits here only while others compute. So it waits no longer than its connections would if the broker had only three network
 * threads. Ordinary requests never get here: they would have to name about 10,000 topics or partitions for each GB of heap.
 */
final class LargeRead implements AutoCloseable {
    /** Shared by all brokers of the process, like the heap. */
    private static final Semaphore TURNS = new Semaphore(3, true);

    private boolean hasTurn;

    /** Waits for the turn. Call it at most once. */
    void awaitTurn() {
        TURNS.acquireUninterruptibly();
        hasTurn = true;
    }

    @Override
    public void close() {
        if (hasTurn) {
            TURNS.release();
        }
    }
}
