package io.barnabas.server.config;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.config.ConfigProviders;
import io.barnabas.common.config.UrlSecrets;
import io.barnabas.coordination.FailureDetectionConfig;
import io.barnabas.coordination.zookeeper.ZooKeeperConfig;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.config.keys.BrokerConfigDef;
import io.barnabas.server.config.keys.LogConfigs;
import io.barnabas.server.config.keys.LogRetentionConfigs;
import io.barnabas.server.config.keys.MetadataVersion;
import io.barnabas.server.config.keys.RemoteLogConfigs;
import io.barnabas.server.config.keys.ReplicationConfigs;
import io.barnabas.server.config.keys.ServerConfigs;
import io.barnabas.storage.tier.StoreSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * A broker's settings. They are read, validated individually and together, and immutable. Each of Kafka's keys and of
 * our own can be read. Parts of the broker use records with just the settings they need.
 */
public final class KafkaConfig implements ConfigValues {
    private final Map<String, String> originals;
    private final Map<String, String> withVariables;
    private final Map<String, Object> values;
    private final ListenerConfig listeners;
    private final Optional<StoreSettings> builtInStore;

    private KafkaConfig(Map<String, String> originals, Map<String, String> withVariables) {
        this.withVariables = Map.copyOf(withVariables);
        this.originals = Collections.unmodifiableMap(new TreeMap<>(originals));
        this.values = BrokerConfigDef.DEF.parse(this.originals);
        values.putAll(BarnabasConfigs.DEF.parse(this.originals));
        this.builtInStore = namesStore() ? StoreSettings.ofBroker(originals) : Optional.empty();
        if (builtInStore.isPresent() && !isSet(RemoteLogConfigs.REMOTE_LOG_STORAGE_SYSTEM_ENABLE)) {
            values.put(RemoteLogConfigs.REMOTE_LOG_STORAGE_SYSTEM_ENABLE.name(), true);
        }
        BrokerRules.throwIfNotZooKeeperBroker(this);
        this.listeners = ListenerParser.parse(this);
        BrokerRules.throwIfInvalid(this);
    }

    /** Keeps a broker without tiered storage from loading its classes. */
    private boolean namesStore() {
        return isSet(BarnabasConfigs.TIER_URL)
                || BarnabasConfigs.TIER_S3_KEYS.stream().anyMatch(this::isSet)
                || get(RemoteLogConfigs.REMOTE_LOG_STORAGE_SYSTEM_ENABLE);
    }

    /**
     * Resolves and validates a broker's settings.
     *
     * @param settings keys and values as in server.properties; unknown keys are kept in {@link #originals()}
     * @throws ConfigException when a value cannot be used; its message is one line naming key and value
     */
    public static KafkaConfig of(Map<String, String> settings) {
        TopicConfigs.throwIfEncryptionIsSet(settings);
        Map<String, String> resolved = ConfigProviders.resolve(settings);
        Map<String, String> withVariables = new HashMap<>(settings);
        withVariables.entrySet().removeAll(resolved.entrySet());
        return ofResolved(resolved, withVariables);
    }

    /**
     * Validates settings without calling configuration providers, so it does not block.
     *
     * @param withVariables see {@link #withVariables()}
     */
    static KafkaConfig ofResolved(Map<String, String> settings, Map<String, String> withVariables) {
        return new KafkaConfig(withSynonyms(settings), withVariables);
    }

    /** Completes broker.id and node.id, which are two names of the same setting. */
    private static Map<String, String> withSynonyms(Map<String, String> settings) {
        Map<String, String> completed = new HashMap<>(settings);
        if (settings.containsKey("broker.id")) {
            completed.putIfAbsent("node.id", settings.get("broker.id"));
        } else if (settings.containsKey("node.id")) {
            completed.put("broker.id", settings.get("node.id"));
        }
        return completed;
    }

    /**
     * A copy in which these settings replace or add to the present ones.
     *
     * @throws ConfigException if the resulting settings are invalid
     */
    public KafkaConfig with(Map<String, String> changes) {
        Map<String, String> changed = new HashMap<>(originals);
        changed.putAll(changes);
        Map<String, String> unchanged = new HashMap<>(withVariables);
        unchanged.keySet().removeAll(changes.keySet());
        return new KafkaConfig(changed, unchanged);
    }

