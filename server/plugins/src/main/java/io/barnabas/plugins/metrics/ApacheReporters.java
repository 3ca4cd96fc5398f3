package io.barnabas.plugins.metrics;

import io.barnabas.server.metrics.MetricsListener;
import io.barnabas.server.metrics.ReporterAdapter;
import io.barnabas.server.plugin.PluginHost;

/**
 * Creates the adapters for metrics reporters, as a service that the broker finds. Each kind has its own class, because each needs other
 * jars of Apache Kafka.
 */
public final class ApacheReporters implements ReporterAdapter {
    @Override
    public Reporter reporter(PluginHost host, String className) {
        return new MetricsReporterAdapter(host, className);
    }

    @Override
    public void startYammerReporter(PluginHost host, String className) {
        YammerReporters.start(host, className);
    }

    @Override
    public MetricsListener yammerRegistry(PluginHost host) {
        return new YammerRegistry(host);
    }
}
