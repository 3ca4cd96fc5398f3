package io.barnabas.diagnosis;

import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;

/**
 * The gauges from which a broker's report of its problems takes a count. The code that registers such a gauge takes its name from here.
 * Otherwise the report would not find a renamed gauge, and would say that there is no problem.
 */
public enum ProblemGauge {
    FAILED_KEY_CHECK("kafka.server", "Encryption", "KeyCheckFailed"),
    BLOCKED_DELETIONS("kafka.controller", "KafkaController", "TopicsIneligibleToDeleteCount"),
    LATE_TRANSACTIONS("kafka.server", "ReplicaManager", "PartitionsWithLateTransactionsCount");

    private final String domain;
    private final String type;
    private final String gauge;

    ProblemGauge(String domain, String type, String gauge) {
        this.domain = domain;
        this.type = type;
        this.gauge = gauge;
    }

    public MetricName metricName() {
        return MetricName.of(domain, type, gauge);
    }

    /** Returns the gauge's current value, or 0 if this broker has not registered the gauge. */
    public int read(Metrics metrics) {
        return metrics.get(metricName()) instanceof Gauge found ? ((Number) found.value()).intValue() : 0;
    }
}