    // Any key.

    /** The settings as they were given, unparsed, including unknown keys. May hold secrets: do not print. */
    @Override
    public Map<String, String> originals() {
        return originals;
    }

    /** The settings whose variables a provider has replaced, as they were written. */
    Map<String, String> withVariables() {
        return withVariables;
    }

    /** Whether the key was given rather than left at its default. */
    public boolean isSet(ConfigKey<?> key) {
        return originals.containsKey(key.name());
    }

    /** The value of a key; null only if it has no default and is not set. */
    @Override
    public <T> T get(ConfigKey<T> key) {
        return key.cast(value(key.name()));
    }

    /**
     * The value of a key whose name is known only at run time, null when it has none.
     *
     * @throws IllegalArgumentException if the key is not a broker setting
     */
    public Object value(String key) {
        Object value = values.get(key);
        if (value == null && !values.containsKey(key)) {
            throw new IllegalArgumentException("not a broker configuration: " + key);
        }
        return value;
    }

    // The broker.

    /** broker.id; -1 to generate one. */
    public int brokerId() {
        return get(ServerConfigs.BROKER_ID);
    }

    /** Whether a broker without an id gets one from ZooKeeper, above {@link #reservedBrokerMaxId()}. */
    public boolean brokerIdGenerationEnable() {
        return get(ServerConfigs.BROKER_ID_GENERATION_ENABLE);
    }

    public int reservedBrokerMaxId() {
        return get(ServerConfigs.RESERVED_BROKER_MAX_ID);
    }

    public Optional<String> rack() {
        return Optional.ofNullable(get(ServerConfigs.BROKER_RACK));
    }

    /** The settings of the built-in store, if tiered storage uses it. They imply remote.log.storage.system.enable. */
    @Override
    public Optional<StoreSettings> builtInStore() {
        return builtInStore;
    }

    @Override
    public MetadataVersion interBrokerProtocolVersion() {
        return MetadataVersion.parse(get(ReplicationConfigs.INTER_BROKER_PROTOCOL_VERSION))
                .orElseThrow();
    }

    /** Time-out of requests this broker sends, milliseconds. */
    public int requestTimeoutMs() {
        return get(ServerConfigs.REQUEST_TIMEOUT_MS);
    }

    /** min.insync.replicas for topics without their own. */
    public int minInsyncReplicas() {
        return get(ReplicationConfigs.MIN_INSYNC_REPLICAS);
    }

    public boolean uncleanLeaderElectionEnable() {
        return get(ReplicationConfigs.UNCLEAN_LEADER_ELECTION_ENABLE);
    }

    public boolean autoLeaderRebalanceEnable() {
        return get(ReplicationConfigs.AUTO_LEADER_REBALANCE_ENABLE);
    }

    public ListenerConfig listeners() {
        return listeners;
    }

    /** log.dirs, or log.dir where that is absent. */
    @Override
    public List<Path> logDirs() {
        return BrokerRules.logDirs(this);
    }

    public TopicDefaults topicDefaults() {
        return new TopicDefaults(
                get(LogConfigs.NUM_PARTITIONS),
                get(ReplicationConfigs.DEFAULT_REPLICATION_FACTOR).shortValue(),
                get(LogConfigs.AUTO_CREATE_TOPICS_ENABLE),
                get(LogConfigs.DELETE_TOPIC_ENABLE));
    }

    public ZooKeeperConfig zooKeeper() {
        return KafkaConfigViews.zooKeeper(this);
    }

    public ReplicationConfig replication() {
        return KafkaConfigViews.replication(this);
    }

    public FailureDetectionConfig failureDetection() {
        return KafkaConfigViews.failureDetection(this);
    }

    public FetchConfig fetch() {
        return KafkaConfigViews.fetch(this);
    }

    /**
     * The value each topic-level key has on this broker when the topic does not override it, as text; all 36 keys.
     * What {@code io.barnabas.storage.log.LogConfig} starts from.
     */
    public Map<String, String> topicConfigDefaults() {
        return TopicConfigs.defaults(this);
    }

