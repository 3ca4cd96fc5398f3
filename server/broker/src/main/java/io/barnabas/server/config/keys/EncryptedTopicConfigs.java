package io.barnabas.server.config.keys;

import static io.barnabas.common.config.ConfigKey.bool;
import static io.barnabas.common.config.Importance.MEDIUM;

import io.barnabas.common.config.ConfigDef;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.storage.log.LogConfigKeys;
import java.util.List;

/** The setting that encrypts a topic. As a dynamic setting of all brokers, it is the default of all topics. */
public final class EncryptedTopicConfigs {
    public static final ConfigKey<Boolean> ENCRYPTION = bool(
            LogConfigKeys.ENCRYPTION,
            false,
            MEDIUM,
            "Whether the brokers encrypt the topic's records on their disks. As a dynamic setting of all"
                    + " brokers, it is the default of all topics.");

    public static final ConfigDef TOPIC = ConfigDef.of(List.of(ENCRYPTION));

    private EncryptedTopicConfigs() {}
}
