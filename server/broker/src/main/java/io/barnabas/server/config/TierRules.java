package io.barnabas.server.config;

import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_METADATA_MANAGER_CLASS_NAME;
import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_STORAGE_MANAGER_CLASS_NAME;
import static io.barnabas.server.config.keys.RemoteLogConfigs.REMOTE_LOG_STORAGE_SYSTEM_ENABLE;
import static io.barnabas.storage.log.LogConfigKeys.REMOTE_STORAGE_ENABLE;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.Tiering;
import io.barnabas.server.config.keys.LogRetentionConfigs;
import io.barnabas.server.config.keys.MasterKeyConfigs;
import io.barnabas.server.config.keys.MetadataVersion;
import io.barnabas.storage.tier.StoreSettings;
import java.util.List;
import java.util.Map;

/** Checks the settings of tiered storage (KIP-405), with the errors of Apache Kafka 3.9. */
final class TierRules {
    private static final long UNLIMITED = -1;
    private static final long AS_TOTAL = -2;

    private TierRules() {}

    /** Adds the reasons why a broker cannot start with tiered storage. */
    static void addRefusals(ConfigValues config, List<String> refusals) {
        config.builtInStore().ifPresent(store -> addRefusals(config, store, refusals));
        if (!config.get(REMOTE_LOG_STORAGE_SYSTEM_ENABLE)) {
            return;
        }
        if (config.get(REMOTE_LOG_STORAGE_MANAGER_CLASS_NAME) == null
                && config.builtInStore().isEmpty()) {
            refusals.add(REMOTE_LOG_STORAGE_SYSTEM_ENABLE.name()
                    + "=true asks for tiered storage, but no store is set. Set barnabas.tier.url or "
                    + REMOTE_LOG_STORAGE_MANAGER_CLASS_NAME.name() + ".");
        }
        String metadataManager = config.get(REMOTE_LOG_METADATA_MANAGER_CLASS_NAME);
        if (!metadataManager.equals(REMOTE_LOG_METADATA_MANAGER_CLASS_NAME.defaultValue())) {
            refusals.add(REMOTE_LOG_METADATA_MANAGER_CLASS_NAME.name() + "=" + metadataManager
                    + " is not supported. This broker would look for remote segments only in __remote_log_metadata, and"
                    + " miss those that the class has stored elsewhere. Keep Apache Kafka on all brokers.");
        }
        if (config.interBrokerProtocolVersion().isLessThan(MetadataVersion.IBP_3_5_IV0)) {
            refusals.add("Tiered storage needs inter.broker.protocol.version 3.5 or newer, not "
                    + config.interBrokerProtocolVersion().shortVersion()
                    + ". With an older one, a new replica cannot start from the remote store.");
        }
        if (config.get(MasterKeyConfigs.REQUIRED)) {
            refusals.add(MasterKeyConfigs.REQUIRED.name()
                    + "=true does not work with tiered storage, because the remote store would get"
                    + " readable records. Remove that line, or the store if no topic is tiered.");
        }
        try {
            throwIfLocalExceedsTotal(config);
            RemoteLogMetadataConfig.of(config);
        } catch (ConfigException e) {
            refusals.add(e.explanation());
        }
    }

    private static void addRefusals(ConfigValues config, StoreSettings store, List<String> refusals) {
        if (!config.get(REMOTE_LOG_STORAGE_SYSTEM_ENABLE)) {
            refusals.add("barnabas.tier.url asks for tiered storage, but " + REMOTE_LOG_STORAGE_SYSTEM_ENABLE.name()
                    + " is false. Remove one of these settings.");
        }
        // By name only, because a look at a mount may hang.
        store.folder()
                .ifPresent(
                        folder -> config.logDirs().stream()
                                .filter(dir ->
                                        folder.startsWith(dir.toAbsolutePath().normalize()))
                                .forEach(
                                        dir -> refusals.add(
                                                store.url() + " is inside the log directory " + dir
                                                        + ". Its segments would fill that disk, and be lost with it. Choose a folder on another volume.")));
    }

