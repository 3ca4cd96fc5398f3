package io.barnabas.server.config;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.config.ConfigProviders;
import io.barnabas.common.config.DynamicMode;
import io.barnabas.common.config.UrlSecrets;
import io.barnabas.server.config.DescribedConfig.Synonym;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.config.keys.BrokerConfigDef;
import io.barnabas.server.config.keys.BrokerQuotaConfigs;
import io.barnabas.server.config.keys.DeadLetterConfigs;
import io.barnabas.server.config.keys.EncryptedTopicConfigs;
import io.barnabas.server.config.keys.MasterKeyConfigs;
import io.barnabas.server.config.keys.SchemaConfigs;
import io.barnabas.server.config.keys.TopicConfigDef;
import io.barnabas.storage.log.LogConfigKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A broker's configuration: its file, the dynamic overrides of all brokers, and its own overrides. It resolves the effective
 * value of each key and its source. Immutable: each change returns a new instance.
 */
public final class BrokerConfigs {
    private final KafkaConfig fileConfig;
    private final Map<String, String> defaultOverrides;
    private final Map<String, String> brokerOverrides;
    private final KafkaConfig effective;

    /** The overrides in effect whose variables a provider has replaced, as they are stored. Clients must not learn their values. */
    private final Map<String, String> withVariables = new TreeMap<>();

    private BrokerConfigs(
            KafkaConfig fileConfig, Map<String, String> defaultOverrides, Map<String, String> brokerOverrides) {
        this.fileConfig = fileConfig;
        this.defaultOverrides = Map.copyOf(defaultOverrides);
        this.brokerOverrides = Map.copyOf(brokerOverrides);
        this.effective = resolve();
    }

    /** Returns the file's configuration without dynamic overrides. */
    public static BrokerConfigs of(KafkaConfig fileConfig) {
        return new BrokerConfigs(fileConfig, Map.of(), Map.of());
    }

    /**
     * Returns a copy with these overrides of all brokers (znode brokers/&lt;default&gt;).
     *
     * @throws ConfigException when the broker could not run with them
     */
    public BrokerConfigs withDefaultOverrides(Map<String, String> overrides) {
        return new BrokerConfigs(fileConfig, overrides, brokerOverrides);
    }

    /**
     * Returns a copy with these overrides of this broker (znode brokers/ID).
     *
     * @throws ConfigException when the broker could not run with them
     */
    public BrokerConfigs withBrokerOverrides(Map<String, String> overrides) {
        TopicConfigs.throwIfEncryptionIsSet(overrides);
        return new BrokerConfigs(fileConfig, defaultOverrides, overrides);
    }

    /**
     * Returns a copy with the stored overrides. Invalid overrides are ignored, so that they cannot stop the broker. They may come
     * from an older release, or have been written without validation.
     *
     * @param onIgnored called with a sentence about each ignored override, which should be logged as an error
     */
    public BrokerConfigs withStoredOverrides(
            Map<String, String> storedDefaults, Map<String, String> storedOfBroker, Consumer<String> onIgnored) {
        BrokerConfigs loaded = this;
        loaded = loaded.withUsable(storedDefaults, BrokerConfigs::withDefaultOverrides, onIgnored);
        return loaded.withUsable(storedOfBroker, BrokerConfigs::withBrokerOverrides, onIgnored);
    }

    private BrokerConfigs withUsable(
            Map<String, String> stored,
            BiFunction<BrokerConfigs, Map<String, String>, BrokerConfigs> with,
            Consumer<String> onIgnored) {
        Map<String, String> usable = new TreeMap<>(stored);
        usable.keySet().removeIf(name -> {
            boolean fixed = isReadOnly(name);
            if (fixed) {
                onIgnored.accept("Stored configuration " + name + " is ignored: it cannot change while a broker runs.");
            }
            return fixed;
        });
        try {
            return with.apply(this, usable);
        } catch (ConfigException e) {
            return withUsableOneByOne(usable, with, onIgnored);
        }
    }

    private BrokerConfigs withUsableOneByOne(
            Map<String, String> stored,
            BiFunction<BrokerConfigs, Map<String, String>, BrokerConfigs> with,
            Consumer<String> onIgnored) {
        Map<String, String> usable = new TreeMap<>();
        BrokerConfigs loaded = with.apply(this, usable);
        for (Map.Entry<String, String> each : stored.entrySet()) {
            usable.put(each.getKey(), each.getValue());
            try {
                loaded = with.apply(this, usable);
            } catch (ConfigException e) {
                usable.remove(each.getKey());
                onIgnored.accept("Stored configuration " + each.getKey() + " is ignored: " + e.getMessage());
            }
        }
        return loaded;
    }

