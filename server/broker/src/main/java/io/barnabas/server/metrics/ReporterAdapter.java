package io.barnabas.server.metrics;

import io.barnabas.server.plugin.PluginHost;

/** Runs third-party metrics reporters. The module {@code server/plugins} provides it as a service. */
public interface ReporterAdapter {
    /** One class of {@code metric.reporters}. As a listener, it must be called on a pool of the host once it has started. */
    interface Reporter extends MetricsListener {
        /**
         * Creates the plugin, and gives it the metrics that were added so far. Blocks.
         *
         * @throws io.barnabas.common.config.ConfigException if the class cannot be used
         */
        void start();

        /** Closes the plugin before the broker stops, and ignores later changes. Call it on a pool. */
        void close();
    }

    /**
     * Loads a class of {@code metric.reporters} without running any of its code.
     *
     * @throws io.barnabas.common.config.ConfigException if it cannot be used
     */
    Reporter reporter(PluginHost host, String className);

    /**
     * Starts a class of {@code kafka.metrics.reporters}. Blocks.
     *
     * @throws io.barnabas.common.config.ConfigException if it cannot be used, or if it fails
     */
    void startYammerReporter(PluginHost host, String className);

    /** Copies the metrics into the Yammer registry of this process. The listener must be called on a pool of the host. */
    MetricsListener yammerRegistry(PluginHost host);
}
