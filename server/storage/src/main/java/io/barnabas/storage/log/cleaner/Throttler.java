package io.barnabas.storage.log.cleaner;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Time;
import io.barnabas.common.metrics.Meter;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/** Limits the combined I/O rate of all cleaner threads by pausing them. Thread-safe. */
public final class Throttler {
    private static final long CHECK_INTERVAL_NS = 300_000_000L;
    private static final double NS_PER_SECOND = 1e9;

    private final Time time;
    private final LongConsumer pause;
    private final Meter bytes = new Meter("bytes");
    private volatile double bytesPerSecond;

    @GuardedBy("this")
    private long periodStartNs;

    @GuardedBy("this")
    private double observed;

    /**
     * Creates a throttler with this rate limit.
     *
     * @param pause waits for so many nanoseconds, or less when there is nothing to wait for any more
     */
    public Throttler(double bytesPerSecond, Time time, LongConsumer pause) {
        this.bytesPerSecond = bytesPerSecond;
        this.time = time;
        this.pause = pause;
        this.periodStartNs = time.nanoseconds();
    }

    /** The meter of the bytes read and written. */
    Meter bytes() {
        return bytes;
    }

    void updateRate(double newBytesPerSecond) {
        bytesPerSecond = newBytesPerSecond;
    }

    /** Notes bytes read or written; waits if there were too many. */
    void maybeThrottle(int size) {
        bytes.mark(size);
        long waitNs = waitFor(size);
        if (waitNs > 0) {
            pause.accept(waitNs);
        }
    }

    /** Waits for this time, or until the broker stops. */
    void pause(long ms) {
        pause.accept(TimeUnit.MILLISECONDS.toNanos(ms));
    }

    private synchronized long waitFor(int size) {
        observed += size;
        long elapsed = time.nanoseconds() - periodStartNs;
        if (elapsed < CHECK_INTERVAL_NS && observed * NS_PER_SECOND <= bytesPerSecond * CHECK_INTERVAL_NS) {
            return 0;
        }
        double neededNs = observed / bytesPerSecond * NS_PER_SECOND;
        long waitNs = (long) Math.min(Long.MAX_VALUE / 4.0, Math.max(0, neededNs - elapsed));
        // The next period begins when this wait is over.
        periodStartNs = time.nanoseconds() + waitNs;
        observed = 0;
        return waitNs;
    }
}
