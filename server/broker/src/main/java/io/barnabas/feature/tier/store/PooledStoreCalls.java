package io.barnabas.feature.tier.store;

import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_MANAGER_COPIER_THREAD_POOL_SIZE;
import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_MANAGER_EXPIRATION_THREAD_POOL_SIZE;
import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_MANAGER_THREAD_POOL_SIZE;
import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_READER_MAX_PENDING_TASKS;
import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_READER_THREADS;

import io.barnabas.common.Time;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.Timer;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.plugin.Plugin;
import io.barnabas.server.plugin.PluginException;
import io.barnabas.server.plugin.PluginHost;
import io.barnabas.server.plugin.PluginPool;
import io.barnabas.server.plugin.PluginTask;
import io.barnabas.storage.tier.RemoteStore;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls the store on three {@link PluginPool}s, with the sizes and the metrics of Apache Kafka's pools. Thread-safe. */
public final class PooledStoreCalls implements StoreCalls {
    private static final Logger LOG = LoggerFactory.getLogger(PooledStoreCalls.class);

    /** A call gets the time limit of plugins once more for each such amount. With the default of 30 s, that asks for 0.56 MB/s. */
    private static final long BYTES_PER_LIMIT = 16 << 20;

    /** A store may wait for its hanging calls when it is closed, and the logs are closed only after it. */
    private static final long CLOSE_MS = 2_000;

    private static final long LOG_INTERVAL_NS = TimeUnit.MINUTES.toNanos(5);

    private final RemoteStore store;
    private final Plugin guard;
    private final Time time;
    private final Timer readTime;
    private final Lane copies;
    private final Lane deletions;
    private final Lane reads;

    /**
     * Creates the pools, which end with the host.
     *
     * @param store closed with the host, if it is {@link AutoCloseable}
     * @param name the store's name in messages and metrics
     */
    public PooledStoreCalls(RemoteStore store, String name, PluginHost host, Metrics metrics, Time time) {
        KafkaConfig config = host.config();
        this.store = store;
        this.guard = host.plugin(name);
        this.time = time;
        this.copies = new Lane(
                host, Kind.COPY, threads(config, REMOTE_LOG_MANAGER_COPIER_THREAD_POOL_SIZE), PluginPool.MAX_WAITING);
        this.deletions = new Lane(
                host,
                Kind.DELETE,
                threads(config, REMOTE_LOG_MANAGER_EXPIRATION_THREAD_POOL_SIZE),
                PluginPool.MAX_WAITING);
        this.reads = new Lane(
                host,
                Kind.READ,
                config.get(REMOTE_LOG_READER_THREADS),
                config.get(REMOTE_LOG_READER_MAX_PENDING_TASKS));
        this.readTime = metrics.timer(ofManager("RemoteLogReaderFetchRateAndTimeMs"));
        metrics.gauge(ofManager("RemoteLogManagerTasksAvgIdlePercent"), copies::idleRatio);
        metrics.gauge(ofReaders("RemoteLogReaderAvgIdlePercent"), reads::idleRatio);
        metrics.gauge(ofReaders("RemoteLogReaderTaskQueueSize"), reads.pool::queueSize);
        if (store instanceof AutoCloseable closeable) {
            host.addCloser(() -> close(closeable, host.pool("tier-close")));
        }
    }

    private static int threads(KafkaConfig config, ConfigKey<Integer> own) {
        return config.get(config.get(own) > 0 ? own : REMOTE_LOG_MANAGER_THREAD_POOL_SIZE);
    }

    private static MetricName ofManager(String name) {
        return MetricName.of("kafka.log.remote", "RemoteLogManager", name);
    }

    private static MetricName ofReaders(String name) {
        return MetricName.of("org.apache.kafka.storage.internals.log", "RemoteStorageThreadPool", name);
    }

    @Override
    public <T> CompletableFuture<T> submit(Kind kind, long bytes, Call<T> call) {
        Lane lane =
                switch (kind) {
                    case COPY -> copies;
                    case DELETE -> deletions;
                    case READ -> reads;
                };
        Task<T> task = new Task<>(lane, bytes, call);
        lane.pool.execute(task);
        return task.result;
    }

    @Override
    public boolean isClosed() {
        return copies.pool.isClosed() || deletions.pool.isClosed() || reads.pool.isClosed();
    }

    private void close(AutoCloseable closeable, PluginPool pool) {
        boolean hasEnded = pool.submit(() -> guard.call(() -> {
                    closeable.close();
                    return true;
                }))
                .exceptionally(logged -> true)
                .completeOnTimeout(false, CLOSE_MS, TimeUnit.MILLISECONDS)
                .join();
        if (!hasEnded) {
            LOG.warn(
                    "The remote store {} did not close within {} ms. The broker stops anyway",
                    guard.className(),
                    CLOSE_MS);
        }
    }

    /** The threads of one kind of calls. */
    private final class Lane {
        private final String kind;
        private final int threads;
        private final PluginPool pool;
        private final AtomicLong nextLogNs = new AtomicLong(time.nanoseconds());

        Lane(PluginHost host, Kind kind, int threads, int maxWaiting) {
            this.kind = kind.name().toLowerCase(Locale.ROOT);
            this.threads = threads;
            // A read from a socket ignores its interrupt, so one dead connection would cost a thread for ever.
            this.pool = host.pool("tier-" + this.kind, new PluginPool.Size(threads, threads, maxWaiting));
        }

        double idleRatio() {
            return Math.max(0, 1 - (double) pool.busyThreads() / threads);
        }

        /** Logs a stack now and then. The callers report each failure with its partition, and a store may be down for days. */
        void log(PluginException failure) {
            long nowNs = time.nanoseconds();
            long dueNs = nextLogNs.get();
            if (nowNs - dueNs >= 0 && nextLogNs.compareAndSet(dueNs, nowNs + LOG_INTERVAL_NS)) {
                LOG.warn(
                        "Could not {} in the remote store. {}. The next such line follows in five minutes at the earliest",
                        kind,
                        failure.getMessage(),
                        failure.getCause());
            }
        }
    }

    private final class Task<T> extends PluginTask {
        private final CompletableFuture<T> result = new CompletableFuture<>();
        private final Lane lane;
        private final long bytes;
        private final Call<T> call;

        Task(Lane lane, long bytes, Call<T> call) {
            this.lane = lane;
            this.bytes = bytes;
            this.call = call;
        }

        @Override
        protected void run() {
            // The dependent stages run after the guarded call, where no interrupt can reach them.
            result.complete(guard.call(() -> call.run(store)));
        }

        @Override
        protected void onFailure(PluginException failure) {
            Throwable cause = failure.getCause();
            if (cause != null) {
                lane.log(failure);
            }
            // The cause of a time-out only carries the thread's stack.
            result.completeExceptionally(cause instanceof Exception ? cause : failure);
        }

        @Override
        protected void onEnd() {
            if (lane == reads && slowestPlugin() != null) {
                readTime.record(pluginNs());
            }
        }

        @Override
        protected long limitFactor() {
            return 1 + bytes / BYTES_PER_LIMIT;
        }

        @Override
        protected boolean isLogged() {
            return false;
        }
    }
}
