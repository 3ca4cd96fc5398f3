/**
 * Metrics reporters. Apache Kafka has two kinds of metrics. Those of its own library share an MBean, are our
 * {@link io.barnabas.common.metrics.Readings}, and go to {@code metric.reporters}. The others are in Yammer's registry.
 */
package io.barnabas.plugins.metrics;
