package io.barnabas.plugins.metrics;

import io.barnabas.common.Time;
import io.barnabas.common.logging.LogLimit;
import io.barnabas.server.plugin.Plugin;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notifies a plugin of metrics. An exception is only logged, because a plugin that fails on one metric must still get the others. */
final class Notifier {
    private static final Logger LOG = LoggerFactory.getLogger(Notifier.class);

    private final Plugin plugin;
    private final LogLimit lines = new LogLimit(Time.SYSTEM);

    Notifier(Plugin plugin) {
        this.plugin = plugin;
    }

    /** Runs a notification through {@link Plugin#call}, and logs its exception. */
    void submit(Object metricName, Runnable notification) {
        plugin.call(() -> {
            try {
                notification.run();
            } catch (RuntimeException e) {
                String omitted = lines.admit();
                if (omitted != null) {
                    LOG.error("The plugin {} failed on the metric {}{}", plugin.className(), metricName, omitted, e);
                }
            }
            return null;
        });
    }
}
