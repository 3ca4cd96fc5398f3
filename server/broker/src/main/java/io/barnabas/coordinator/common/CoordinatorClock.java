package io.barnabas.coordinator.common;

/** The shard's clock, with one wake-up alarm. */
public interface CoordinatorClock {
    /** Returns the wall-clock time, in ms since the epoch. It may step back. */
    long nowMs();

    /** Returns the monotonic time for durations, in ms from an arbitrary origin. */
    long elapsedMs();

    /** Returns the part of the elapsed time in which the broker could not read all its connections. */
    default long blockedMs() {
        return 0;
    }

    /**
     * Requests a call of {@link CoordinatorPartition#onAlarm} in an event of the partition's owner, as soon as
     * {@link #elapsedMs} has reached this time. It replaces the previous request. An additional call is harmless.
     */
    void setAlarm(long elapsedMs);
}
