package io.barnabas.server.plugin;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Failures;
import io.barnabas.common.Time;
import io.barnabas.common.concurrent.DaemonThreads;
import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.config.keys.ServerConfigs;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads and the life cycle of one broker's plugins. Adapters get it when they load a plugin. It has no thread until then.
 * Thread-safe.
 */
public final class PluginHost implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PluginHost.class);
    private static final long CHECK_INTERVAL_MS = 250;

    /** The time limit of a start, as a multiple of that of other calls. A plugin may download its rules when it starts. */
    public static final int START_LIMIT_FACTOR = 10;

    private final int brokerId;
    private final String clusterId;
    private final Metrics metrics;
    private final Time time;
    private final Map<String, Plugin> plugins = new ConcurrentHashMap<>();
    private final Map<String, PluginPool> pools = new ConcurrentHashMap<>();
    private final List<ReconfigurablePlugin> reconfigurables = new CopyOnWriteArrayList<>();
    private final Deque<Runnable> closers = new ConcurrentLinkedDeque<>();
    private volatile KafkaConfig config;

    @GuardedBy("this")
    private ScheduledExecutorService timer;

    @GuardedBy("this")
    private CompletableFuture<?> lastChange;

    public PluginHost(int brokerId, String clusterId, KafkaConfig config, Metrics metrics, Time time) {
        this.brokerId = brokerId;
        this.clusterId = clusterId;
        this.config = config;
        this.metrics = metrics;
        this.time = time;
    }

    public int brokerId() {
        return brokerId;
    }

    public String clusterId() {
        return clusterId;
    }

    /** The configuration in effect. */
    public KafkaConfig config() {
        return config;
    }

    /** The time limit of a call, milliseconds. */
    public long timeoutMs() {
        return config.get(BarnabasConfigs.PLUGIN_TIMEOUT_MS);
    }

    /** The guard for calls into a class. All its instances share it. */
    public Plugin plugin(String className) {
        return plugins.computeIfAbsent(
                className, name -> new Plugin(name, config.get(BarnabasConfigs.SLOW_REQUEST_MS), metrics, time));
    }

    /** The pool with the threads {@code plugin-NAME}, at most {@code num.io.threads} of them. */
    public PluginPool pool(String name) {
        return pool(name, 1);
    }

    /** The pool with the threads {@code plugin-NAME}, which gets this size if it is new. */
    public PluginPool pool(String name, PluginPool.Size size) {
        return pool(name, size, 1);
    }

    private PluginPool pool(String name, int limitFactor) {
        int threads = config.get(ServerConfigs.NUM_IO_THREADS);
        return pool(name, new PluginPool.Size(threads, 0, PluginPool.MAX_WAITING), limitFactor);
    }

    private synchronized PluginPool pool(String name, PluginPool.Size size, int limitFactor) {
        if (timer == null) {
            timer = Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("plugin-timer"));
            Runnable expire = Failures.guarded(() -> pools.values().forEach(PluginPool::expire));
            timer.scheduleWithFixedDelay(expire, CHECK_INTERVAL_MS, CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
        }
        long limitMs = limitFactor * timeoutMs();
        return pools.computeIfAbsent(name, absent -> new PluginPool(name, size, limitMs, metrics, time));
    }

    /**
     * Runs work that creates and configures plugins, and waits for it.
     *
     * @throws ConfigException if a plugin fails or does not answer, with its exception as the cause
     */
    public <T> T start(Supplier<T> work) {
        return PluginTask.current() != null
                ? work.get()
                : awaitStart(pool("start", START_LIMIT_FACTOR).submit(work, false));
    }

    /**
     * Waits for a step of a plugin's start, which has its own time limit.
     *
     * @throws ConfigException if it fails with a {@link PluginException}
     */
    public <T> T awaitStart(CompletableFuture<T> step) {
        assert ThreadRules.mayBlock();
        try {
            return step.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof PluginException failure) {
                throw new ConfigException(failure.getMessage(), failure.getCause());
            }
            throw Failures.triage(e.getCause());
        }
    }

    public void addReconfigurable(ReconfigurablePlugin plugin) {
        reconfigurables.add(plugin);
    }

    public void removeReconfigurable(ReconfigurablePlugin plugin) {
        reconfigurables.remove(plugin);
    }

    /** Lets the affected plugins validate a change. The future fails with a {@link ConfigException} or a {@link PluginException}. */
    public CompletableFuture<Void> validate(KafkaConfig before, KafkaConfig after) {
        return CompletableFuture.allOf(reconfigurables.stream()
                .filter(plugin -> plugin.isAffected(before, after))
                .map(plugin -> onConfigThread(() -> plugin.validate(before, after)))
                .toArray(CompletableFuture<?>[]::new));
    }

    /** Notifies the plugins of a stored change. Does not wait for them. */
    public synchronized void reconfigure(KafkaConfig after) {
        KafkaConfig before = config;
        config = after;
        if (before.originals().equals(after.originals())) {
            return;
        }
        for (ReconfigurablePlugin plugin : reconfigurables) {
            if (!plugin.isAffected(before, after)) {
                continue;
            }
            lastChange = (lastChange == null ? CompletableFuture.completedFuture(null) : lastChange)
                    .thenCompose(done -> onConfigThread(() -> plugin.reconfigure(before, after)))
                    .exceptionally(failure -> {
                        LOG.error(
                                "A plugin keeps its previous settings: {}",
                                failure.getCause().getMessage());
                        return null;
                    });
        }
    }

    private CompletableFuture<Void> onConfigThread(Runnable work) {
        return pool("config").submit(() -> {
            work.run();
            return null;
        });
    }

    /** Adds work that closes a plugin. It runs on a pool when the broker stops, in the reverse order of these calls. */
    public void addCloser(Runnable closer) {
        closers.addFirst(closer);
    }

    public void removeCloser(Runnable closer) {
        closers.remove(closer);
    }

    /** Closes the plugins. Waits for each at most for the time limit. */
    @Override
    public void close() {
        pools.values().forEach(PluginPool::close);
        for (Runnable closer = closers.poll(); closer != null; closer = closers.poll()) {
            Runnable close = closer;
            pool("stop")
                    .submit(() -> {
                        close.run();
                        return null;
                    })
                    .exceptionally(logged -> null)
                    .join();
        }
        pools.values().forEach(PluginPool::close);
        synchronized (this) {
            if (timer != null) {
                timer.shutdownNow();
            }
        }
    }
}
