package io.barnabas.server.network.listener;

import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.Histogram;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.Readings;
import java.util.Map;

/** Counts the connections that one listener accepts, and how long it delays them. */
public final class ListenerMetrics {
    private final Meter accepted = new Meter("connections");
    /** The delays after a connection because of a limit on their rate, in milliseconds. */
    final Histogram delaysMs = new Histogram(1);
    /** How long connections of addresses beyond their quota were held, milliseconds. */
    final Histogram refusalsMs = new Histogram(1);

    public Meter accepted() {
        return accepted;
    }

    /** Shows the values under Apache's names. */
    public void register(Metrics metrics, MetricName name) {
        metrics.attribute(accepted);
        metrics.attribute(delaysMs);
        metrics.attribute(refusalsMs);
        Map<String, Gauge> attributes = Map.of(
                "connection-accept-rate", () -> accepted.rate(1),
                "connection-accept-throttle-time", () -> delaysMs.distribution().mean(),
                "ip-connection-accept-throttle-time",
                        () -> refusalsMs.distribution().mean());
        metrics.readings(name, new Readings(attributes));
    }
}
