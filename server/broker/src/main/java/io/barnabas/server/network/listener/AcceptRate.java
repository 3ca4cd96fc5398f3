package io.barnabas.server.network.listener;

/** Limits connections to a number per second. After a second without connections, this number may come at once. */
final class AcceptRate {
    private static final long SECOND_NS = 1_000_000_000;

    private long paidUntilNs;
    private boolean begun;

    /**
     * Counts a connection.
     *
     * @param perSecond the limit
     * @param nowNs monotonic
     * @return how long to wait before the next one, in nanoseconds; 0 for not at all
     */
    long delayNs(int perSecond, long nowNs) {
        if (perSecond == Integer.MAX_VALUE) {
            return 0;
        }
        long earliest = nowNs - SECOND_NS;
        paidUntilNs = (begun && paidUntilNs - earliest > 0 ? paidUntilNs : earliest) + SECOND_NS / perSecond;
        begun = true;
        return Math.max(0, paidUntilNs - nowNs);
    }
}
