package io.barnabas.server;

import io.barnabas.common.Time;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.handler.RequestObserver;
import io.barnabas.server.metrics.JmxReporter;
import io.barnabas.server.metrics.MetricsFeeds;
import io.barnabas.server.metrics.Reporters;
import io.barnabas.server.network.SocketServer;
import io.barnabas.server.plugin.PluginHost;
import io.barnabas.server.quota.QuotaMetrics;
import io.barnabas.server.request.BrokerCallers;
import io.barnabas.server.request.BrokerCallers.Caller;
import io.barnabas.server.request.RequestLogger;
import io.barnabas.server.request.RequestMetrics;
import io.barnabas.server.request.SlowRequest;
import io.barnabas.server.request.SlowRequestLogger;
import io.barnabas.storage.space.FileDescriptors;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.LoggerFactory;

/** Exposes the broker's metrics, if the configuration enables a reader or something uses JMX. */
final class Monitoring {
    /** The interval of checks for a JMX monitor. It is about the time that a monitor needs to attach and connect. */
    private static final long JMX_CHECK_MS = 250;

    private final boolean mayUseJmx;
    private final long startTimeMs = Time.SYSTEM.milliseconds();
    private final Metrics metrics = new Metrics();
    private final ServerMetrics server = new ServerMetrics(metrics);
    private final RequestMetrics requests = new RequestMetrics(metrics);
    /** Null unless the console has actions. */
    private BrokerCallers brokerCallers;
    /** The logger of slow requests; null if they are not logged. */
    private SlowRequestLogger slowRequests;
    /** The reporter of MBeans; null if nothing reads them. */
    private JmxReporter jmx;
    /** The HTTP listener; null if nothing is served by HTTP. */
    private HttpListener http;

    private MetricsFeeds feeds;
    private Reporters reporters;

    // Only the scheduler uses these two.
    private boolean hasReader;
    /** The task that registers the metrics for the first reader. Null until {@link #start}, and after it has run. */
    private Runnable register;

    /** @param mayUseJmx false if there are other brokers in this process */
    Monitoring(boolean mayUseJmx) {
        this.mayUseJmx = mayUseJmx;
    }

    /** The registry of the broker's metrics. */
    Metrics metrics() {
        return metrics;
    }

    /** Counts all requests, and logs them as configured. */
    RequestObserver observer(KafkaConfig config, Time time) {
        RequestObserver all = requests.and(new RequestLogger(LoggerFactory.getLogger(RequestLogger.LOGGER)));
        if (config.get(BarnabasConfigs.HTTP_ACTIONS)) {
            brokerCallers = new BrokerCallers(config.listeners().betweenBrokers());
            all = all.and(brokerCallers);
        }
        long slowMs = config.get(BarnabasConfigs.SLOW_REQUEST_MS);
        if (slowMs == 0) {
            return all;
        }
        slowRequests = new SlowRequestLogger(slowMs, time);
        return all.and(slowRequests);
    }

    /** The clients that have claimed to be brokers. There are none unless the console has actions. */
    Set<Caller> brokerCallers() {
        return brokerCallers == null ? Set.of() : brokerCallers.callers();
    }

    /** The last slow requests, beginning with the newest. */
    List<SlowRequest> slowRequests() {
        return slowRequests == null ? List.of() : slowRequests.latest();
    }

    /**
     * Starts the third-party readers. That comes early, because one that fails ends the start, and agents watch the start.
     *
     * @throws io.barnabas.common.config.ConfigException if a reporter fails
     */
    void startReporters(PluginHost plugins, KafkaConfig fileConfig, ScheduledExecutorService scheduler) {
        feeds = new MetricsFeeds(
                metrics, (task, delayNs) -> scheduler.schedule(task, delayNs, TimeUnit.NANOSECONDS), System::nanoTime);
        reporters = new Reporters(plugins, feeds, () -> scheduler.execute(this::onReader));
        reporters.start(fileConfig);
        serveAgents();
    }

