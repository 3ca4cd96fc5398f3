package io.barnabas.clients.consumer.group;

/**
 * Tracks when the next heartbeat is due and which time limits of the member have expired. All times are milliseconds of
 * one clock.
 */
final class Heartbeats {
    private final GroupSettings settings;
    private boolean active;
    private boolean inFlight;
    private long nextMs;
    private long lastResponseMs;
    private long lastPollMs = Long.MIN_VALUE;

    Heartbeats(GroupSettings settings) {
        this.settings = settings;
    }

    /** Starts the heartbeats, because the member has joined. */
    void start(long nowMs) {
        active = true;
        lastResponseMs = nowMs;
        nextMs = nowMs + settings.heartbeatIntervalMs();
    }

    void stop() {
        active = false;
    }

    boolean isActive() {
        return active;
    }

    void onPoll(long nowMs) {
        lastPollMs = nowMs;
    }

    boolean isDue(long nowMs) {
        return active && !inFlight && nowMs >= nextMs;
    }

    void onSent(long nowMs) {
        inFlight = true;
        nextMs = nowMs + settings.heartbeatIntervalMs();
    }

    void onResponse(long nowMs) {
        inFlight = false;
        lastResponseMs = nowMs;
    }

    void onFailure(long nowMs) {
        inFlight = false;
        nextMs = nowMs + settings.retryBackoff().initialMs();
    }

    /**
     * Restarts the session's time because there is no coordinator or a new one is being searched. Drops the heartbeat
     * that the previous coordinator has not answered.
     */
    void restartSession(long nowMs) {
        inFlight = false;
        lastResponseMs = nowMs;
    }

    /** Whether the coordinator has not responded for a session timeout, so that it may have removed this member. */
    boolean sessionExpired(long nowMs) {
        return active && nowMs - lastResponseMs > settings.sessionTimeoutMs();
    }

    boolean pollExpired(long nowMs) {
        return active && nowMs - lastPollMs > settings.maxPollIntervalMs();
    }

    /** The ms until the heartbeats need attention again. */
    long waitMs(long nowMs) {
        if (!active) {
            return settings.heartbeatIntervalMs();
        }
        if (inFlight) {
            return Math.max(1, settings.retryBackoff().initialMs());
        }
        return Math.max(0, Math.min(nextMs, lastPollMs + settings.maxPollIntervalMs() + 1) - nowMs);
    }
}
