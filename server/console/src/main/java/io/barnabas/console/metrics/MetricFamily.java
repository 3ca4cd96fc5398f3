package io.barnabas.console.metrics;

import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.DoubleSupplier;

/**
 * A metric family of Prometheus: all samples with one name.
 *
 * @param help one line without a backslash
 * @param items what has samples
 * @param writer writes the samples of one item. It writes none if the item has no value.
 */
record MetricFamily<T>(String name, Type type, String help, List<T> items, BiConsumer<T, SampleBuffer> writer) {
    /** Prometheus' types of metrics. */
    enum Type {
        COUNTER,
        GAUGE,
        /** Quantiles and a number of values. */
        SUMMARY
    }

    /** A family with one sample that has no labels. */
    static MetricFamily<DoubleSupplier> single(String name, Type type, String help, DoubleSupplier value) {
        return new MetricFamily<>(
                name, type, help, List.of(value), (read, out) -> out.sample().value(read.getAsDouble()));
    }

    void begin(SampleBuffer out) {
        out.begin(name, type.name().toLowerCase(Locale.ROOT), help);
    }

    void write(int index, SampleBuffer out) {
        writer.accept(items.get(index), out);
    }
}
