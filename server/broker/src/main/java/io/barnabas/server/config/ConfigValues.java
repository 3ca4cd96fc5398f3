package io.barnabas.server.config;

import io.barnabas.common.config.ConfigKey;
import io.barnabas.server.config.keys.MetadataVersion;
import io.barnabas.storage.tier.StoreSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The values of a broker's settings without their checks, so that a check does not depend on the configuration that calls it. */
public interface ConfigValues {
    <T> T get(ConfigKey<T> key);

    Map<String, String> originals();

    MetadataVersion interBrokerProtocolVersion();

    List<Path> logDirs();

    long logRetentionTimeMs();

    Optional<StoreSettings> builtInStore();
}
