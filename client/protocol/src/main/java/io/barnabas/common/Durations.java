package io.barnabas.common;

/** Durations from settings, which may be as long as the largest {@code long}. */
public final class Durations {
    private static final long CENTURY_MS = 100L * 365 * 24 * 60 * 60 * 1000;

    private Durations() {}

    /** Limits a duration to a century, so that neither the sum with a time nor the conversion to nanoseconds overflows. */
    public static long bounded(long durationMs) {
        return Math.min(durationMs, CENTURY_MS);
    }
}
