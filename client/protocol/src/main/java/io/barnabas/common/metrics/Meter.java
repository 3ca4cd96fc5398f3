package io.barnabas.common.metrics;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts events. It also knows how many there were per second in the last 1, 5 and 15 minutes, as exponentially weighted
 * averages. Any thread may count; one thread calls {@link #tick}.
 */
public final class Meter implements Metric {
    /** Time between two ticks. */
    public static final int TICK_S = 5;

    private static final double WEIGHT_1 = weight(1);
    private static final double WEIGHT_5 = weight(5);
    private static final double WEIGHT_15 = weight(15);

    private final String unit;
    private final TimeUnit rateUnit;
    private final double tickLength;
    private final LongAdder count = new LongAdder();
    private long ticks;
    private long lastCount;
    private volatile double rate1;
    private volatile double rate5;
    private volatile double rate15;
    private volatile double meanRate;

    /**
     * Creates a meter with rates per second.
     *
     * @param unit what is counted, in the plural: {@code bytes}
     */
    public Meter(String unit) {
        this(unit, TimeUnit.SECONDS);
    }

    /**
     * Creates a meter with rates per this unit of time.
     *
     * @param rateUnit the time that rates refer to. With nanoseconds, and a meter that counts nanoseconds, they are the part of the time
     *     from 0 to 1
     */
    public Meter(String unit, TimeUnit rateUnit) {
        this.unit = unit;
        this.rateUnit = rateUnit;
        this.tickLength = rateUnit.convert(TICK_S, TimeUnit.SECONDS);
    }

    private static double weight(int minutes) {
        return 1 - Math.exp(-TICK_S / 60.0 / minutes);
    }

    /** Counts one event. */
    public void mark() {
        count.increment();
    }

    /** Counts several events. */
    public void mark(long events) {
        count.add(events);
    }

    /** All events since the start. */
    public long count() {
        return count.sum();
    }

    /** The name of what is counted, in the plural. */
    public String unit() {
        return unit;
    }

    /** The time that rates refer to, usually a second. */
    public TimeUnit rateUnit() {
        return rateUnit;
    }

    /** Events per second since the first tick. */
    public double meanRate() {
        return meanRate;
    }

    /**
     * Events per second in the last minutes.
     *
     * @param minutes 1, 5 or 15
     * @throws IllegalArgumentException for other numbers of minutes
     */
    public double rate(int minutes) {
        return switch (minutes) {
            case 1 -> rate1;
            case 5 -> rate5;
            case 15 -> rate15;
            default -> throw new IllegalArgumentException("no rate for " + minutes + " minutes");
        };
    }

    /** Updates the rates. Called every {@value #TICK_S} seconds. */
    void tick() {
        tick(1);
    }

    /** Updates the rates after several periods of {@value #TICK_S} seconds. */
    void tick(long periods) {
        long now = count();
        double rate = (now - lastCount) / (periods * tickLength);
        boolean first = ticks == 0;
        lastCount = now;
        ticks += periods;
        rate1 = first ? rate : rate1 + WEIGHT_1 * (rate - rate1);
        rate5 = first ? rate : rate5 + WEIGHT_5 * (rate - rate5);
        rate15 = first ? rate : rate15 + WEIGHT_15 * (rate - rate15);
        meanRate = now / (ticks * tickLength);
    }
}
