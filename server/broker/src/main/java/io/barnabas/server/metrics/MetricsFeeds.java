package io.barnabas.server.metrics;

import io.barnabas.common.metrics.Metrics;
import io.barnabas.partition.Partition;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;

/** The feeds of a broker's metrics: for JMX, for Yammer's registry, and one for each reporter. Thread-safe. */
public final class MetricsFeeds {
    private final Metrics metrics;
    private final ObjLongConsumer<Runnable> timer;
    private final LongSupplier clockNs;
    private final List<MetricsFeed> feeds = new CopyOnWriteArrayList<>();
    private volatile Consumer<Consumer<Partition>> partitions;

    /**
     * @param timer runs a task after a delay in nanoseconds
     * @param clockNs monotonic time in nanoseconds
     */
    public MetricsFeeds(Metrics metrics, ObjLongConsumer<Runnable> timer, LongSupplier clockNs) {
        this.metrics = metrics;
        this.timer = timer;
        this.clockNs = clockNs;
    }

    /**
     * Sets the source of the partitions, and requests a refresh.
     *
     * @param visitor visits each partition of this broker. Feeds can start before the broker has partitions
     */
    public void setPartitions(Consumer<Consumer<Partition>> visitor) {
        partitions = visitor;
        requestRefresh();
    }

    /**
     * Creates a feed for a listener.
     *
     * @param executor gets the refreshes from the timer's thread
     */
    MetricsFeed create(MetricsListener listener, Executor executor) {
        return new MetricsFeed(
                metrics,
                this::forEachPartition,
                listener,
                (task, delayNs) -> timer.accept(() -> executor.execute(task), delayNs),
                clockNs);
    }

    private void forEachPartition(Consumer<Partition> action) {
        if (partitions != null) {
            partitions.accept(action);
        }
    }

    /** Refreshes a feed now and after each change. */
    void add(MetricsFeed feed) {
        feeds.add(feed);
        metrics.setChangeListener(this::requestRefresh);
        feed.requestRefresh();
    }

    void remove(MetricsFeed feed) {
        feeds.remove(feed);
    }

    /** Announces a change that {@link Metrics} does not notice. Does not block. */
    public void requestRefresh() {
        feeds.forEach(MetricsFeed::requestRefresh);
    }
}