    /** max.connections.per.ip.overrides, by host name or address. */
    public Map<String, Integer> maxConnectionsPerIpOverrides() {
        return BrokerRules.maxConnectionsPerIpOverrides(this);
    }

    /**
     * The limit that {@code listener.name.NAME.KEY} sets, 1 or more; the largest int if it is not set.
     *
     * @throws ConfigException if the value is not a positive number
     */
    public int listenerLimit(String listener, String key) {
        return BrokerRules.listenerLimit(this, listener, key);
    }

    // Durations that several keys can give; the finest given one counts.

    /** Retention time, milliseconds; -1 for no limit. */
    @Override
    public long logRetentionTimeMs() {
        Long ms = get(LogRetentionConfigs.LOG_RETENTION_MS);
        Integer minutes = get(LogRetentionConfigs.LOG_RETENTION_MINUTES);
        long effective;
        if (ms != null) {
            effective = ms;
        } else if (minutes != null) {
            effective = TimeUnit.MINUTES.toMillis(minutes);
        } else {
            effective = TimeUnit.HOURS.toMillis(get(LogRetentionConfigs.LOG_RETENTION_HOURS));
        }
        return effective < 0 ? -1 : effective;
    }

    /** Age in milliseconds at which a segment is closed. */
    public long logRollTimeMs() {
        Long ms = get(LogRetentionConfigs.LOG_ROLL_MS);
        return ms != null ? ms : TimeUnit.HOURS.toMillis(get(LogRetentionConfigs.LOG_ROLL_HOURS));
    }

    /** Largest random amount subtracted from {@link #logRollTimeMs()}, milliseconds. */
    public long logRollJitterMs() {
        Long ms = get(LogRetentionConfigs.LOG_ROLL_JITTER_MS);
        return ms != null ? ms : TimeUnit.HOURS.toMillis(get(LogRetentionConfigs.LOG_ROLL_JITTER_HOURS));
    }

    /** Longest time a record stays unflushed, milliseconds; Long.MAX_VALUE leaves it to the system. */
    public long logFlushIntervalMs() {
        Long ms = get(LogRetentionConfigs.LOG_FLUSH_INTERVAL_MS);
        return ms != null ? ms : get(LogRetentionConfigs.LOG_FLUSH_SCHEDULER_INTERVAL_MS);
    }

    // For the operator who starts the broker.

    /**
     * Lines to print at INFO: what differs from the defaults, "key = value", secrets hidden, alphabetical. node.id, the
     * other name of broker.id, is left out.
     */
    public List<String> describeNonDefaults() {
        List<String> lines = new ArrayList<>();
        for (String name : originals.keySet()) {
            Optional<ConfigKey<?>> key = name.equals("node.id")
                    ? Optional.empty()
                    : BrokerConfigDef.DEF.key(name).or(() -> BarnabasConfigs.DEF.key(name));
            if (key.isPresent() && !Objects.equals(value(name), key.get().defaultValue())) {
                lines.add(name + " = "
                        + UrlSecrets.hideInSetting(name, key.get().type().format(value(name))));
            }
        }
        return lines;
    }

    /** Lines to print at WARN: unknown keys (with the likely meant one), keys without effect. Normally none. */
    public List<String> warnings() {
        return ConfigAdvice.warnings(this);
    }

    /** Reasons not to start: settings that require a protection which this release does not have. Normally empty. */
    public List<String> refusals() {
        return ConfigAdvice.refusals(this, PluginSetting.of(this));
    }

    /**
     * Checks that the broker supports these settings. It leaves out the reporters, which are checked when they are added. One that is
     * stored in ZooKeeper must not stop all brokers.
     *
     * @throws ConfigException with the first of the other {@link #refusals}
     */
    public void throwIfRefused() {
        List<PluginSetting> plugins = PluginSetting.of(this);
        plugins.removeIf(plugin -> plugin.kind() == PluginSetting.Kind.METRICS_REPORTER);
        List<String> refusals = ConfigAdvice.refusals(this, plugins);
        if (!refusals.isEmpty()) {
            throw new ConfigException(refusals.get(0));
        }
    }
}