    private KafkaConfig resolve() {
        if (defaultOverrides.isEmpty() && brokerOverrides.isEmpty()) {
            return fileConfig;
        }
        Map<String, String> settings = new HashMap<>(fileConfig.originals());
        override(settings, defaultOverrides);
        override(settings, brokerOverrides);
        Map<String, String> variables = new HashMap<>(fileConfig.withVariables());
        variables.keySet().removeIf(name -> defaultOverrides.containsKey(name) || brokerOverrides.containsKey(name));
        variables.putAll(withVariables);
        try {
            return KafkaConfig.ofResolved(settings, variables);
        } catch (ConfigException e) {
            throw mayBeQuoted().isEmpty() ? e : new ConfigException(withoutResolvedValues(e.getMessage(), this));
        }
    }

    /**
     * Returns the reason why a change from these settings to others is refused, unless it could contain the value of a variable. Searching
     * it for the values would not be enough, because parsers quote parts of them, and in another case.
     */
    public String withoutResolvedValues(String reason, BrokerConfigs after) {
        Set<String> names = mayBeQuoted();
        names.addAll(after.mayBeQuoted());
        return names.isEmpty()
                ? reason
                : "The settings are invalid. The reason is not shown, because it could contain the value of a variable"
                        + " in " + String.join(", ", names) + ".";
    }

    /** The settings with variables, except for the passwords of keys and stores, which no message quotes. */
    private Set<String> mayBeQuoted() {
        Set<String> names = new TreeSet<>(withVariables.keySet());
        names.removeIf(name -> BrokerSecrets.isSecret(name) && name.endsWith(".password"));
        return names;
    }

    /**
     * Puts overrides into the settings. An override of a duration replaces its synonyms in other units. Otherwise a synonym in the file
     * could still apply.
     */
    private void override(Map<String, String> settings, Map<String, String> overrides) {
        ConfigProviders.resolveDynamic(overrides, settings).forEach((name, value) -> {
            if (!ConfigSynonyms.isListenerKey(name)) {
                ConfigSynonyms.of(name).forEach(settings::remove);
            }
            settings.put(name, value);
            withVariables.compute(name, (key, weaker) -> value.equals(overrides.get(key)) ? null : overrides.get(key));
        });
    }

    /** The configuration in effect. */
    public KafkaConfig effective() {
        return effective;
    }

    /** The configuration the broker was started with. */
    public KafkaConfig fileConfig() {
        return fileConfig;
    }

    public Map<String, String> defaultOverrides() {
        return defaultOverrides;
    }

    public Map<String, String> brokerOverrides() {
        return brokerOverrides;
    }

    /** All settings of this broker in alphabetical order: what was set, and every key that is not internal. */
    public List<DescribedConfig> describeBroker() {
        Set<String> names = new TreeSet<>(effective.originals().keySet());
        for (ConfigKey<?> key : BrokerConfigDef.DEF.keys().values()) {
            if (!key.internal()) {
                names.add(key.name());
            }
        }
        return names.stream()
                .map(name -> describe(name, withVariables.getOrDefault(name, effectiveText(name)), synonyms(name)))
                .toList();
    }

    /** The overrides of all brokers in alphabetical order. */
    public List<DescribedConfig> describeDefaultOverrides() {
        return new TreeSet<>(defaultOverrides.keySet())
                .stream()
                        .map(name -> describe(
                                name,
                                defaultOverrides.get(name),
                                synonyms(name).stream()
                                        .filter(each -> each.source() == ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG)
                                        .toList()))
                        .toList();
    }

    /**
     * All 36 settings of a topic in alphabetical order, and those that Apache Kafka does not have if they are set.
     *
     * @param overrides what the topic itself sets
     */
    public List<DescribedConfig> describeTopic(Map<String, String> overrides) {
        Map<String, String> defaults = effective.topicConfigDefaults();
        Stream<ConfigKey<?>> extras = Stream.of(
                        SchemaConfigs.TOPIC, DeadLetterConfigs.TOPIC, EncryptedTopicConfigs.TOPIC)
                .<ConfigKey<?>>flatMap(def -> def.keys().values().stream())
                .filter(key -> overrides.containsKey(key.name()) || defaults.containsKey(key.name()));
        return Stream.concat(TopicConfigDef.DEF.keys().values().stream(), extras)
                .map(key -> describeTopicKey(key, overrides.get(key.name()), defaults.get(key.name())))
                .toList();
    }

    private DescribedConfig describeTopicKey(ConfigKey<?> key, String override, String brokerValue) {
        List<Synonym> synonyms = new ArrayList<>();
        String value = brokerValue;
        boolean isOverruled = key.equals(EncryptedTopicConfigs.ENCRYPTION)
                && effective.get(MasterKeyConfigs.REQUIRED)
                && !Boolean.parseBoolean(String.valueOf(override).trim());
        if (override != null && !isOverruled) {
            value = key.type().format(key.type().parse(key.name(), override));
            synonyms.add(new Synonym(key.name(), value, ConfigSource.DYNAMIC_TOPIC_CONFIG));
        }
        TopicConfigDef.serverKey(key.name()).ifPresent(serverKey -> synonyms.addAll(synonyms(serverKey)));
        if (key.equals(EncryptedTopicConfigs.ENCRYPTION)) {
            synonyms.addAll(synonyms(key.name()));
        }
        return new DescribedConfig(
                key.name(),
                value,
                DescribedConfig.sourceOf(synonyms),
                key.sensitive(),
                false,
                synonyms,
                Optional.of(key.type()),
                key.doc());
    }

