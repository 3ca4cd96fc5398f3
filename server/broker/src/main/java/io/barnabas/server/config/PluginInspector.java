package io.barnabas.server.config;

import io.barnabas.common.config.ConfigException;
import java.util.Optional;

/**
 * Checks the classes of plugins without running their code. Each method returns the error for a class that the plugin's
 * signatures name, but that is missing. It throws a {@link ConfigException} if the plugin cannot be created at all.
 */
public interface PluginInspector {
    Optional<String> inspect(PluginSetting plugin, KafkaConfig config);

    /**
     * Checks the class of a JAAS login module.
     *
     * @param source the setting or the JAAS section that names the class
     */
    Optional<String> inspectLoginModule(String source, String className);
}
