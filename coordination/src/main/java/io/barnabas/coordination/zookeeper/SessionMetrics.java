package io.barnabas.coordination.zookeeper;

import io.barnabas.common.metrics.Histogram;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.zookeeper.Watcher.Event.KeeperState;

/** Counts the events of the ZooKeeper session and the time of its requests. */
final class SessionMetrics {
    private static final double MILLISECONDS_PER_MICROSECOND = 0.001;
    private static final String LISTENER = "SessionExpireListener";

    private final Metrics metrics;
    private final Map<KeeperState, Meter> events = new EnumMap<>(KeeperState.class);
    private final Histogram latency;

    SessionMetrics(Metrics metrics) {
        this.metrics = metrics;
        count(KeeperState.Disconnected, "Disconnects");
        count(KeeperState.SyncConnected, "SyncConnects");
        count(KeeperState.AuthFailed, "AuthFailures");
        count(KeeperState.ConnectedReadOnly, "ReadOnlyConnects");
        count(KeeperState.SaslAuthenticated, "SaslAuthentications");
        count(KeeperState.Expired, "Expires");
        this.latency = metrics.histogram(
                MetricName.of("kafka.server", "ZooKeeperClientMetrics", "ZooKeeperRequestLatencyMs"),
                MILLISECONDS_PER_MICROSECOND);
    }

    private void count(KeeperState state, String name) {
        MetricName metric = MetricName.of("kafka.server", LISTENER, "ZooKeeper" + name + "PerSec");
        events.put(state, metrics.meter(metric, name.toLowerCase(Locale.ROOT)));
    }

    /**
     * Registers the gauge {@code SessionState}.
     *
     * @param state the state of ZooKeeper's client, such as {@code CONNECTED}
     */
    void showState(Supplier<String> state) {
        metrics.gauge(MetricName.of("kafka.server", LISTENER, "SessionState"), state::get);
    }

    void onEvent(KeeperState state) {
        Meter meter = events.get(state);
        if (meter != null) {
            meter.mark();
        }
    }

    /**
     * Records the latency of a request.
     *
     * @param latencyNs the time since the request was sent
     */
    void onReply(long latencyNs) {
        latency.update(latencyNs / 1_000);
    }
}
