package io.barnabas.server.network;

/**
 * Tracks when a connection was last active. Between two sweeps of the {@link ConnectionSweeper} it only sets a flag, so
 * that requests need not read the clock.
 */
final class ActivityWatch {
    /** The bytes that must arrive within {@link #STALL_NS} for a request that holds shared memory to count as making progress. */
    static final int MIN_PROGRESS_BYTES = 64 * 1024;
    /** The time without progress after which a connection counts as stalled. */
    static final long STALL_NS = 3_000_000_000L;

    private boolean active;
    private long lastActiveNs;
    private long lastPending;
    private int progressBytes = -1;
    private long progressNs;

    void begin(long nowNs) {
        lastActiveNs = nowNs;
    }

    void onActivity() {
        active = true;
    }

    /**
     * Whether nothing has happened for longer than {@code maxIdleNs} (negative: never).
     *
     * @param pending a number that changes while responses are being sent
     */
    boolean isIdle(long nowNs, long maxIdleNs, long pending) {
        if (active || pending != lastPending) {
            active = false;
            lastPending = pending;
            lastActiveNs = nowNs;
        }
        return maxIdleNs >= 0 && nowNs - lastActiveNs > maxIdleNs;
    }

    /**
     * Whether an incomplete request has stopped making progress.
     *
     * @param bytes how much of it is there, or -1 when none holds memory
     */
    boolean isStalled(int bytes, long nowNs) {
        if (bytes < 0 || progressBytes < 0 || bytes < progressBytes || bytes - progressBytes >= MIN_PROGRESS_BYTES) {
            progressBytes = bytes;
            progressNs = nowNs;
        }
        return bytes >= 0 && nowNs - progressNs > STALL_NS;
    }
}