    /**
     * All settings of a group in alphabetical order. A value is the one that this broker uses. Its first synonym is the stored
     * one, which may be outside this broker's limits.
     *
     * @param overrides what the group itself sets
     */
    public List<DescribedConfig> describeGroup(Map<String, String> overrides) {
        GroupConfig group = GroupConfig.of(effective, overrides, reason -> {});
        return GroupConfigKey.ALL.stream()
                .map(key -> describeGroupKey(key, overrides.get(key.name()), group))
                .toList();
    }

    private DescribedConfig describeGroupKey(GroupConfigKey<?> key, String override, GroupConfig group) {
        List<Synonym> synonyms = new ArrayList<>();
        if (override != null) {
            synonyms.add(new Synonym(key.name(), override, ConfigSource.DYNAMIC_GROUP_CONFIG));
        }
        ConfigKey<?> definition = key.definition();
        if (key.brokerKey() == null) {
            synonyms.add(new Synonym(key.name(), definition.defaultText(), ConfigSource.DEFAULT_CONFIG));
        } else {
            synonyms.addAll(synonyms(key.brokerKey().name()));
        }
        return new DescribedConfig(
                key.name(),
                definition.type().format(group.get(key)),
                DescribedConfig.sourceOf(synonyms),
                false,
                false,
                synonyms,
                Optional.of(definition.type()),
                definition.doc());
    }

    private String effectiveText(String name) {
        Optional<ConfigKey<?>> key = BrokerConfigDef.DEF.key(name);
        return key.isPresent()
                ? key.get().type().format(effective.value(name))
                : effective.originals().get(name);
    }

    private static DescribedConfig describe(String name, String value, List<Synonym> synonyms) {
        Optional<ConfigKey<?>> key = ConfigSynonyms.definition(name);
        boolean sensitive = ConfigSynonyms.sensitive(name) || UrlSecrets.areIn(name, value);
        return new DescribedConfig(
                name,
                sensitive ? null : value,
                DescribedConfig.sourceOf(synonyms),
                sensitive,
                !isDynamic(name),
                synonyms,
                key.map(ConfigKey::type),
                key.map(ConfigKey::doc).orElse(null));
    }

    /** Whether exactly this key is a setting of Apache's broker or of ours, and so not one of a plugin. */
    static boolean isKnown(String name) {
        return BrokerConfigDef.DEF.key(name).isPresent()
                || BarnabasConfigs.DEF.key(name).isPresent()
                || SchemaConfigs.BROKER.key(name).isPresent()
                || MasterKeyConfigs.has(name);
    }

    /** Whether exactly this key is a known one that only the file may set. A stored override of it is ignored. */
    static boolean isReadOnly(String name) {
        return isKnown(name) && !isDynamic(name);
    }

    /** Whether exactly this key can change while the broker runs. A key with a listener's prefix is a different key. */
    static boolean isDynamic(String name) {
        return BrokerConfigDef.DEF
                .key(name)
                .or(() -> BarnabasConfigs.DEF.key(name))
                .map(key -> key.dynamicMode() != DynamicMode.READ_ONLY)
                .orElse(BrokerQuotaConfigs.DEF.key(name).isPresent() || name.equals(LogConfigKeys.ENCRYPTION));
    }

    /** Every place that gives the key a value, strongest first; none when the key itself is given nowhere. */
    private List<Synonym> synonyms(String name) {
        boolean sensitive = ConfigSynonyms.sensitive(name);
        List<String> names = ConfigSynonyms.of(name);
        List<Synonym> found = new ArrayList<>();
        collect(found, names, brokerOverrides, ConfigSource.DYNAMIC_BROKER_CONFIG, sensitive);
        collect(found, names, defaultOverrides, ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG, sensitive);
        collect(found, names, fileConfig.originals(), ConfigSource.STATIC_BROKER_CONFIG, sensitive);
        for (String each : names) {
            BrokerConfigDef.DEF
                    .key(each)
                    .map(ConfigKey::defaultText)
                    .ifPresent(
                            text -> found.add(new Synonym(each, sensitive ? null : text, ConfigSource.DEFAULT_CONFIG)));
        }
        int first = 0;
        while (first < found.size() && !found.get(first).name().equals(name)) {
            first++;
        }
        return found.subList(first, found.size());
    }

    private static void collect(
            List<Synonym> found,
            List<String> names,
            Map<String, String> settings,
            ConfigSource source,
            boolean sensitive) {
        for (String each : names) {
            String value = settings.get(each);
            if (value != null) {
                found.add(new Synonym(each, sensitive || UrlSecrets.areIn(each, value) ? null : value, source));
            }
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof BrokerConfigs that
                && fileConfig == that.fileConfig
                && defaultOverrides.equals(that.defaultOverrides)
                && brokerOverrides.equals(that.brokerOverrides);
    }

    @Override
    public int hashCode() {
        return Objects.hash(defaultOverrides, brokerOverrides);
    }
}
