package io.barnabas.server.metrics;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.PluginAdapters;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.PluginSetting;
import io.barnabas.server.config.PluginSetting.Kind;
import io.barnabas.server.metrics.ReporterAdapter.Reporter;
import io.barnabas.server.plugin.PluginHost;
import io.barnabas.server.plugin.ReconfigurablePlugin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops the third-party readers of a broker's metrics: reporters, and agents that read Yammer's registry. Each reporter has
 * a pool of its own, so that it cannot hold up another one. Thread-safe.
 */
public final class Reporters implements ReconfigurablePlugin {
    private static final Logger LOG = LoggerFactory.getLogger(Reporters.class);
    private static final String SETTING = Kind.METRICS_REPORTER.key();
    /** The package of the class that holds Yammer's registry. */
    private static final String REGISTRY_PACKAGE = "org.apache.kafka.server.metrics";

    private record Running(Reporter reporter, MetricsFeed feed) {}

    private final PluginHost host;
    private final MetricsFeeds feeds;
    private final Runnable onFirstReader;
    private final Map<String, Running> running = new ConcurrentHashMap<>();
    private final AtomicBoolean hasReader = new AtomicBoolean();

    /** @param onFirstReader called on any thread, and must not block */
    public Reporters(PluginHost host, MetricsFeeds feeds, Runnable onFirstReader) {
        this.host = host;
        this.feeds = feeds;
        this.onFirstReader = onFirstReader;
    }

    /**
     * Starts the configured reporters, and follows {@code metric.reporters} from now on. Blocks.
     *
     * @throws ConfigException if a reporter of the file fails. One that is only stored in ZooKeeper is logged, because it could keep
     *     all brokers from starting, and the usual way to remove it needs a broker
     */
    public void start(KafkaConfig fileConfig) {
        for (PluginSetting setting : PluginSetting.of(host.config(), Kind.YAMMER_REPORTER)) {
            ReporterAdapter adapter = PluginAdapters.find(ReporterAdapter.class, setting.name(), setting.className());
            adapter.startYammerReporter(host, setting.className());
            publishToYammer(adapter);
        }
        for (String className : classNames(host.config())) {
            try {
                add(className);
            } catch (ConfigException e) {
                if (classNames(fileConfig).contains(className)) {
                    throw e;
                }
                logLeftOut(className, e);
            }
        }
        host.addReconfigurable(this);
    }

    /**
     * Fills Yammer's registry if something in this process has asked for it. No setting announces an agent, but a class loader
     * defines a package only when it loads one of its classes. Does not wait for a plugin.
     */
    public void serveAgents() {
        if (hasReader.get() || Reporters.class.getClassLoader().getDefinedPackage(REGISTRY_PACKAGE) == null) {
            return;
        }
        try {
            publishToYammer(PluginAdapters.find(ReporterAdapter.class, "-javaagent", "that reads Yammer's registry"));
        } catch (ConfigException e) {
            // The class path cannot change, so this is logged once.
            hasReader.set(true);
            LOG.error("Yammer's registry stays empty: {}", e.getMessage());
        }
    }

    /** Starts to fill Yammer's registry, which reporters of both kinds read. It stays filled when they are removed. */
    private void publishToYammer(ReporterAdapter adapter) {
        if (hasReader.compareAndSet(false, true)) {
            feeds.add(feed("yammer", adapter.yammerRegistry(host)));
            onFirstReader.run();
        }
    }

    private MetricsFeed feed(String pool, MetricsListener listener) {
        return feeds.create(listener, refresh -> submit(pool, refresh));
    }

    private CompletableFuture<Void> submit(String pool, Runnable work) {
        return host.pool(pool).submit(() -> {
            work.run();
            return null;
        });
    }

    private static List<String> classNames(KafkaConfig config) {
        List<String> names = new ArrayList<>();
        for (PluginSetting setting : PluginSetting.of(config, Kind.METRICS_REPORTER)) {
            if (!names.contains(setting.className())) {
                names.add(setting.className());
            }
        }
        return names;
    }

    private static ReporterAdapter adapter(String className) {
        return PluginAdapters.find(ReporterAdapter.class, SETTING, className);
    }

    private void add(String className) {
        ReporterAdapter adapter = adapter(className);
        Reporter reporter = adapter.reporter(host, className);
        MetricsFeed feed = feed(className, reporter);
        feed.refresh();
        reporter.start();
        running.put(className, new Running(reporter, feed));
        feeds.add(feed);
        publishToYammer(adapter);
    }

    @Override
    public boolean isAffected(KafkaConfig before, KafkaConfig after) {
        return !classNames(before).equals(classNames(after));
    }

    @Override
    public void validate(KafkaConfig before, KafkaConfig after) {
        List<String> added = classNames(after);
        added.removeAll(classNames(before));
        added.forEach(className -> adapter(className).reporter(host, className));
    }

    /**
     * Closes the removed reporters, then starts the added ones. It waits for each, within the time limit, because a new one may need the
     * port of a removed one.
     */
    @Override
    public void reconfigure(KafkaConfig before, KafkaConfig after) {
        List<String> wanted = classNames(after);
        List<CompletableFuture<Void>> calls = new ArrayList<>();
        for (String className : List.copyOf(running.keySet())) {
            if (!wanted.remove(className)) {
                Running removed = running.remove(className);
                feeds.remove(removed.feed());
                LOG.info("Closing the plugin {} of {}", className, SETTING);
                calls.add(call(
                        className,
                        removed.reporter()::close,
                        e -> LOG.warn("Could not close {}: {}", className, e.getMessage())));
            }
        }
        calls.forEach(CompletableFuture::join);
        wanted.forEach(className -> calls.add(call(className, () -> add(className), e -> logLeftOut(className, e))));
        calls.forEach(CompletableFuture::join);
    }

    private CompletableFuture<Void> call(String className, Runnable work, Consumer<Throwable> onFailure) {
        return submit(className, work).exceptionally(failure -> {
            onFailure.accept(failure);
            return null;
        });
    }

    private static void logLeftOut(String className, Throwable why) {
        LOG.error(
                "The broker continues without the reporter {}, which is stored in ZooKeeper: {}",
                className,
                why.getMessage());
    }
}
