package io.barnabas.clients.producer;

/** The average compression ratio of a topic's records. It is used to estimate when a batch is full. */
final class CompressionRatio {
    /** Slightly more than observed, because a batch that is too large is refused and must be split. */
    private static final double MARGIN = 1.05;

    private static final double FASTEST_DECREASE = 0.005;

    private final boolean compressing;
    private volatile double seen = 1.0;

    CompressionRatio(boolean compressing) {
        this.compressing = compressing;
    }

    double estimate() {
        return compressing ? seen * MARGIN : 1.0;
    }

    /** Adopts a worse ratio at once, and a better one gradually. Only the producer's thread calls it. */
    void observe(double ratio) {
        if (compressing) {
            seen = Math.max(Math.min(1.0, ratio), seen - FASTEST_DECREASE);
        }
    }

    /** Resets the estimate to no compression, because a batch was too large. */
    void reset() {
        seen = 1.0;
    }
}
