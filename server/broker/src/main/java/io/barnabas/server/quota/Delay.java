package io.barnabas.server.quota;

/** Converts delays to whole milliseconds as Apache Kafka does. */
final class Delay {
    /** The maximum delay of quotas whose delay has no limit. */
    static final long UNBOUNDED = Long.MAX_VALUE;

    private Delay() {}

    /**
     * Rounds a delay and caps it.
     *
     * @param exactMs may be infinite, negative or not a number if the limit is 0 or less
     * @return 0 if there is no finite delay. So a limit of 0 bytes per second does not delay a client, as with Apache
     */
    static int ofMs(double exactMs, long maxMs) {
        long delayMs = Math.min(Math.round(exactMs), maxMs);
        return delayMs == UNBOUNDED ? 0 : (int) Math.max(0, Math.min(delayMs, Integer.MAX_VALUE));
    }
}
