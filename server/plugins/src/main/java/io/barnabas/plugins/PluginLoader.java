package io.barnabas.plugins;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.PluginAdapters;
import io.barnabas.server.plugin.Plugin;
import io.barnabas.server.plugin.PluginHost;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates plugins from their class names. */
public final class PluginLoader {
    private static final Logger LOG = LoggerFactory.getLogger(PluginLoader.class);

    private PluginLoader() {}

    /**
     * Creates and configures a plugin of a broker. Blocks.
     *
     * @param setting names the class, for error messages
     * @throws ConfigException if the class cannot be used, or if the plugin fails
     */
    public static <T> LoadedPlugin<T> load(
            PluginHost host, String setting, String className, Class<T> type, LoadedPlugin.Action<T> configure) {
        Constructor<? extends T> constructor = constructor(setting, className, type);
        missingClass(constructor.getDeclaringClass())
                .ifPresent(error -> LOG.warn(
                        "The plugin {} may fail, because a jar that it refers to is missing: {}", className, error));
        Plugin guard = host.plugin(className);
        return host.start(() -> {
            LoadedPlugin<T> plugin = new LoadedPlugin<>(host, guard, guard.call(() -> create(constructor)));
            plugin.run(configure);
            plugin.onConfigured();
            LOG.info("Loaded the plugin {} of {}", className, setting);
            return plugin;
        });
    }

    /**
     * Loads a class without running any of its code.
     *
     * @throws ConfigException if it is missing, has another type, or has no public constructor without parameters
     */
    public static <T> Constructor<? extends T> constructor(String setting, String className, Class<T> type) {
        return constructor(setting, className, type, PluginLoader.class.getClassLoader());
    }

    /** As {@link #constructor(String, String, Class)}, from a class loader of the plugin's own. */
    public static <T> Constructor<? extends T> constructor(
            String setting, String className, Class<T> type, ClassLoader loader) {
        String start = setting + " names the class " + className;
        try {
            Class<?> found = Class.forName(className, false, loader);
            if (!type.isAssignableFrom(found)) {
                throw new ConfigException(start + ", which does not implement " + type.getName() + ".");
            }
            return found.asSubclass(type).getConstructor();
        } catch (ClassNotFoundException e) {
            throw new ConfigException(PluginAdapters.notFound(setting, className));
        } catch (NoSuchMethodException e) {
            throw new ConfigException(start + ", which has no public constructor without parameters.");
        } catch (LinkageError e) {
            throw new ConfigException(start + ", which cannot be loaded: " + e
                    + ". Put the jars that it needs in libs/ or on CLASSPATH.");
        }
    }

    /** The error for a class that the signatures of a plugin name, but that is missing. The plugin may never need it. */
    public static Optional<String> missingClass(Class<?> plugin) {
        try {
            // Reflection loads the classes in the signatures.
            for (Class<?> each = plugin; each != null; each = each.getSuperclass()) {
                var unusedFields = each.getDeclaredFields();
                var unusedMethods = each.getDeclaredMethods();
            }
            return Optional.empty();
        } catch (LinkageError e) {
            return Optional.of(e.toString());
        }
    }

    /**
     * Creates an instance of a plugin.
     *
     * @throws Exception the constructor's own exception, unwrapped
     */
    public static <T> T create(Constructor<T> constructor) throws Exception {
        try {
            return constructor.newInstance();
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw (Exception) e.getCause();
        }
    }
}
