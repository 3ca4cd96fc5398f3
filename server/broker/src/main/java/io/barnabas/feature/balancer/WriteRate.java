package io.barnabas.feature.balancer;

/**
 * How fast one partition is written, as a moving average over samples of its leader's log. Mostly that is the growth of the size. The
 * offsets times the log's mean record size would be far too much after DeleteRecords, which frees no bytes at once, and where new records
 * are smaller than old ones.
 *
 * @param bytesPerSecond 0 until two samples could be compared
 * @param observedMs the weight of that mean
 * @param bytesPerOffset the bytes per offset of the latest writes that showed in the size; 0 if unknown
 */
record WriteRate(Sample last, double bytesPerSecond, long observedMs, double bytesPerOffset) {
    /** The leader's log at one time: its local start offset, high watermark and local size. */
    record Sample(long timeMs, int leader, long start, long end, long bytes) {}

    WriteRate(Sample first) {
        this(first, 0, 0, 0);
    }

    /**
     * Returns the rate after another sample.
     *
     * @param memoryMs the most weight that earlier samples keep
     */
    WriteRate with(Sample next, long memoryMs) {
        long offsets = next.end - last.end;
        double grown = (double) (next.bytes - last.bytes);
        if (next.leader == last.leader && offsets >= 0 && next.timeMs > last.timeMs) {
            double meanBytes = (double) next.bytes / Math.max(1, next.end - next.start);
            // Only if the start has moved can retention have hidden the growth. It then hides more than half of it.
            double estimate = next.start == last.start ? 0 : offsets * Math.min(bytesPerOffset, meanBytes);
            if (grown >= estimate / 2) {
                return add(next, grown, offsets == 0 ? bytesPerOffset : grown / offsets, memoryMs);
            }
            if (estimate > 0) {
                return add(next, estimate, bytesPerOffset, memoryMs);
            }
        }
        // The samples are from different replicas, or the log was compacted, truncated or emptied.
        return new WriteRate(next, bytesPerSecond, observedMs, bytesPerOffset);
    }

    private WriteRate add(Sample next, double written, double perOffset, long memoryMs) {
        long totalMs = observedMs + next.timeMs - last.timeMs;
        double mean = (1_000 * written + bytesPerSecond * observedMs) / totalMs;
        return new WriteRate(next, mean, Math.min(memoryMs, totalMs), perOffset);
    }
}
