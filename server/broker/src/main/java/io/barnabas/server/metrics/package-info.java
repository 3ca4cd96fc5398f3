/**
 * The broker's metrics and their export to JMX and to third-party reporters. Components register their values in
 * {@link io.barnabas.common.metrics.Metrics} themselves. Values of partitions are calculated when they are read.
 */
package io.barnabas.server.metrics;
