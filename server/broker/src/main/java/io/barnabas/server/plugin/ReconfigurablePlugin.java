package io.barnabas.server.plugin;

import io.barnabas.server.config.KafkaConfig;

/** Plugins that follow dynamic changes of settings (KIP-226). Validation and change run on a {@link PluginPool}. */
public interface ReconfigurablePlugin {
    /** Whether to call the other methods for a change. Called on any thread, so it must not block or call a plugin. */
    boolean isAffected(KafkaConfig before, KafkaConfig after);

    /**
     * Checks a change before it is stored.
     *
     * @throws io.barnabas.common.config.ConfigException to refuse a change before it is stored
     */
    void validate(KafkaConfig before, KafkaConfig after);

    /** Applies a stored change. One call at a time, in the order of the changes. */
    void reconfigure(KafkaConfig before, KafkaConfig after);
}
