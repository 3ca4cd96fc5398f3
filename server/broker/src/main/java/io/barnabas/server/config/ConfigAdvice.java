package io.barnabas.server.config;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.PluginAdapters;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.config.keys.BrokerConfigDef;
import io.barnabas.server.config.keys.EncryptedTopicConfigs;
import io.barnabas.server.config.keys.LogConfigs;
import io.barnabas.server.config.keys.MetadataVersion;
import io.barnabas.server.config.keys.NetworkConfigs;
import io.barnabas.server.config.keys.RemoteLogConfigs;
import io.barnabas.server.config.keys.SaslConfigs;
import io.barnabas.server.config.keys.SchemaConfigs;
import io.barnabas.server.config.keys.SecurityConfigs;
import io.barnabas.server.config.keys.ZkConfigs;
import io.barnabas.startup.Loopback;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/** Warns about settings that are accepted but do not have the effect that an operator expects. */
final class ConfigAdvice {
    /** Keys of older releases that Apache Kafka 3.x does not have any more, and their replacements. */
    private static final Map<String, String> REMOVED = Map.ofEntries(
            Map.entry("port", "listeners=PLAINTEXT://:PORT"),
            Map.entry("host.name", "listeners=PLAINTEXT://HOST:PORT"),
            Map.entry("advertised.port", "advertised.listeners"),
            Map.entry("advertised.host.name", "advertised.listeners"),
            Map.entry("quota.producer.default", "kafka-configs.sh --entity-type clients --entity-default"),
            Map.entry("quota.consumer.default", "kafka-configs.sh --entity-type clients --entity-default"),
            Map.entry("replica.lag.max.messages", "replica.lag.time.max.ms"),
            Map.entry("controlled.shutdown.socket.timeout.ms", "controller.socket.timeout.ms"));

    /** Keys that are not the broker's own. Plugins read them, or tools that use the same file. */
    private static final Set<String> FOREIGN = Set.of("super.users", "allow.everyone.if.no.acl.found");

    private static final List<String> FOREIGN_PREFIXES =
            List.of("listener.name.", "config.providers", "authorizer.", "metrics.context.");

    /** Keys of features that this release does not have. */
    private static final List<String> WITHOUT_EFFECT_PREFIXES =
            List.of("early.start.listeners", "controller.quorum.", "metadata.log.", "group.share.max.groups");

    private static final String ISSUER = "sasl.oauthbearer.expected.issuer";
    private static final String AUDIENCE = "sasl.oauthbearer.expected.audience";

    private ConfigAdvice() {}

    /** Returns the warnings, one line each. All keys without effect share one line. */
    static List<String> warnings(KafkaConfig config) {
        List<String> warnings = new ArrayList<>();
        List<String> withoutEffect = new ArrayList<>();
        boolean hasPlugins = !PluginSetting.of(config).isEmpty();
        for (String name : config.originals().keySet()) {
            if (BarnabasConfigs.DEF.key(name).isPresent()
                    || EncryptedTopicConfigs.TOPIC.key(name).isPresent()
                    || SchemaConfigs.BROKER.key(name).isPresent()) {
                continue;
            }
            if (BrokerConfigDef.DEF.key(name).isEmpty()) {
                unknown(config, name, hasPlugins, warnings);
            } else if (isWithoutEffect(config, name)) {
                withoutEffect.add(name);
            }
        }
        messageFormat(config, warnings);
        for (String listener : listenersWithout(AUDIENCE, config)) {
            warnings.add("Listener " + listener + " accepts OAuth tokens that name no audience. Set " + AUDIENCE + ".");
        }
        onlyLoopback(config, warnings);
        config.listeners().listeners().forEach(listener -> missingKeyStore(config, listener, warnings));
        if (!withoutEffect.isEmpty()) {
            warnings.add("Configurations of features this release does not have are ignored: "
                    + String.join(", ", withoutEffect));
        }
        return warnings;
    }

