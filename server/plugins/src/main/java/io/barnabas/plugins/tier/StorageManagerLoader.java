package io.barnabas.plugins.tier;

import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_STORAGE_MANAGER_CLASS_NAME;
import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_STORAGE_MANAGER_CLASS_PATH;
import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_STORAGE_MANAGER_IMPL_PREFIX;

import io.barnabas.common.config.ConfigException;
import io.barnabas.plugins.PluginLoader;
import io.barnabas.server.BrokerStore;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.plugin.PluginHost;
import io.barnabas.storage.tier.RemoteStore;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads the {@link RemoteStorageManager} that the settings name. */
public final class StorageManagerLoader implements BrokerStore.Loader {
    private static final Logger LOG = LoggerFactory.getLogger(PluginLoader.class);
    private static final String SETTING = REMOTE_LOG_STORAGE_MANAGER_CLASS_NAME.name();

    @Override
    public RemoteStore load(PluginHost host) {
        ClassLoader loader = classLoader(host.config());
        Constructor<? extends RemoteStorageManager> constructor = constructor(host.config(), loader);
        String prefix = host.config().get(REMOTE_LOG_STORAGE_MANAGER_IMPL_PREFIX);
        Map<String, Object> settings = new HashMap<>();
        host.config().originals().forEach((name, value) -> {
            if (name.startsWith(prefix) && name.length() > prefix.length()) {
                settings.put(name.substring(prefix.length()), value);
            }
        });
        settings.put("broker.id", host.brokerId());
        RemoteStore store = host.start(() -> host.plugin(constructor.getName())
                .call(() -> new StorageManagerAdapter(constructor, loader, settings)));
        LOG.info("Loaded the plugin {} of {}", constructor.getName(), SETTING);
        return store;
    }

    /**
     * Loads the class without running any of its code.
     *
     * @throws ConfigException if it cannot be used
     */
    public static Constructor<? extends RemoteStorageManager> constructor(KafkaConfig config) {
        return constructor(config, classLoader(config));
    }

    private static Constructor<? extends RemoteStorageManager> constructor(KafkaConfig config, ClassLoader loader) {
        String className = config.get(REMOTE_LOG_STORAGE_MANAGER_CLASS_NAME);
        if (loader instanceof ChildFirstLoader && loader.getResource(className.replace('.', '/') + ".class") == null) {
            throw new ConfigException(SETTING + " names the plugin " + className + ", which was not found in "
                    + REMOTE_LOG_STORAGE_MANAGER_CLASS_PATH.name() + "="
                    + config.get(REMOTE_LOG_STORAGE_MANAGER_CLASS_PATH)
                    + ". For all jars of a folder, write FOLDER/*.");
        }
        return PluginLoader.constructor(SETTING, className, RemoteStorageManager.class, loader);
    }

    private static ClassLoader classLoader(KafkaConfig config) {
        String classPath = config.get(REMOTE_LOG_STORAGE_MANAGER_CLASS_PATH);
        ClassLoader parent = StorageManagerLoader.class.getClassLoader();
        try {
            return classPath == null || classPath.isEmpty() ? parent : new ChildFirstLoader(classPath, parent);
        } catch (IOException e) {
            throw new ConfigException(REMOTE_LOG_STORAGE_MANAGER_CLASS_PATH.name() + " cannot be read: " + e);
        }
    }
}
