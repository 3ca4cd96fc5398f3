package io.barnabas.server.network.response;

/**
 * Tracks for how long a connection has been idle or stalled. Between two sweeps of the {@code ConnectionSweeper} it only sets a flag, so
 * that requests need not read the clock.
 */
public final class ActivityWatch {
    /** The time without progress after which a connection counts as stalled. */
    static final long STALL_NS = 3_000_000_000L;

    /** The bytes that always count as progress of a request that holds shared memory. */
    private static final int PROGRESS_BYTES = 64 * 1024;

    /**
     * For a small request, a sixteenth of its memory counts as progress too. At that pace it needs 16 times 3 s to arrive, and clients
     * give up after 30 s by default.
     */
    private static final int PROGRESS_PARTS = 16;

    private boolean activeSinceSweep = true;
    private long pendingAtSweep;
    private long idleNs;

    private long receivedAtProgress;
    private long stalledNs;

    public void onActivity() {
        activeSinceSweep = true;
    }

    /**
     * Whether nothing has happened for longer than {@code maxIdleNs} (negative: never). Call it at each sweep.
     *
     * @param elapsedNs the time since the last sweep
     * @param pending a number that changes while responses are being sent
     */
    public boolean isIdle(long elapsedNs, long maxIdleNs, long pending) {
        // A client that slowly reads a large response sends nothing, but is not idle.
        boolean isSending = pending != pendingAtSweep;
        idleNs = activeSinceSweep || isSending ? 0 : idleNs + elapsedNs;
        activeSinceSweep = false;
        pendingAtSweep = pending;
        return maxIdleNs >= 0 && idleNs > maxIdleNs;
    }

    /**
     * Whether a request has stopped making progress. Call it at each sweep.
     *
     * @param elapsedNs the time since the last sweep
     * @param heldBytes the shared memory of the request; 0 if it need not make progress
     * @param receivedBytes all bytes that the connection has received
     */
    public boolean isStalled(long elapsedNs, long heldBytes, long receivedBytes) {
        stalledNs += elapsedNs;
        // If any byte counted, a client could hold the memory for hours by sending one now and then.
        long requiredBytes = Math.min(PROGRESS_BYTES, heldBytes / PROGRESS_PARTS);
        if (receivedBytes - receivedAtProgress >= requiredBytes) {
            receivedAtProgress = receivedBytes;
            stalledNs = 0;
        }
        return stalledNs > STALL_NS;
    }
}