    private void serveAgents() {
        // Like the MBean server, Yammer's registry belongs to the whole process.
        if (mayUseJmx) {
            reporters.serveAgents();
        }
    }

    /** Starts the built-in readers on the scheduler. Call it before the logs load, so that probes and operators can watch the load. */
    void start(BrokerView broker, String clusterId, SocketServer sockets, BackgroundThreads threads) {
        ScheduledExecutorService scheduler = threads.scheduler();
        boolean wantsHttp = !broker.config().get(BarnabasConfigs.HTTP_LISTENER).isEmpty();
        boolean wantsJmx = mayUseJmx && JmxReporter.isWanted();
        scheduler.execute(() -> {
            register = () -> register(broker, clusterId, sockets, threads);
            if (hasReader || wantsHttp) {
                onReader();
            }
            if (wantsJmx) {
                startJmx();
            } else if (mayUseJmx) {
                awaitJmx(scheduler);
            }
            if (wantsHttp) {
                http = HttpListeners.start(broker);
            }
        });
    }

    private void onReader() {
        hasReader = true;
        Runnable once = register;
        register = null;
        if (once != null) {
            once.run();
        }
    }

    /** Starts the JMX reporter once a monitor has attached. It polls, because the JVM does not announce that. */
    private void awaitJmx(ScheduledExecutorService scheduler) {
        if (JmxReporter.isServerRunning()) {
            startJmx();
        } else if (!scheduler.isShutdown()) {
            scheduler.schedule(() -> awaitJmx(scheduler), JMX_CHECK_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void startJmx() {
        onReader();
        jmx = new JmxReporter(feeds);
    }

    /** Registers the values that are only calculated for a reader, and updates all values from then on. */
    private void register(BrokerView view, String clusterId, SocketServer sockets, BackgroundThreads threads) {
        Broker broker = view.broker();
        server.register(view.brokerId(), clusterId, startTimeMs, broker.replicaManager()::forEachPartition);
        requests.registerAll();
        List<LongSupplier> poolsBusyNs = new ArrayList<>(sockets.pluginsBusyNs());
        threads.ofRequests().forEach(pool -> poolsBusyNs.add(pool::busyNs));
        view.logDirs().forEach(dir -> poolsBusyNs.add(dir::writersBusyNs));
        sockets.metrics().register(metrics, poolsBusyNs, broker.validation()::waiting);
        FileDescriptors.PROCESS.register(metrics);
        QuotaMetrics quotas = new QuotaMetrics(metrics, broker.handlers().quotas());
        metrics.catchUp(TimeUnit.MILLISECONDS.toSeconds(Time.SYSTEM.milliseconds() - startTimeMs) / Meter.TICK_S);
        // The values of partitions are not in the registry. The controller sends metadata after it has assigned them.
        broker.metadataCache().addListener((image, delta) -> feeds.requestRefresh());
        feeds.setPartitions(broker.replicaManager()::forEachPartition);
        Runnable tick = () -> {
            sockets.metrics().update();
            quotas.update();
            metrics.tick();
            // Nothing announces the gauges of sources, or that an agent has begun to read.
            feeds.requestRefresh();
            serveAgents();
        };
        threads.scheduler().scheduleAtFixedRate(tick, Meter.TICK_S, Meter.TICK_S, TimeUnit.SECONDS);
    }

    /** Reports that the broker has begun to load its logs. */
    void onLogsLoading() {
        server.setState(ServerMetrics.State.RECOVERY);
    }

    /** Reports that the broker serves clients. */
    void onStarted() {
        server.setState(ServerMetrics.State.RUNNING);
    }

    /** Reports that the broker is handing its partitions to others. */
    void onControlledShutdown() {
        server.setState(ServerMetrics.State.PENDING_CONTROLLED_SHUTDOWN);
    }

    /** Reports that the broker is shutting down. */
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
