package io.barnabas.server.config;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.config.keys.DeadLetterConfigs;
import io.barnabas.server.config.keys.EncryptedTopicConfigs;
import io.barnabas.server.config.keys.LogConfigs;
import io.barnabas.server.config.keys.MasterKeyConfigs;
import io.barnabas.server.config.keys.MetadataVersion;
import io.barnabas.server.config.keys.RemoteLogConfigs;
import io.barnabas.server.config.keys.SchemaConfigs;
import io.barnabas.server.config.keys.TopicConfigDef;
import io.barnabas.storage.log.LogConfigKeys;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Derives the defaults of topic settings on this broker, and validates the overrides of topics. */
public final class TopicConfigs {
    private TopicConfigs() {}

    /** The broker keys that provide the defaults of topics. */
    public static Set<String> brokerKeys() {
        Set<String> keys = new HashSet<>(TopicConfigDef.serverKeys());
        keys.add(LogConfigKeys.ENCRYPTION);
        return keys;
    }

    /** Returns the defaults of topics: the broker's settings under their topic-level keys. */
    static Map<String, String> defaults(KafkaConfig config) {
        Map<String, String> defaults = new HashMap<>();
        for (ConfigKey<?> key : TopicConfigDef.DEF.keys().values()) {
            Optional<String> serverKey = TopicConfigDef.serverKey(key.name());
            Object value = serverKey.isPresent() ? config.value(serverKey.get()) : key.defaultValue();
            defaults.put(key.name(), key.type().format(value));
        }
        defaults.put("retention.ms", Long.toString(config.logRetentionTimeMs()));
        defaults.put("segment.ms", Long.toString(config.logRollTimeMs()));
        defaults.put("segment.jitter.ms", Long.toString(config.logRollJitterMs()));
        defaults.put("flush.ms", Long.toString(config.logFlushIntervalMs()));
        putTimestampLimit(defaults, "message.timestamp.before.max.ms");
        putTimestampLimit(defaults, "message.timestamp.after.max.ms");
        defaults.put("message.format.version", messageFormatVersion(config));
        if (config.get(RemoteLogConfigs.REMOTE_LOG_STORAGE_SYSTEM_ENABLE)) {
            defaults.put(LogConfigKeys.REMOTE_STORAGE_SYSTEM_ENABLE, "true");
        }
        if (config.get(MasterKeyConfigs.REQUIRED)) {
            defaults.put(LogConfigKeys.ENCRYPTION, "true");
            defaults.put(LogConfigKeys.ENCRYPTION_REQUIRED, "true");
        } else if (config.isSet(EncryptedTopicConfigs.ENCRYPTION)) {
            defaults.put(LogConfigKeys.ENCRYPTION, config.originals().get(LogConfigKeys.ENCRYPTION));
        }
        return defaults;
    }

    /**
     * Completes a limit of timestamps. If the limit is not set, it takes the value of the older key that covered both past and future
     * (KIP-937).
     */
    private static void putTimestampLimit(Map<String, String> defaults, String key) {
        if (defaults.get(key).equals(Long.toString(Long.MAX_VALUE))) {
            defaults.put(key, defaults.get("message.timestamp.difference.max.ms"));
        }
    }

    /**
     * Returns the message format version in effect. From inter.broker.protocol.version 3.0 on there is only one format, and the setting is
     * ignored (KIP-724).
     */
    private static String messageFormatVersion(KafkaConfig config) {
        if (config.interBrokerProtocolVersion().isAtLeast(MetadataVersion.IBP_3_0_IV1)) {
            return MetadataVersion.IBP_3_0_IV1.version();
        }
        return MetadataVersion.parse(config.get(LogConfigs.LOG_MESSAGE_FORMAT_VERSION))
                .orElseThrow()
                .version();
    }