    private static void unknown(KafkaConfig config, String name, boolean hasPlugins, List<String> warnings) {
        if (FOREIGN.contains(name)
                || startsWithAny(name, FOREIGN_PREFIXES)
                || name.startsWith(config.get(RemoteLogConfigs.REMOTE_LOG_STORAGE_MANAGER_IMPL_PREFIX))
                || name.startsWith(config.get(RemoteLogConfigs.REMOTE_LOG_METADATA_MANAGER_IMPL_PREFIX))) {
            return;
        }
        String successor = REMOVED.get(name);
        Optional<String> nearest = successor == null ? nearest(name) : Optional.empty();
        if (hasPlugins && successor == null) {
            // Nothing tells which keys a plugin reads.
            nearest.ifPresent(known -> warnings.add(
                    "Only plugins get the unknown configuration '" + name + "'. Did you mean '" + known + "'?"));
            return;
        }
        String more = ".";
        if (successor != null) {
            more = ": Kafka 3.0 dropped it, use " + successor + " instead.";
        } else if (nearest.isPresent()) {
            more = ". Did you mean '" + nearest.get() + "'?";
        }
        warnings.add("Unknown configuration '" + name + "' is ignored" + more);
    }

    private static boolean startsWithAny(String name, List<String> prefixes) {
        for (String prefix : prefixes) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isWithoutEffect(KafkaConfig config, String name) {
        boolean listed = startsWithAny(name, WITHOUT_EFFECT_PREFIXES);
        Object builtIn = BrokerConfigDef.DEF.key(name).orElseThrow().defaultValue();
        Object value = config.value(name);
        return listed && !Objects.equals(value, builtIn) && !"".equals(value);
    }

    /** Warns if the settings name other machines, from which nobody can connect. */
    private static void onlyLoopback(KafkaConfig config, List<String> warnings) {
        Predicate<Listener> isLocal = listener -> Loopback.isNamedBy(listener.host());
        if (!config.listeners().listeners().stream().allMatch(isLocal)) {
            return;
        }
        String servers = Objects.requireNonNullElse(config.get(ZkConfigs.ZOOKEEPER_CONNECT), "")
                .split("/", 2)[0];
        boolean isZooKeeperLocal = KafkaConfigViews.csv(servers).stream()
                .allMatch(server -> Loopback.isNamedBy(server.replaceFirst(":\\d+$", "")));
        boolean advertisesLocal =
                config.listeners().advertisedListeners().stream().allMatch(isLocal);
        if (!isZooKeeperLocal || !advertisesLocal) {
            warnings.add((advertisesLocal ? "zookeeper.connect" : "advertised.listeners")
                    + " is set up for other machines, but they cannot connect to this broker, which listens only on loopback."
                    + " Change the line listeners=" + config.get(NetworkConfigs.LISTENERS)
                    + " to an address that they reach.");
        }
    }

    private static void messageFormat(KafkaConfig config, List<String> warnings) {
        String configured = config.get(LogConfigs.LOG_MESSAGE_FORMAT_VERSION);
        MetadataVersion format = MetadataVersion.parse(configured).orElseThrow();
        boolean old = format.isLessThan(MetadataVersion.IBP_3_0_IV0);
        if (old && config.interBrokerProtocolVersion().isAtLeast(MetadataVersion.IBP_3_0_IV0)) {
            warnings.add("Configuration log.message.format.version=" + configured + " is ignored because"
                    + " inter.broker.protocol.version is 3.0 or newer: records are stored in one format.");
        } else if (format.isLessThan(MetadataVersion.IBP_0_11_0_IV0)) {
            warnings.add("Configuration log.message.format.version=" + configured + " is ignored: this release writes"
                    + " only the record format of Kafka 0.11 and later. Records are converted for older consumers.");
        }
    }

    private static void missingKeyStore(KafkaConfig config, Listener listener, List<String> warnings) {
        if (listener.securityProtocol().usesTls()) {
            Map<String, Object> tls = new ListenerSettings(config, listener.name()).tls();
            if (tls.get("ssl.keystore.location") == null && tls.get("ssl.keystore.certificate.chain") == null) {
                warnings.add("The listener " + listener.name() + " has no certificate, so no client can connect to it."
                        + " Set ssl.keystore.location, or remove the listener.");
            }
        }
    }

    /** The listeners that check OAuth tokens with the built-in validator, but lack this setting of an expected claim (CVE-2026-110952). */
    private static List<String> listenersWithout(String claimKey, KafkaConfig config) {
        List<String> names = new ArrayList<>();
        for (Listener listener : config.listeners().listeners()) {
            ListenerSettings settings = new ListenerSettings(config, listener.name());
            Function<String, Object> oauth = key ->
                    settings.get("OAUTHBEARER", BrokerConfigDef.DEF.key(key).orElseThrow());
            if (listener.securityProtocol().usesSasl()
                    && settings.get(SaslConfigs.SASL_ENABLED_MECHANISMS).contains("OAUTHBEARER")
                    && oauth.apply("sasl.oauthbearer.jwks.endpoint.url") != null
                    && !PluginSetting.isPlugin((String) oauth.apply(PluginSetting.Kind.SERVER_CALLBACK_HANDLER.key()))
                    && isEmpty(oauth.apply(claimKey))) {
                names.add(listener.name());
            }
        }
        return names;
    }

    private static boolean isEmpty(Object value) {
        return value == null || value.equals("") || value.equals(List.of());
    }

    /**
     * Returns reasons not to start: settings that require something which this release does not have. Starting without it
     * would lose data, or allow access that the operator meant to deny.
     */
    static List<String> refusals(KafkaConfig config, List<PluginSetting> plugins) {
        List<String> refusals = new ArrayList<>();
        TierRules.addRefusals(config, refusals);
        if (config.get(ZkConfigs.ZOOKEEPER_METADATA_MIGRATION_ENABLE)) {
            refusals.add("zookeeper.metadata.migration.enable=true asks for a migration to KRaft, in which this release"
                    + " cannot take part. The KRaft controller would wait for this broker for ever. Run Apache Kafka on"
                    + " all brokers to migrate.");
        }
        if (AuthorizerConfig.CLASS_NAMES.contains(config.get(SecurityConfigs.AUTHORIZER_CLASS_NAME))) {
            try {
                AuthorizerConfig.of(config);
                AuthorizerConfig.separateZooKeeper(config);
            } catch (ConfigException e) {
                refusals.add(e.explanation());
            }
        }
        for (String listener : listenersWithout(ISSUER, config)) {
            if (!new ListenerSettings(config, listener).allowsAnyIssuer()) {
                refusals.add("Listener " + listener + " would accept OAuth tokens of every issuer that shares the"
                        + " provider's keys, such as another tenant. Set " + ISSUER
                        + " to the claim iss of your tokens."
                        + " If they have several issuers or none, set " + BarnabasConfigs.ALLOW_ANY_ISSUER + "=true.");
            }
        }
        plugins.forEach(plugin -> plugin(plugin, refusals));
        try {
            SchemaRegistryConfig.of(config);
        } catch (ConfigException e) {
            refusals.add(e.explanation());
        }
        try {
            MasterKeyConfig.of(config);
        } catch (ConfigException e) {
            refusals.add(e.explanation());
        }
        return refusals;
    }

    private static void plugin(PluginSetting plugin, List<String> refusals) {
        String setting = plugin.name() + "=" + plugin.className();
        if (plugin.className().equals("org.apache.kafka.metadata.authorizer.StandardAuthorizer")) {
            refusals.add(setting + " keeps its ACLs in KRaft's metadata, which a cluster with"
                    + " ZooKeeper does not have. Use kafka.security.authorizer.AclAuthorizer.");
        } else if (!plugin.kind().isSupported()) {
            refusals.add(
                    setting + " names a kind of plugin that this release does not support (see docs/deploy/plugins.md)."
                            + " Remove the setting, or keep Apache Kafka on this broker.");
        } else if (!PluginAdapters.areAvailable()) {
            refusals.add(PluginAdapters.whyUnavailable(plugin.name(), plugin.className()));
        }
    }

    /** Returns the known key that differs by one or two typing errors. */
    private static Optional<String> nearest(String name) {
        int allowed = Math.max(1, Math.min(3, name.length() / 6));
        String best = null;
        int bestDistance = allowed + 1;
        Set<String> names = new TreeSet<>(BrokerConfigDef.DEF.names());
        names.addAll(BarnabasConfigs.DEF.names());
        for (String known : names) {
            if (Math.abs(known.length() - name.length()) < bestDistance) {
                int distance = distance(name, known);
                if (distance < bestDistance) {
                    best = known;
                    bestDistance = distance;
                }
            }
        }
        return Optional.ofNullable(best);
    }

    /** Levenshtein's edit distance. */
    private static int distance(String left, String right) {
        int[] previous = new int[right.length() + 1];
        for (int column = 0; column <= right.length(); column++) {
            previous[column] = column;
        }
        for (int row = 1; row <= left.length(); row++) {
            int[] current = new int[right.length() + 1];
            current[0] = row;
            for (int column = 1; column <= right.length(); column++) {
                int replaced = previous[column - 1] + (left.charAt(row - 1) == right.charAt(column - 1) ? 0 : 1);
                current[column] = Math.min(replaced, 1 + Math.min(previous[column], current[column - 1]));
            }
            previous = current;
        }
        return previous[right.length()];
    }
}
