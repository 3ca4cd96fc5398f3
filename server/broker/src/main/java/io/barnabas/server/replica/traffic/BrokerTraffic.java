package io.barnabas.server.replica.traffic;

import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.Metrics;

/** Counts the records of all topics together. */
public final class BrokerTraffic {
    private final Metrics metrics;
    private final Meter[] meters = new Meter[TrafficMetric.values().length];

    public BrokerTraffic(Metrics metrics) {
        this.metrics = metrics;
        for (TrafficMetric metric : TrafficMetric.values()) {
            meters[metric.ordinal()] = metrics.meter(metric.metricName(), metric.unit());
        }
    }

    Metrics metrics() {
        return metrics;
    }

    public void mark(TrafficMetric metric, long events) {
        meters[metric.ordinal()].mark(events);
    }
}
