package io.barnabas.common.metrics;

/** A value that is calculated when it is read. */
@FunctionalInterface
public non-sealed interface Gauge extends Metric {
    /** Returns the current value, a number or a text. It must not block. */
    Object value();
}
