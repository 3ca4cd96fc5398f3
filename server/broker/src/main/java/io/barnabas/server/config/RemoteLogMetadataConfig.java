package io.barnabas.server.config;

import io.barnabas.common.config.ConfigException;
import io.barnabas.server.config.keys.OffsetsConfigs;
import io.barnabas.server.config.keys.RemoteLogConfigs;

/**
 * The settings with which {@code __remote_log_metadata} is created. Their names begin with the value of {@code
 * remote.log.metadata.manager.impl.prefix}, so they are no keys of the broker.
 *
 * @param prefix the common beginning of their names
 * @param retentionMs -1 for ever
 */
public record RemoteLogMetadataConfig(String prefix, int partitions, short replicas, long retentionMs) {
    public static final String PARTITIONS = "num.partitions";
    public static final String REPLICAS = "replication.factor";
    private static final String RETENTION_MS = "retention.ms";
    private static final int DEFAULT_PARTITIONS = 50;
    private static final int MAX_PARTITIONS = 10_000;
    private static final short DEFAULT_REPLICAS = 3;

    /**
     * Reads the settings.
     *
     * @throws ConfigException if one is no number, or out of range
     */
    public static RemoteLogMetadataConfig of(ConfigValues config) {
        String prefix =
                config.get(RemoteLogConfigs.REMOTE_LOG_METADATA_MANAGER_IMPL_PREFIX) + "remote.log.metadata.topic.";
        return new RemoteLogMetadataConfig(
                prefix,
                (int) number(config, prefix + PARTITIONS, DEFAULT_PARTITIONS, 1, MAX_PARTITIONS),
                (short) number(config, prefix + REPLICAS, defaultReplicas(config), 1, Short.MAX_VALUE),
                number(config, prefix + RETENTION_MS, -1, -1, Long.MAX_VALUE));
    }

    private static short defaultReplicas(ConfigValues config) {
        return config.builtInStore().isPresent()
                ? config.get(OffsetsConfigs.OFFSETS_TOPIC_REPLICATION_FACTOR)
                : DEFAULT_REPLICAS;
    }

    private static long number(ConfigValues config, String name, long fallback, long min, long max) {
        String text = config.originals().get(name);
        try {
            long value = text == null ? fallback : Long.parseLong(text.trim());
            if (value < min || value > max) {
                throw ConfigException.invalidValue(name, text, "Value must be between " + min + " and " + max);
            }
            return value;
        } catch (NumberFormatException e) {
            throw ConfigException.invalidValue(name, text, "Not a number");
        }
    }
}
