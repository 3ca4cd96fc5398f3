package io.barnabas.common.metrics;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * The distribution of values of the last minutes, in a fixed amount of memory. A value is recorded with one atomic
 * increment, without a lock. The results differ from the exact ones by 6 % at most.
 *
 * <p>Buckets are a fixed fraction of their value wide: eight between two powers of two. There are two sets of them. The older
 * one is dropped every {@value #TICKS_PER_SET} ticks.
 */
public final class Histogram implements Metric {
    private static final int SUB_BITS = 3;
    private static final int SUB_BUCKETS = 1 << SUB_BITS;
    private static final long MAX_VALUE = (1L << 40) - 1;
    private static final int BUCKETS = bucketOf(MAX_VALUE) + 1;
    /**
     * The ticks after which a new set of buckets begins: two and a half minutes, so that results are from the last two and a half to five.
     */
    private static final int TICKS_PER_SET = 30;

    private final double scale;
    /** The buckets that take new values. They are created with the first value, because most histograms of an idle broker stay empty. */
    private volatile AtomicIntegerArray current;

    private volatile AtomicIntegerArray previous;
    /** Number of values in sets that are dropped. */
    private volatile long dropped;

    @GuardedBy("this")
    private double droppedTotal;

    @GuardedBy("this")
    private int ticks;

    /**
     * Creates an empty histogram.
     *
     * @param scale factor from recorded values to shown ones: 0.001 to record microseconds and show milliseconds
     */
    public Histogram(double scale) {
        this.scale = scale;
    }

    /** Records a value. Values below 0 count as 0, and those above 2^40 as 2^40. */
    public void update(long value) {
        AtomicIntegerArray buckets = current;
        if (buckets == null) {
            buckets = create();
        }
        buckets.incrementAndGet(bucketOf(Math.min(Math.max(value, 0), MAX_VALUE)));
    }

    private synchronized AtomicIntegerArray create() {
        if (current == null) {
            current = new AtomicIntegerArray(BUCKETS);
        }
        return current;
    }

    private static int bucketOf(long value) {
        if (value < SUB_BUCKETS) {
            return (int) value;
        }
        int shift = Long.SIZE - 1 - SUB_BITS - Long.numberOfLeadingZeros(value);
        return (shift + 1) * SUB_BUCKETS + (int) (value >>> shift) - SUB_BUCKETS;
    }

    /** The middle of a bucket. */
    private static double valueOf(int bucket) {
        if (bucket < 2 * SUB_BUCKETS) {
            return bucket;
        }
        int shift = bucket / SUB_BUCKETS - 1;
        long lowest = (long) (bucket % SUB_BUCKETS + SUB_BUCKETS) << shift;
        return lowest + ((1L << shift) - 1) / 2.0;
    }

    /** The number of all values since the start. */
    public synchronized long count() {
        return dropped + sum(previous) + sum(current);
    }

    private static long sum(AtomicIntegerArray buckets) {
        long sum = 0;
        for (int i = 0; buckets != null && i < BUCKETS; i++) {
            sum += buckets.get(i);
        }
        return sum;
    }

    /** The sum of all values since the start. */
    public synchronized double total() {
        return (droppedTotal + total(previous) + total(current)) * scale;
    }

    private static double total(AtomicIntegerArray buckets) {
        double total = 0;
        for (int i = 0; buckets != null && i < BUCKETS; i++) {
            total += buckets.get(i) * valueOf(i);
        }
        return total;
    }

    /** The distribution at this moment. */
    public synchronized Distribution distribution() {
        double[] values = new double[BUCKETS];
        long[] counts = new long[BUCKETS];
        for (int i = 0; i < BUCKETS; i++) {
            values[i] = valueOf(i) * scale;
            counts[i] = (previous == null ? 0 : previous.get(i)) + (current == null ? 0L : current.get(i));
        }
        return new Distribution(values, counts);
    }

    synchronized void tick() {
        if (current != null && ++ticks % TICKS_PER_SET == 0) {
            dropped += sum(previous);
            droppedTotal += total(previous);
            // A thread may still add a value to the set that was current. It is counted there.
            previous = current;
            current = new AtomicIntegerArray(BUCKETS);
        }
    }
}
