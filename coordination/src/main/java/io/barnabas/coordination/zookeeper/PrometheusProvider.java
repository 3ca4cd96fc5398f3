package io.barnabas.coordination.zookeeper;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.metrics.Meter;
import io.barnabas.coordination.zookeeper.MetricsEndpoint.Metric;
import io.barnabas.coordination.zookeeper.MetricsEndpoint.Sample;
import java.io.IOException;
import java.util.List;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.apache.zookeeper.metrics.MetricsContext;
import org.apache.zookeeper.metrics.MetricsProvider;
import org.apache.zookeeper.metrics.MetricsProviderLifeCycleException;
import org.jspecify.annotations.Nullable;

/**
 * Takes the place of ZooKeeper's Prometheus provider, which needs Jetty. ZooKeeper creates it by its name.
 * {@link ServerPropertiesCheck} has checked its settings.
 */
public final class PrometheusProvider implements MetricsProvider {
    static final String DEFAULT_PORT = "7000";

    private final RecordedMetrics metrics = new RecordedMetrics();
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(work -> new Thread(work, "zookeeper-metrics"));

    @GuardedBy("this")
    private CompletableFuture<List<Metric>> reading = CompletableFuture.completedFuture(List.of());

    private Properties settings = new Properties();
    private @Nullable MetricsEndpoint endpoint;

    @Override
    public void configure(Properties configuration) {
        settings = configuration;
    }

    @Override
    public void start() throws MetricsProviderLifeCycleException {
        endpoint = ServiceLoader.load(MetricsEndpoint.class)
                .findFirst()
                .orElseThrow(() -> new MetricsProviderLifeCycleException("barnabas-console.jar is missing"));
        try {
            endpoint.start(
                    settings.getProperty("httpHost", ""),
                    Integer.parseInt(settings.getProperty("httpPort", DEFAULT_PORT)),
                    Boolean.parseBoolean(settings.getProperty("exportJvmInfo", "true")),
                    this::read);
        } catch (IOException e) {
            stop();
            throw new MetricsProviderLifeCycleException(e.getMessage(), e);
        }
        thread.scheduleAtFixedRate(metrics::tick, Meter.TICK_S, Meter.TICK_S, TimeUnit.SECONDS);
    }

    /** Reads all metrics. Requests share a read that has not ended, so that no queue grows. */
    private synchronized CompletableFuture<List<Metric>> read() {
        if (reading.isDone()) {
            reading = CompletableFuture.supplyAsync(metrics::read, thread);
        }
        return reading;
    }

    @Override
    public MetricsContext getRootContext() {
        return metrics;
    }

    @Override
    public void stop() {
        if (endpoint != null) {
            endpoint.close();
        }
        thread.shutdownNow();
    }

    /** Answers {@code mntr}, with Prometheus' names, as ZooKeeper's provider does. */
    @Override
    public void dump(BiConsumer<String, Object> sink) {
        for (Metric metric : metrics.read()) {
            for (Sample sample : metric.samples()) {
                String labels = sample.labels().entrySet().stream()
                        .map(label -> label.getKey() + "=\"" + label.getValue() + "\"")
                        .collect(Collectors.joining(","));
                sink.accept(
                        metric.name() + sample.suffix() + (labels.isEmpty() ? "" : "{" + labels + "}"), sample.value());
            }
        }
    }

    @Override
    public void resetAllValues() {
        // Prometheus expects counters that only grow.
    }
}
