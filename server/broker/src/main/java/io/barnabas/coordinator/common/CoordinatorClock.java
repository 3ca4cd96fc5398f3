package io.barnabas.coordinator.common;

/** The shard's clock, with one wake-up alarm. */
public interface CoordinatorClock {
    /** Ms since the epoch; may step back. */
    long nowMs();

    /** Monotonic ms of an arbitrary origin: what durations are counted in. */
    long elapsedMs();

    /**
     * Requests a call of {@link CoordinatorPartition#onAlarm} in an event of the partition's owner, as soon as
     * {@link #elapsedMs} has reached this time. It replaces the previous request. An additional call is harmless.
     */
    void setAlarm(long elapsedMs);
}
