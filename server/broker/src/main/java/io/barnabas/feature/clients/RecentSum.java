package io.barnabas.feature.clients;

/** A sum over the current and the previous time window. */
final class RecentSum {
    static final long WINDOW_MS = 5_000;

    private long current;
    private long previous;

    /** The period that the sums cover at this time since the first window began. At least a second, to keep early rates sensible. */
    static long periodMs(long nowMs) {
        return Math.max(1_000, Math.min(nowMs, WINDOW_MS + nowMs % WINDOW_MS));
    }

    void add(long amount) {
        current += amount;
    }

    /** Adds a sum that is in the same window. */
    void add(RecentSum other) {
        current += other.current;
        previous += other.previous;
    }

    /** Moves on by one or more windows. */
    void advance(int windows) {
        previous = windows == 1 ? current : 0;
        current = 0;
    }

    void clear() {
        current = 0;
        previous = 0;
    }

    double perSecond(long nowMs) {
        return (current + previous) * 1_000.0 / periodMs(nowMs);
    }
}
