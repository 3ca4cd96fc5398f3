package io.barnabas.server;

import io.barnabas.common.Time;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.handler.RequestObserver;
import io.barnabas.server.metrics.JmxReporter;
import io.barnabas.server.network.SocketServer;
import io.barnabas.server.quota.QuotaMetrics;
import io.barnabas.server.request.RequestLogger;
import io.barnabas.server.request.RequestMetrics;
import io.barnabas.server.request.SlowRequest;
import io.barnabas.server.request.SlowRequestLogger;
import io.barnabas.storage.space.FileDescriptors;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/** Makes the values that this broker counts readable, if the configuration asks for it or something uses JMX. */
final class Monitoring {
    /** About the time that a monitor needs to attach and connect. */
    private static final long JMX_CHECK_MS = 250;

    private final boolean mayUseJmx;
    private final long startTimeMs = Time.SYSTEM.milliseconds();
    private final Metrics metrics = new Metrics();
    private final ServerMetrics server = new ServerMetrics(metrics);
    private final RequestMetrics requests = new RequestMetrics(metrics);
    /** Null if they are not logged. */
    private SlowRequestLogger slowRequests;
    /** Null if nothing reads MBeans. */
    private JmxReporter jmx;
    /** Null if nothing is served by HTTP. */
    private HttpListener http;

    /** @param mayUseJmx false if there are other brokers in this process */
    Monitoring(boolean mayUseJmx) {
        this.mayUseJmx = mayUseJmx;
    }

    /** Where the components of the broker register their values. */
    Metrics metrics() {
        return metrics;
    }

    /** Counts all requests, and logs them as configured. */
    RequestObserver observer(KafkaConfig config, Time time) {
        RequestObserver all = requests.and(new RequestLogger(LoggerFactory.getLogger(RequestLogger.LOGGER)));
        long slowMs = config.get(BarnabasConfigs.SLOW_REQUEST_MS);
        if (slowMs == 0) {
            return all;
        }
        slowRequests = new SlowRequestLogger(slowMs, time);
        return all.and(slowRequests);
    }

    /** The last slow requests, beginning with the newest. */
    List<SlowRequest> slowRequests() {
        return slowRequests == null ? List.of() : slowRequests.latest();
    }

    /** Starts the readers. The broker serves requests already, because they must not delay its start. */
    void start(BrokerView broker, String clusterId, SocketServer sockets, ScheduledExecutorService scheduler) {
        boolean wantsHttp = !broker.config().get(BarnabasConfigs.HTTP_LISTENER).isEmpty();
        boolean wantsJmx = mayUseJmx && JmxReporter.isWanted();
        Runnable register = () -> register(broker, clusterId, sockets, scheduler);
        scheduler.execute(() -> {
            if (wantsJmx || wantsHttp) {
                register.run();
            }
            if (wantsJmx) {
                startJmx(broker.broker(), scheduler);
            } else if (mayUseJmx) {
                awaitJmx(scheduler, () -> {
                    if (!wantsHttp) {
                        register.run();
                    }
                    startJmx(broker.broker(), scheduler);
                });
            }
            if (wantsHttp) {
                http = HttpListeners.start(broker);
            }
        });
    }

    /** Polls, because the JVM does not announce that a monitor has attached. */
    private static void awaitJmx(ScheduledExecutorService scheduler, Runnable start) {
        if (JmxReporter.isServerRunning()) {
            start.run();
        } else if (!scheduler.isShutdown()) {
            scheduler.schedule(() -> awaitJmx(scheduler, start), JMX_CHECK_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void startJmx(Broker broker, ScheduledExecutorService scheduler) {
        jmx = new JmxReporter(
                metrics,
                broker.replicaManager()::forEachPartition,
                (task, delayNs) -> scheduler.schedule(task, delayNs, TimeUnit.NANOSECONDS),
                System::nanoTime);
        // The values of partitions are not in the registry. The controller sends metadata after it has assigned them.
        broker.metadataCache().addListener((image, delta) -> jmx.requestRefresh());
        jmx.start();
    }

    /** Registers the values that are only calculated for a reader, and updates all values from then on. */
    private void register(BrokerView view, String clusterId, SocketServer sockets, ScheduledExecutorService scheduler) {
        Broker broker = view.broker();
        server.register(view.brokerId(), clusterId, startTimeMs, broker.replicaManager()::forEachPartition);
        requests.registerAll();
        sockets.metrics().register(metrics);
        FileDescriptors.PROCESS.register(metrics);
        QuotaMetrics quotas = new QuotaMetrics(metrics, broker.handlers().quotas());
        metrics.catchUp(TimeUnit.MILLISECONDS.toSeconds(Time.SYSTEM.milliseconds() - startTimeMs) / Meter.TICK_S);
        Runnable tick = () -> {
            sockets.metrics().update();
            quotas.update();
            metrics.tick();
            if (jmx != null) {
                // Nothing announces the gauges of sources.
                jmx.requestRefresh();
            }
        };
        scheduler.scheduleAtFixedRate(tick, Meter.TICK_S, Meter.TICK_S, TimeUnit.SECONDS);
    }

    /** The broker hands its partitions to others. */
    void onControlledShutdown() {
        server.setState(ServerMetrics.State.PENDING_CONTROLLED_SHUTDOWN);
    }

    /** The broker stops. */
    void onShutdown() {
        server.setState(ServerMetrics.State.SHUTTING_DOWN);
    }

    /** Stops the readers. The scheduler has stopped. */
    void close() {
        if (http != null) {
            http.close();
        }
        if (jmx != null) {
            jmx.close();
        }
    }
}
