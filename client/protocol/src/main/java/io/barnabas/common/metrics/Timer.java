package io.barnabas.common.metrics;

/** Counts calls and knows how long they took. Apache Kafka shows both in one MBean. */
public final class Timer implements Metric {
    private static final double MILLISECONDS_PER_MICROSECOND = 0.001;

    private final Meter calls = new Meter("calls");
    private final Histogram durations = new Histogram(MILLISECONDS_PER_MICROSECOND);

    /** Records a call that took this many nanoseconds. */
    public void record(long nanoseconds) {
        calls.mark();
        durations.update(nanoseconds / 1_000);
    }

    /** The calls. */
    public Meter calls() {
        return calls;
    }

    /** The durations of the calls in milliseconds. */
    public Histogram durations() {
        return durations;
    }
}