    /**
     * Checks the settings of a topic.
     *
     * @param values the parsed value of each key, with the broker's defaults
     * @throws ApiException INVALID_CONFIG for a setting of KIP-950 that does not fit
     * @throws ConfigException for values that do not fit each other or the broker
     */
    static void throwIfInvalid(ConfigValues config, Map<String, Object> values) {
        boolean stopsCopies = (Boolean) values.get(Tiering.COPY_DISABLE);
        if ((stopsCopies || (Boolean) values.get(Tiering.DELETE_ON_DISABLE))
                && !config.get(REMOTE_LOG_STORAGE_SYSTEM_ENABLE)) {
            throw new ApiException(
                    Errors.INVALID_CONFIG,
                    "It is invalid to set `remote.log.delete.on.disable` or `remote.log.copy.disable` under"
                            + " Zookeeper's mode.");
        }
        if (!(Boolean) values.get(REMOTE_STORAGE_ENABLE)) {
            return;
        }
        if (!config.get(REMOTE_LOG_STORAGE_SYSTEM_ENABLE)) {
            throw new ConfigException("Tiered Storage functionality is disabled in the broker."
                    + " Give all brokers a store first: see docs/operate/tiered-storage.md.");
        }
        if (((List<?>) values.get("cleanup.policy")).contains("compact")) {
            throw new ConfigException("Remote log storage is unsupported for the compacted topics");
        }
        for (String total : List.of("retention.bytes", "retention.ms")) {
            String local = "local." + total;
            throwIfExceeds(local, (Long) values.get(local), total, (Long) values.get(total));
            if (stopsCopies
                    && (Long) values.get(local) != AS_TOTAL
                    && !values.get(local).equals(values.get(total))) {
                throw new ApiException(
                        Errors.INVALID_CONFIG,
                        "With " + Tiering.COPY_DISABLE + "=true, the brokers' disks keep records for the total"
                                + " retention. Make sure that they have the room, and set " + local + "=-2.");
            }
        }
    }

    /**
     * Refuses a change of a topic's overrides that ends its tiering, if this broker has no store and so cannot check it.
     *
     * @throws ApiException INVALID_CONFIG for such a change
     */
    static void throwIfTurnedOff(
            ConfigValues config, String topic, Map<String, String> before, Map<String, String> after) {
        if (Tiering.isOn(before) && !Tiering.isOn(after) && !config.get(REMOTE_LOG_STORAGE_SYSTEM_ENABLE)) {
            throw new ApiException(
                    Errors.INVALID_CONFIG,
                    "Tiered storage cannot be turned off for the topic " + topic
                            + ": this broker has no remote store. Give all brokers the store first.");
        }
    }

    /**
     * Checks a broker's defaults of the local retention.
     *
     * @throws ConfigException if one exceeds the total retention
     */
    static void throwIfLocalExceedsTotal(ConfigValues config) {
        throwIfExceeds(
                LogRetentionConfigs.LOG_LOCAL_RETENTION_MS.name(),
                config.get(LogRetentionConfigs.LOG_LOCAL_RETENTION_MS),
                "log.retention.ms",
                config.logRetentionTimeMs());
        throwIfExceeds(
                LogRetentionConfigs.LOG_LOCAL_RETENTION_BYTES.name(),
                config.get(LogRetentionConfigs.LOG_LOCAL_RETENTION_BYTES),
                "log.retention.bytes",
                config.get(LogRetentionConfigs.LOG_RETENTION_BYTES));
    }

    private static void throwIfExceeds(String localKey, long local, String totalKey, long total) {
        if (total <= UNLIMITED || local == AS_TOTAL) {
            return;
        }
        if (local == UNLIMITED) {
            throw ConfigException.invalidValue(
                    localKey, local, "Value must not be -1 as " + totalKey + " value is set as " + total + ".");
        }
        if (local > total) {
            throw ConfigException.invalidValue(
                    localKey, local, "Value must not be more than " + totalKey + " property value: " + total);
        }
    }
}
