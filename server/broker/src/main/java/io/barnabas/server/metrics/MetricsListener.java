package io.barnabas.server.metrics;

import io.barnabas.common.metrics.Metric;
import io.barnabas.common.metrics.MetricName;

/**
 * Learns from a {@link MetricsFeed} which metrics exist, and reads their values when it likes. It gets one call at a time. If a call
 * throws, a later refresh repeats it, and possibly some calls before it.
 */
public interface MetricsListener {
    void onAdded(MetricName name, Metric metric);

    /** Removes a metric. A replaced metric is removed before its successor is added. */
    void onRemoved(MetricName name);

    /** Whether it also gets the gauges of each partition, of which there may be hundreds of thousands. */
    default boolean wantsPartitions() {
        return true;
    }
}
