package io.barnabas.common.concurrent;

/**
 * An exponential backoff: the delay before the next attempt doubles from {@code initialMs} to {@code maxMs}.
 *
 * @param initialMs the delay before the second attempt, 0 or more
 * @param maxMs the longest delay; a value below {@code initialMs} counts as {@code initialMs}
 */
public record Backoff(long initialMs, long maxMs) {
    private static final int JITTER_PERCENT = 20;

    /** Returns the delay after a number of failures in a row, 1 or more. */
    public long afterFailures(int failures) {
        return Math.min(initialMs << Math.min(failures - 1, 20), Math.max(initialMs, maxMs));
    }

    /**
     * Returns the delay with a jitter of up to a fifth, so that many clients do not reconnect at the same moment.
     *
     * @param failures 1 or more
     * @param chance any number; the same number gives the same delay
     */
    public long afterFailures(int failures, long chance) {
        long bounded = afterFailures(failures);
        long percent = (long) Math.floorMod(chance, 2 * JITTER_PERCENT + 1) - JITTER_PERCENT;
        return Math.max(0, bounded + bounded * percent / 100);
    }
}
