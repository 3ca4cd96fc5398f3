package io.barnabas.common.metrics;

import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The values of one process by name. Parts of the software register here what they count, and JMX and Prometheus read it.
 * Counting needs neither a lock nor an allocation: keep the {@link Meter} instead of looking it up.
 */
public final class Metrics {
    private final Map<MetricName, Metric> metrics = new ConcurrentHashMap<>();
    private final Queue<Metric> attributes = new ConcurrentLinkedQueue<>();
    private final Queue<Consumer<Consumer<NamedGauge>>> sources = new ConcurrentLinkedQueue<>();
    private volatile Runnable changeListener = () -> {};

    /**
     * Sets the listener that is called after a value was added, replaced or removed. It runs on the thread that made the
     * change, so it must not block. The gauges of {@link #source sources} come and go without a call.
     */
    public void setChangeListener(Runnable listener) {
        changeListener = listener;
    }

    /**
     * The counter of this name, created if it does not exist.
     *
     * @param unit what is counted, in the plural
     */
    public Meter meter(MetricName name, String unit) {
        return getOrCreate(name, Meter.class, created -> new Meter(unit));
    }

    /** The distribution of this name, created if it does not exist. For its scale, see {@link Histogram}. */
    public Histogram histogram(MetricName name, double scale) {
        return getOrCreate(name, Histogram.class, created -> new Histogram(scale));
    }

    /** The timer of this name, created if it does not exist. */
    public Timer timer(MetricName name) {
        return getOrCreate(name, Timer.class, created -> new Timer());
    }

    private <T extends Metric> T getOrCreate(MetricName name, Class<T> kind, Function<MetricName, T> create) {
        Metric metric = metrics.get(name);
        if (metric == null) {
            metric = metrics.computeIfAbsent(name, create);
            changeListener.run();
        }
        return kind.cast(metric);
    }

    /** Registers a value that is calculated when it is read, or replaces it. */
    public void gauge(MetricName name, Gauge gauge) {
        register(name, gauge);
    }

    /** Registers values that share an MBean, or replaces them. The name has no {@link MetricName#name}. */
    public void readings(MetricName name, Readings readings) {
        register(name, readings);
    }

    /** Registers a counter, distribution or timer that its owner has created, or replaces it. */
    public void register(MetricName name, Metric metric) {
        metrics.put(name, metric);
        changeListener.run();
    }

    /** Keeps the rates of a metric up to date that has no name of its own, because {@link Readings} show it. */
    public <T extends Metric> T attribute(T metric) {
        attributes.add(metric);
        return metric;
    }

    /** Registers a visitor of gauges of which there may be too many to register each. */
    public void source(Consumer<Consumer<NamedGauge>> source) {
        sources.add(source);
    }

    /** Removes one value. */
    public void remove(MetricName name) {
        if (metrics.remove(name) != null) {
            changeListener.run();
        }
    }

    /** Removes what no longer exists, such as the values of a deleted topic. */
    public void removeIf(Predicate<MetricName> gone) {
        if (metrics.keySet().removeIf(gone)) {
            changeListener.run();
        }
    }

    /** The value of this name, or null. */
    public Metric get(MetricName name) {
        return metrics.get(name);
    }

    /** Visits the gauges of all sources. The action must not block. */
    public void forEachOfSources(Consumer<NamedGauge> action) {
        sources.forEach(source -> source.accept(action));
    }

    /** Visits all values in no particular order, without those of sources. */
    public void forEach(BiConsumer<MetricName, Metric> action) {
        metrics.forEach(action);
    }

    /** Updates rates and distributions. One thread calls it every {@value Meter#TICK_S} seconds. */
    public void tick() {
        metrics.values().forEach(Metrics::tick);
        attributes.forEach(Metrics::tick);
    }

    /**
     * Starts the rates at their average so far. Otherwise a late first {@link #tick} would count all earlier events as those of its
     * period.
     *
     * @param missedTicks the number of periods for which events have been counted; nothing happens below 1
     */
    public void catchUp(long missedTicks) {
        Consumer<Metric> catchUp = metric -> {
            Metric counted = metric instanceof Timer timer ? timer.calls() : metric;
            // A meter without events may have been created just now.
            if (missedTicks > 0 && counted instanceof Meter meter && meter.count() > 0) {
                meter.tick(missedTicks);
            }
        };
        metrics.values().forEach(catchUp);
        attributes.forEach(catchUp);
    }

    private static void tick(Metric metric) {
        if (metric instanceof Meter meter) {
            meter.tick();
        } else if (metric instanceof Histogram histogram) {
            histogram.tick();
        } else if (metric instanceof Timer timer) {
            timer.calls().tick();
            timer.durations().tick();
        }
    }
}