    /**
     * Checks the overrides of a topic about to be created.
     *
     * @param overrides values may be null, because requests can contain null
     * @throws ApiException INVALID_CONFIG with the text Apache Kafka gives
     */
    public static void validate(KafkaConfig config, Map<String, String> overrides) {
        TreeSet<String> nulls = new TreeSet<>();
        overrides.forEach((name, value) -> {
            if (value == null) {
                nulls.add(name);
            }
        });
        if (!nulls.isEmpty()) {
            throw new ApiException(
                    Errors.INVALID_CONFIG, "Null value not supported for topic configs: " + String.join(",", nulls));
        }
        overrides.forEach((name, value) -> throwIfEndsEncryption(config, name, value));
        try {
            throwIfInvalid(config, overrides);
            throwIfWithoutRegistry(config, overrides);
        } catch (ConfigException e) {
            throw new ApiException(Errors.INVALID_CONFIG, e.getMessage());
        }
    }

    /**
     * Checks a topic's overrides: first the names, then the values, then the values against each other.
     *
     * @throws ApiException INVALID_CONFIG for an unknown name or values that conflict
     * @throws ConfigException for a value that is wrong in itself
     */
    static void throwIfInvalid(KafkaConfig config, Map<String, String> overrides) {
        for (String name : new TreeSet<>(overrides.keySet())) {
            if (TopicConfigDef.DEF.key(name).isEmpty()
                    && SchemaConfigs.TOPIC.key(name).isEmpty()
                    && DeadLetterConfigs.TOPIC.key(name).isEmpty()
                    && EncryptedTopicConfigs.TOPIC.key(name).isEmpty()) {
                throw new ApiException(Errors.INVALID_CONFIG, "Unknown topic config name: " + name);
            }
        }
        var unused = DeadLetterConfigs.TOPIC.parse(overrides);
        unused = EncryptedTopicConfigs.TOPIC.parse(overrides);
        Map<String, String> combined = defaults(config);
        combined.putAll(overrides);
        Map<String, Object> values = TopicConfigDef.DEF.parse(combined);
        long minLag = (Long) values.get("min.compaction.lag.ms");
        long maxLag = (Long) values.get("max.compaction.lag.ms");
        if (minLag > maxLag) {
            throw new ApiException(
                    Errors.INVALID_CONFIG,
                    "conflict topic config setting min.compaction.lag.ms (" + minLag + ") > max.compaction.lag.ms ("
                            + maxLag + ")");
        }
        TierRules.throwIfInvalid(config, values);
    }

    /** Refuses new settings that need a schema registry. */
    static void throwIfWithoutRegistry(KafkaConfig config, Map<String, String> overrides) {
        boolean validates = SchemaConfigs.TOPIC.parse(overrides).containsValue(true);
        if (validates && !config.originals().containsKey(SchemaConfigs.URL)) {
            throw new ApiException(
                    Errors.INVALID_CONFIG,
                    "Schema ids can be validated only if all brokers have the setting " + SchemaConfigs.URL);
        }
    }

    /**
     * Refuses a requested setting that turns off required encryption. The logs would ignore it.
     *
     * @param value null removes the setting
     */
    static void throwIfEndsEncryption(KafkaConfig config, String name, String value) {
        if (name.equals(LogConfigKeys.ENCRYPTION)
                && config.get(MasterKeyConfigs.REQUIRED)
                && (value == null || !Boolean.parseBoolean(value.trim()))) {
            throw new ApiException(
                    Errors.POLICY_VIOLATION,
                    "Encryption cannot be turned off, because the brokers have " + MasterKeyConfigs.REQUIRED.name()
                            + "=true in server.properties.");
        }
    }

    /** Refuses the default of encryption in settings that not all brokers share. */
    static void throwIfEncryptionIsSet(Map<String, String> settings) {
        if (settings.containsKey(LogConfigKeys.ENCRYPTION)) {
            throw ConfigException.invalidValue(
                    LogConfigKeys.ENCRYPTION,
                    settings.get(LogConfigKeys.ENCRYPTION),
                    "all brokers must agree on it. Remove it here, and set it for the running cluster with"
                            + " kafka-encryption.sh");
        }
    }
}
