package io.barnabas.server.network;

import io.barnabas.common.Time;
import java.util.TreeSet;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The connections of one event loop whose next request has to wait, because their client has exceeded a quota (KIP-219).
 * There is one timer for all of them. Used on that event loop alone.
 */
final class MutedConnections implements Runnable {
    /** The waiting time of one connection. */
    record Mute(Connection connection, long endNs, long number) implements Comparable<Mute> {
        @Override
        public int compareTo(Mute other) {
            // The clock may overflow, so that only differences can be compared.
            int order = Long.signum(endNs - other.endNs);
            return order == 0 ? Long.compare(number, other.number) : order;
        }
    }

    private final TreeSet<Mute> mutes = new TreeSet<>();
    private final Time time;
    private long nextNumber;
    private @Nullable ScheduledFuture<?> timer;
    private long timerNs;

    MutedConnections(Time time) {
        this.time = time;
    }

    /**
     * Mutes a connection. {@link Connection#onUnmuted} follows, unless the mute is removed.
     *
     * @param before the connection's present mute, or null; the later end counts
     */
    Mute mute(Connection connection, @Nullable Mute before, int delayMs) {
        long endNs = time.nanoseconds() + TimeUnit.MILLISECONDS.toNanos(delayMs);
        if (before != null && before.endNs() - endNs >= 0) {
            return before;
        }
        remove(before);
        Mute mute = new Mute(connection, endNs, nextNumber++);
        mutes.add(mute);
        schedule(mute);
        return mute;
    }

    /**
     * Removes a mute without resuming its connection.
     *
     * @param mute null for none
     */
    void remove(@Nullable Mute mute) {
        if (mute != null) {
            mutes.remove(mute);
        }
    }

    @Override
    public void run() {
        timer = null;
        long nowNs = time.nanoseconds();
        while (!mutes.isEmpty() && mutes.first().endNs() - nowNs <= 0) {
            mutes.pollFirst().connection().onUnmuted();
        }
        if (!mutes.isEmpty()) {
            schedule(mutes.first());
        }
    }

    /** Sets the timer to the end of this mute, if it is the next one. */
    private void schedule(Mute mute) {
        if (timer != null && timerNs - mute.endNs() <= 0) {
            return;
        }
        if (timer != null) {
            timer.cancel(false);
        }
        timerNs = mute.endNs();
        timer = mute.connection().eventLoop().schedule(this, timerNs - time.nanoseconds(), TimeUnit.NANOSECONDS);
    }
}
