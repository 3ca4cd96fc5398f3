package io.barnabas.server.quota;

import io.barnabas.server.quota.ClientLimits.Client;

/** The average delay of each client's throttled requests in the last minute: Kafka's {@code throttle-time}. Thread-safe. */
final class AverageDelays {
    /** The number and length of the windows: the defaults of metrics.num.samples and metrics.sample.window.ms. */
    private static final int WINDOWS = 2;

    private static final long WINDOW_MS = 30_000;

    private final TrackedUsage<Client, Delays> delays;

    private static final class Delays implements TrackedUsage.Usage {
        final SlidingRate totalMs = new SlidingRate(WINDOWS, WINDOW_MS, SlidingRate.Span.ALL_WINDOWS);
        final SlidingRate count = new SlidingRate(WINDOWS, WINDOW_MS, SlidingRate.Span.ALL_WINDOWS);

        @Override
        public boolean isIdle(long nowMs) {
            return count.isIdle(nowMs);
        }
    }

    AverageDelays(long nowMs) {
        delays = new TrackedUsage<>(Delays::new, WINDOWS * WINDOW_MS, nowMs);
    }

    /** Counts a delay, unless it is 0, and returns it. */
    int record(Client client, int delayMs, long nowMs) {
        Delays recent = delayMs == 0 ? null : delays.of(client, nowMs);
        if (recent != null) {
            synchronized (recent) {
                recent.totalMs.record(delayMs, nowMs);
                recent.count.record(1, nowMs);
            }
        }
        return delayMs;
    }

    /** Returns the client's average delay, or 0 if no request was delayed. */
    double averageMs(Client client, long nowMs) {
        Delays recent = delays.get(client);
        if (recent == null) {
            return 0;
        }
        synchronized (recent) {
            return recent.totalMs.sum(nowMs) / Math.max(1, recent.count.sum(nowMs));
        }
    }
}
