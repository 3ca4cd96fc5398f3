package io.barnabas.common.concurrent;

/**
 * The pause before the next attempt. It doubles from {@code initialMs} to {@code maxMs}. Up to a fifth is added or
 * subtracted at random, so that many clients do not reconnect at the same moment.
 *
 * @param initialMs the pause before the second attempt, 0 or more
 * @param maxMs the longest pause; a value below {@code initialMs} counts as {@code initialMs}
 */
public record Backoff(long initialMs, long maxMs) {
    private static final int JITTER_PERCENT = 20;

    /**
     * The wait after a number of failures in a row.
     *
     * @param failures 1 or more
     * @param chance any number; the same number gives the same wait
     */
    public long afterFailures(int failures, long chance) {
        long doubled = initialMs << Math.min(failures - 1, 20);
        long bounded = Math.min(doubled, Math.max(initialMs, maxMs));
        long percent = (long) Math.floorMod(chance, 2 * JITTER_PERCENT + 1) - JITTER_PERCENT;
        return Math.max(0, bounded + bounded * percent / 100);
    }
}
