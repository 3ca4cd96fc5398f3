package io.barnabas.server.quota;

/**
 * An amount per second over the last few windows of time, as Kafka counts it. A window begins with the first record in it
 * and is forgotten when its last record is older than all windows together. Not thread-safe.
 */
final class SlidingRate implements TrackedUsage.Usage {
    /** The time over which the records are spread. */
    enum Span {
        /** Since the oldest window began, at least one window: Kafka's SimpleRate, for replication. */
        SINCE_FIRST_RECORD,
        /** All windows, even if there are no records yet in the older ones: Kafka's Rate, for clients. */
        ALL_WINDOWS
    }

    private static final int MAX_WINDOWS = 3600;

    private final int windows;
    private final long windowMs;
    private final Span span;
    private final long[] starts;
    private final long[] lastRecords;
    private final double[] sums;
    private int current;
    private int used;

    /**
     * @param windows how many, 1 or more; no more than {@link #MAX_WINDOWS} are kept
     * @param windowMs length of each, milliseconds
     */
    SlidingRate(int windows, long windowMs, Span span) {
        this.windows = Math.min(windows, MAX_WINDOWS);
        this.windowMs = windowMs;
        this.span = span;
        int slots = this.windows + 1;
        this.starts = new long[slots];
        this.lastRecords = new long[slots];
        this.sums = new double[slots];
    }

    /**
     * Adds an amount to the current window.
     *
     * @param amount negative to take back an earlier one
     */
    void record(double amount, long nowMs) {
        if (used == 0) {
            begin(0, nowMs);
        } else if (nowMs - starts[current] >= windowMs) {
            begin((current + 1) % sums.length, nowMs);
        }
        sums[current] += amount;
        lastRecords[current] = nowMs;
    }

    /** The amount per second. */
    double rate(long nowMs) {
        return sum(nowMs) * 1000 / elapsedMs(nowMs);
    }

    /** The amount in all windows. */
    double sum(long nowMs) {
        forgetOldWindows(nowMs);
        double sum = 0;
        for (int i = 0; i < used; i++) {
            sum += sums[i];
        }
        return sum;
    }

    /** The time over which the amount is spread, in milliseconds; 1 or more. */
    long elapsedMs(long nowMs) {
        forgetOldWindows(nowMs);
        long oldestMs = nowMs;
        for (int i = 0; i < used; i++) {
            oldestMs = Math.min(oldestMs, starts[i]);
        }
        long elapsedMs = nowMs - oldestMs;
        if (span == Span.SINCE_FIRST_RECORD) {
            return Math.max(elapsedMs, windowMs);
        }
        long missingWindows = Math.max(0, windows - 1 - elapsedMs / windowMs);
        return Math.max(elapsedMs + missingWindows * windowMs, 1);
    }

    @Override
    public boolean isIdle(long nowMs) {
        for (int i = 0; i < used; i++) {
            if (!isOld(i, nowMs)) {
                return false;
            }
        }
        return true;
    }

    private void begin(int window, long nowMs) {
        current = window;
        used = Math.max(used, window + 1);
        reset(window, nowMs);
    }

    private void forgetOldWindows(long nowMs) {
        for (int i = 0; i < used; i++) {
            if (isOld(i, nowMs)) {
                reset(i, nowMs);
            }
        }
    }

    private boolean isOld(int window, long nowMs) {
        return nowMs - lastRecords[window] >= windows * windowMs;
    }

    private void reset(int window, long nowMs) {
        starts[window] = nowMs;
        lastRecords[window] = nowMs;
        sums[window] = 0;
    }
}
