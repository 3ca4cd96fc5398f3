package io.barnabas.server.balancer;

/**
 * How fast one partition is written, as a moving average over samples of its leader's log.
 *
 * @param bytesPerSecond 0 until two samples could be compared
 * @param observedMs the weight of that mean
 */
record WriteRate(Sample last, double bytesPerSecond, long observedMs) {
    /** The leader's log at one time: its start offset, high watermark and size. */
    record Sample(long timeMs, int leader, long start, long end, long bytes) {}

    WriteRate(Sample first) {
        this(first, 0, 0);
    }

    /** @param memoryMs the most weight that earlier samples keep */
    WriteRate with(Sample next, long memoryMs) {
        double written = writtenUntil(next);
        long spanMs = next.timeMs - last.timeMs;
        if (written < 0 || spanMs <= 0) {
            return new WriteRate(next, bytesPerSecond, observedMs);
        }
        double mean = (1_000 * written + bytesPerSecond * observedMs) / (spanMs + observedMs);
        return new WriteRate(next, mean, Math.min(memoryMs, observedMs + spanMs));
    }

    /** Negative if the samples cannot tell: they are from different replicas, or the log was compacted, truncated or emptied. */
    private double writtenUntil(Sample next) {
        if (next.leader != last.leader) {
            return -1;
        }
        if (next.start == last.start) {
            return (double) (next.bytes - last.bytes);
        }
        // Retention hides the growth. This is only the second choice, because new records may be far smaller than old
        // ones.
        return next.end <= next.start ? -1 : (double) (next.end - last.end) * next.bytes / (next.end - next.start);
    }
}
