package io.barnabas.common.config;

import java.util.ServiceLoader;

/**
 * Finds the adapters that run third-party plugins. They are services of the module {@code server/plugins}. They and Apache Kafka's
 * jars are the component {@code plugins}, which the scripts add to the class path if a plugin may need it.
 */
public final class PluginAdapters {
    /** One class file of each part of the component. Looking for them loads no class. */
    private static final String[] PARTS = {
        "io/barnabas/plugins/PluginLoader.class", "org/apache/kafka/common/Configurable.class"
    };

    private PluginAdapters() {}

    /** Whether the component is on the class path. */
    public static boolean areAvailable() {
        for (String part : PARTS) {
            if (PluginAdapters.class.getClassLoader().getResource(part) == null) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns a new adapter that implements a port.
     *
     * @param setting the setting that names a plugin, for the error message
     * @throws ConfigException if the component is missing
     */
    public static <T> T find(Class<T> port, String setting, String className) {
        if (!areAvailable()) {
            throw new ConfigException(whyUnavailable(setting, className));
        }
        return ServiceLoader.load(port, PluginAdapters.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("No adapter implements " + port.getName()));
    }

    /** The error message for a missing component, with the command that installs it. */
    public static String whyUnavailable(String setting, String className) {
        // The scripts set the property. They leave an installed component off the class path unless there are jars of
        // plugins.
        String command = System.getProperty(DataFolder.HOME, ".") + "/bin/install-component.sh plugins";
        boolean isFound = className.startsWith("kafka.")
                || className.startsWith("org.apache.kafka.")
                || PluginAdapters.class.getClassLoader().getResource(className.replace('.', '/') + ".class") != null;
        return isFound
                ? setting + " names the plugin " + className
                        + ", which needs Apache Kafka's jars. Install or update them with: " + command
                : notFound(setting, className)
                        + " A plugin also needs Apache Kafka's jars, which this command installs: " + command;
    }

    /** The error message for a plugin whose class is missing. */
    public static String notFound(String setting, String className) {
        return setting + " names the plugin " + className
                + ", which was not found. Its jar must be directly in libs/, or on CLASSPATH, before the start.";
    }
}
