package io.barnabas.storage.log.cleaner;

import io.barnabas.storage.log.ReplacementAbortedException;
import io.barnabas.storage.log.SegmentReplacement;
import java.util.function.BooleanSupplier;

/**
 * Decides whether a cleaning may continue, and limits its speed.
 *
 * @param replacement aborted when the log is truncated, closed or given another cleanup policy
 * @param stopping whether the broker stops
 */
record CleaningGuard(SegmentReplacement replacement, BooleanSupplier stopping, Throttler throttler) {
    void throwIfAborted() {
        replacement.throwIfAborted();
        if (stopping.getAsBoolean()) {
            throw new ReplacementAbortedException("The broker stops");
        }
    }

    /** Counts bytes that were read or written. May wait for the throttle. */
    void onIo(int bytes) {
        throttler.maybeThrottle(bytes);
    }
}
