package io.barnabas.common.metrics;

/**
 * A gauge that makes its name when it is read. It is for things of which there may be tens of thousands. Two gauges of the same
 * thing are equal.
 */
public interface NamedGauge extends Gauge {
    /** The name, which never changes. */
    MetricName name();
}
