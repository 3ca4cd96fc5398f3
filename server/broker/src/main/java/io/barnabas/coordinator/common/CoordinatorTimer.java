package io.barnabas.coordinator.common;

import java.util.function.LongFunction;

/** The timers of a shard. An expired timer is an event of the shard like any other. */
public interface CoordinatorTimer {
    /**
     * Sets a timer, in place of one that has the same key.
     *
     * @param key names the timer within its shard
     * @param event runs when the timer is due. It receives the current time in ms since the epoch
     */
    void schedule(String key, long delayMs, LongFunction<CoordinatorResult> event);

    /**
     * As {@link #schedule}, for the time within which a client must send a request. {@link CoordinatorClock#blockedMs} does not count,
     * because the request may wait unread.
     */
    default void scheduleTimeout(String key, long delayMs, LongFunction<CoordinatorResult> event) {
        schedule(key, delayMs, event);
    }

    /** Drops the timer, if it is set; its event does not happen afterwards, not even when it was due already. */
    void cancel(String key);
}
