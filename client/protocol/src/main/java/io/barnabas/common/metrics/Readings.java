package io.barnabas.common.metrics;

import java.util.Map;

/**
 * Values that share one MBean, each as an attribute of its own.
 *
 * @param attributes the gauges by attribute name, such as {@code connection-count}
 */
public record Readings(Map<String, Gauge> attributes) implements Metric {}
