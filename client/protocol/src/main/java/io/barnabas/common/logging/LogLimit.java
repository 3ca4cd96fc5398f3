package io.barnabas.common.logging;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Time;

/** Limits the lines of one kind in the log, so that a client cannot fill the disk with them. Thread-safe. */
public final class LogLimit {
    /** The most lines in one window of time. */
    public static final int MAX_LINES = 10;
    /** The length of a window. */
    public static final long WINDOW_NS = 10_000_000_000L;

    private final Time time;

    @GuardedBy("this")
    private long windowStartNs;

    @GuardedBy("this")
    private int lines;

    @GuardedBy("this")
    private long suppressed;

    public LogLimit(Time time) {
        this.time = time;
        this.windowStartNs = time.nanoseconds();
    }

    /**
     * Decides whether a line may be written.
     *
     * @return null to omit the line; otherwise a suffix that says how many lines were omitted before it
     */
    public synchronized String admit() {
        long now = time.nanoseconds();
        if (now - windowStartNs > WINDOW_NS) {
            windowStartNs = now;
            lines = 0;
        }
        if (lines >= MAX_LINES) {
            suppressed++;
            return null;
        }
        lines++;
        long skipped = suppressed;
        suppressed = 0;
        return skipped == 0 ? "" : " (" + skipped + " such lines were left out before this one)";
    }
}
