package io.barnabas.server.config;

import io.barnabas.server.config.keys.RemoteLogConfigs;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A third-party class that the configuration names.
 *
 * @param name the setting, with the prefixes of its listener and mechanism
 */
public record PluginSetting(Kind kind, String name, String className) {
    /** The settings that name classes. */
    public enum Kind {
        AUTHORIZER("authorizer.class.name"),
        CREATE_TOPIC_POLICY("create.topic.policy.class.name"),
        ALTER_CONFIG_POLICY("alter.config.policy.class.name"),
        QUOTA_CALLBACK("client.quota.callback.class"),
        METRICS_REPORTER("metric.reporters"),
        YAMMER_REPORTER("kafka.metrics.reporters"),
        PRINCIPAL_BUILDER("principal.builder.class"),
        SERVER_CALLBACK_HANDLER("sasl.server.callback.handler.class"),
        LOGIN_CALLBACK_HANDLER("sasl.login.callback.handler.class"),
        CLIENT_CALLBACK_HANDLER("sasl.client.callback.handler.class"),
        LOGIN("sasl.login.class"),
        REMOTE_STORAGE_MANAGER("remote.log.storage.manager.class.name"),
        TLS_ENGINE("ssl.engine.factory.class"),
        SECURITY_PROVIDER("security.providers"),
        REPLICA_SELECTOR("replica.selector.class");

        private final String key;

        Kind(String key) {
            this.key = key;
        }

        /** The setting without prefixes. */
        public String key() {
            return key;
        }

        /** Whether this release can run such a plugin. */
        public boolean isSupported() {
            return this != TLS_ENGINE && this != SECURITY_PROVIDER && this != REPLICA_SELECTOR;
        }
    }

    /** Kafka's own classes, whose work is built in. */
    private static final Set<String> BUILT_IN = Set.of(
            "org.apache.kafka.common.metrics.JmxReporter",
            "org.apache.kafka.common.replica.LeaderSelector",
            "org.apache.kafka.common.replica.RackAwareReplicaSelector",
            "org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder",
            "org.apache.kafka.common.security.authenticator.DefaultLogin",
            "org.apache.kafka.common.security.kerberos.KerberosLogin",
            "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler",
            "org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler",
            "org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerRefreshingLogin",
            "org.apache.kafka.common.security.oauthbearer.secured.OAuthBearerLoginCallbackHandler",
            "org.apache.kafka.common.security.oauthbearer.secured.OAuthBearerValidatorCallbackHandler",
            "org.apache.kafka.common.security.plain.internals.PlainServerCallbackHandler",
            "org.apache.kafka.common.security.ssl.DefaultSslEngineFactory");

    /** Whether a class name stands for a plugin, not for something built in. Null and the empty name do not. */
    public static boolean isPlugin(String className) {
        return className != null
                && !className.isEmpty()
                && !BUILT_IN.contains(className)
                && !AuthorizerConfig.CLASS_NAMES.contains(className);
    }

    /** All plugins of a configuration, by the names of their settings. */
    public static List<PluginSetting> of(KafkaConfig config) {
        List<PluginSetting> found = new ArrayList<>();
        config.originals().forEach((name, value) -> {
            for (Kind kind : Kind.values()) {
                if (name.endsWith(kind.key) && kind.key.equals(withoutPrefixes(name))) {
                    KafkaConfigViews.csv(value).stream()
                            .filter(PluginSetting::isPlugin)
                            .forEach(className -> found.add(new PluginSetting(kind, name, className)));
                }
            }
        });
        if (!config.get(RemoteLogConfigs.REMOTE_LOG_STORAGE_SYSTEM_ENABLE)
                || config.builtInStore().isPresent()) {
            found.removeIf(setting -> setting.kind == Kind.REMOTE_STORAGE_MANAGER);
        }
        return found;
    }

    /** The plugins of a setting without prefixes, in their order. */
    public static List<PluginSetting> of(KafkaConfig config, Kind kind) {
        List<PluginSetting> found = of(config);
        found.removeIf(setting -> !setting.name.equals(kind.key));
        return found;
    }

    private static String withoutPrefixes(String name) {
        return name.replaceFirst("^listener\\.name\\.[^.]+\\.", "").replaceFirst("^[^.]+\\.(?=sasl\\.)", "");
    }
}
