package io.barnabas.server.quota;

/**
 * Permits that come at a steady rate and can be saved up to a number (KIP-599). More permits than there are can be taken at
 * once. The number is negative then, until enough new ones have come. Not thread-safe.
 */
public final class TokenBucket implements TrackedUsage.Usage {
    private final double capacitySeconds;
    private double perSecond;
    private double permits;
    private long updatedMs;

    /**
     * A full bucket.
     *
     * @param capacitySeconds the time in which an empty bucket fills
     */
    public TokenBucket(double capacitySeconds) {
        this.capacitySeconds = capacitySeconds;
        this.permits = Double.POSITIVE_INFINITY;
    }

    /** The number of permits. The rate is a parameter because it can change at any time. */
    public double available(double newPerSecond, long nowMs) {
        perSecond = newPerSecond;
        permits = permitsAt(nowMs);
        updatedMs = nowMs;
        return permits;
    }

    /** Takes permits after a call of {@link #available}. */
    public void take(double count) {
        permits -= count;
    }

    @Override
    public boolean isIdle(long nowMs) {
        return permitsAt(nowMs) >= perSecond * capacitySeconds;
    }

    private double permitsAt(long nowMs) {
        return Math.min(perSecond * capacitySeconds, permits + perSecond * (nowMs - updatedMs) / 1000);
    }
}
