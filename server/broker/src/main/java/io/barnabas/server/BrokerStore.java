package io.barnabas.server;

import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_STORAGE_MANAGER_CLASS_NAME;

import io.barnabas.common.Time;
import io.barnabas.common.config.PluginAdapters;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.feature.tier.PooledStoreCalls;
import io.barnabas.feature.tier.StoreCalls;
import io.barnabas.server.plugin.PluginHost;
import io.barnabas.storage.tier.RemoteStore;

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
     * @throws io.barnabas.common.config.ConfigException if a plugin cannot be loaded or configured
     */
    public static StoreCalls open(PluginHost host, Metrics metrics, Time time) {
        String className = host.config().get(REMOTE_LOG_STORAGE_MANAGER_CLASS_NAME);
        RemoteStore store = PluginAdapters.find(Loader.class, REMOTE_LOG_STORAGE_MANAGER_CLASS_NAME.name(), className)
                .load(host);
        return new PooledStoreCalls(store, className, host, metrics, time);
    }
}
