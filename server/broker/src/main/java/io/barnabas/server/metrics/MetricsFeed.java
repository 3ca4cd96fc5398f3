package io.barnabas.server.metrics;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.Metric;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.NamedGauge;
import io.barnabas.partition.Partition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies one listener of the metrics that come and go. A refresh compares what the listener knows with what exists, so nothing piles up
 * while a listener is slow. It runs on an executor, because listeners may block and new metrics are made on event loops.
 */
final class MetricsFeed {
    private static final Logger LOG = LoggerFactory.getLogger(MetricsFeed.class);
    /** The delay after a refresh, as a multiple of its duration. So refreshes take a tenth of the executor's time at most. */
    private static final int BACKOFF_FACTOR = 9;

    private final Metrics metrics;
    private final Consumer<Consumer<Partition>> partitions;
    private final MetricsListener listener;
    private final ObjLongConsumer<Runnable> executor;
    private final LongSupplier clockNs;
    /**
     * The number of refresh requests that no finished refresh has served. While there are any, exactly one refresh is queued or running.
     */
    private final AtomicLong requests = new AtomicLong();

    private final Map<MetricName, Metric> shown = new HashMap<>();
    private final Map<TopicPartition, Partition> shownPartitions = new HashMap<>();
    private final Set<NamedGauge> shownOfSources = new HashSet<>();
    private long backoffEndNs;

    /**
     * @param partitions visits each partition of this broker
     * @param executor runs a task after a delay in nanoseconds
     * @param clockNs monotonic time in nanoseconds
     */
    MetricsFeed(
            Metrics metrics,
            Consumer<Consumer<Partition>> partitions,
            MetricsListener listener,
            ObjLongConsumer<Runnable> executor,
            LongSupplier clockNs) {
        this.metrics = metrics;
        this.partitions = partitions;
        this.listener = listener;
        this.executor = executor;
        this.clockNs = clockNs;
        this.backoffEndNs = clockNs.getAsLong();
    }

    /** Queues a refresh, unless one is queued already. Any thread may call it, and it does not block. */
    void requestRefresh() {
        if (requests.getAndIncrement() == 0) {
            queueRefresh(0);
        }
    }

    private void queueRefresh(long delayNs) {
        try {
            executor.accept(this::refreshAfterBackoff, delayNs);
        } catch (RejectedExecutionException e) {
            LOG.debug("The metrics are not refreshed, because the broker is shutting down", e);
        }
    }

    private void refreshAfterBackoff() {
        long startNs = clockNs.getAsLong();
        if (backoffEndNs - startNs > 0) {
            queueRefresh(backoffEndNs - startNs);
            return;
        }
        // Read first, so that a change during the refresh queues another one.
        long served = requests.get();
        try {
            int known = size();
            refresh();
            long endNs = clockNs.getAsLong();
            // A refresh that adds most of the metrics says nothing about the duration of later ones.
            backoffEndNs = size() > 2 * known ? endNs : endNs + BACKOFF_FACTOR * (endNs - startNs);
        } finally {
            if (requests.addAndGet(-served) > 0) {
                queueRefresh(0);
            }
        }
    }

    private int size() {
        return shown.size() + shownPartitions.size();
    }

    /** Adds new metrics and partitions, and removes those that no longer exist. No other refresh may be running. */
    void refresh() {
        Map<MetricName, Metric> existing = new HashMap<>();
        metrics.forEach(existing::put);
        shown.entrySet().removeIf(entry -> {
            boolean gone = existing.get(entry.getKey()) != entry.getValue();
            if (gone) {
                listener.onRemoved(entry.getKey());
            }
            return gone;
        });
        existing.forEach((name, metric) -> {
            if (!shown.containsKey(name)) {
                listener.onAdded(name, metric);
                shown.put(name, metric);
            }
        });
        if (listener.wantsPartitions()) {
            refreshPartitions();
            refreshSources();
        }
    }

    private void refreshSources() {
        Set<NamedGauge> existing = new HashSet<>();
        metrics.forEachOfSources(existing::add);
        shownOfSources.removeIf(gauge -> {
            boolean gone = !existing.contains(gauge);
            if (gone) {
                listener.onRemoved(gauge.name());
            }
            return gone;
        });
        existing.forEach(gauge -> {
            if (!shownOfSources.contains(gauge)) {
                listener.onAdded(gauge.name(), gauge);
                shownOfSources.add(gauge);
            }
        });
    }

    private void refreshPartitions() {
        Map<TopicPartition, Partition> existing = new HashMap<>();
        partitions.accept(partition -> existing.put(partition.topicPartition(), partition));
        shownPartitions.entrySet().removeIf(entry -> {
            boolean gone = existing.get(entry.getKey()) != entry.getValue();
            if (gone) {
                remove(entry.getKey());
            }
            return gone;
        });
        existing.forEach((tp, partition) -> {
            if (!shownPartitions.containsKey(tp)) {
                PartitionMetric.ALL.forEach(
                        metric -> listener.onAdded(of(metric, tp), (Gauge) () -> metric.boxed(partition)));
                shownPartitions.put(tp, partition);
            }
        });
    }

    private void remove(TopicPartition tp) {
        PartitionMetric.ALL.forEach(metric -> listener.onRemoved(of(metric, tp)));
    }

    private static MetricName of(PartitionMetric metric, TopicPartition tp) {
        return metric.name().with("topic", tp.topic()).with("partition", Integer.toString(tp.partition()));
    }

    /** Removes all metrics from the listener. The executor must have stopped. */
    void clear() {
        shown.keySet().forEach(listener::onRemoved);
        shown.clear();
        shownPartitions.keySet().forEach(this::remove);
        shownPartitions.clear();
        shownOfSources.forEach(gauge -> listener.onRemoved(gauge.name()));
        shownOfSources.clear();
    }
}
