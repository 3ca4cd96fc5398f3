package io.barnabas.common.security.sasl;

/**
 * The time at which a credential that expires is renewed (KIP-255).
 *
 * @param factor share of its life after which it is renewed, 0 to 1
 * @param jitter largest random addition to that share, so that not all clients renew at the same time
 * @param minPeriodMs the minimum time between the start of the credential and its renewal
 * @param bufferMs the minimum time between the renewal and the expiry
 */
public record RenewalWindow(double factor, double jitter, long minPeriodMs, long bufferMs) {
    /**
     * Returns the time at which to renew a credential. If its lifetime is too short for both minimum distances, they are ignored.
     *
     * @param random a random number from 0 to 1
     */
    public long renewalMs(long startMs, long expiryMs, double random) {
        long lifeMs = expiryMs - startMs;
        long renewalMs = startMs + (long) (lifeMs * Math.min(1, factor + jitter * random));
        if (minPeriodMs + bufferMs > lifeMs) {
            return renewalMs;
        }
        return Math.max(startMs + minPeriodMs, Math.min(expiryMs - bufferMs, renewalMs));
    }
}
