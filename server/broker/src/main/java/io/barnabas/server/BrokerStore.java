package io.barnabas.server;

import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_MANAGER_TASK_INTERVAL_MS;
import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_STORAGE_MANAGER_CLASS_NAME;

import io.barnabas.common.Time;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.PluginAdapters;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordination.ClusterCoordination;
import io.barnabas.feature.tier.store.GuardedStoreCalls;
import io.barnabas.feature.tier.store.PooledStoreCalls;
import io.barnabas.feature.tier.store.StoreCalls;
import io.barnabas.feature.tier.store.StoreClaim;
import io.barnabas.server.plugin.PluginHost;
import io.barnabas.storage.tier.BuiltInStore;
import io.barnabas.storage.tier.RemoteStore;
import io.barnabas.storage.tier.StoreSettings;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;

/** Chooses and opens the remote store of a broker with tiered storage. */
public final class BrokerStore {
    /** Implemented by the adapters. */
    public interface Loader {
        /** Creates and configures the {@code RemoteStorageManager} that the host's configuration names. Blocks. */
        RemoteStore load(PluginHost host);
    }

    private BrokerStore() {}

    /**
     * Opens the store, which is closed with the host. Blocks.
     *
     * @throws ConfigException if a plugin cannot be loaded or configured, or if the cluster's segments are in another store
     * @throws IOException if ZooKeeper fails, or a component is missing
     */
    static StoreCalls open(
            PluginHost host,
            ClusterCoordination coordination,
            ScheduledExecutorService timer,
            Metrics metrics,
            Time time)
            throws IOException {
        StoreClaim claim = new StoreClaim(
                coordination.tierRegistry(),
                coordination.configStore(),
                host.brokerId(),
                host.config().zooKeeper().connectionTimeoutMs());
        if (host.config().builtInStore().isEmpty()) {
            StoreCalls plugin = openUnchecked(host, metrics, time);
            claim.release();
            return plugin;
        }
        BuiltInStore store = openBuiltIn(host);
        Loop loop = new Loop(timer, time);
        GuardedStoreCalls calls = new GuardedStoreCalls(
                new PooledStoreCalls(store, BuiltInStore.class.getName(), host, metrics, time),
                store,
                host.config().builtInStore().orElseThrow(),
                claim,
                loop,
                host.config().get(REMOTE_LOG_MANAGER_TASK_INTERVAL_MS));
        host.addCloser(loop::close);
        calls.start();
        return calls;
    }

    /** Opens the store like a broker, but without ZooKeeper, and so without a check that it is the cluster's. */
    public static StoreCalls openUnchecked(PluginHost host, Metrics metrics, Time time) throws IOException {
        if (host.config().builtInStore().isPresent()) {
            return new PooledStoreCalls(openBuiltIn(host), BuiltInStore.class.getName(), host, metrics, time);
        }
        String className = host.config().get(REMOTE_LOG_STORAGE_MANAGER_CLASS_NAME);
        RemoteStore store = PluginAdapters.find(Loader.class, REMOTE_LOG_STORAGE_MANAGER_CLASS_NAME.name(), className)
                .load(host);
        return new PooledStoreCalls(store, className, host, metrics, time);
    }

    private static BuiltInStore openBuiltIn(PluginHost host) throws IOException {
        Map<String, String> settings = host.config().originals();
        String key = StoreSettings.managerPrefix(settings) + StoreSettings.CLUSTER_ID;
        if (!settings.getOrDefault(key, host.clusterId()).trim().equals(host.clusterId())) {
            throw ConfigException.invalidValue(key, settings.get(key), "The id of this cluster is " + host.clusterId());
        }
        return BuiltInStore.open(host.config().builtInStore().orElseThrow(), host.clusterId());
    }
}
