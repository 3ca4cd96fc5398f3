package io.barnabas.plugins.config;

import io.barnabas.common.config.ConfigException;
import io.barnabas.plugins.PluginLoader;
import io.barnabas.plugins.tier.StorageManagerLoader;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.PluginInspector;
import io.barnabas.server.config.PluginSetting;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.util.Optional;
import javax.security.auth.spi.LoginModule;
import kafka.metrics.KafkaMetricsReporter;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.Login;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.apache.kafka.server.quota.ClientQuotaCallback;

/** Compares the classes of plugins with Apache's interfaces. It does not initialize them. */
public final class ClassInspector implements PluginInspector {
    @Override
    public Optional<String> inspect(PluginSetting plugin, KafkaConfig config) {
        Class<?> type =
                switch (plugin.kind()) {
                    case AUTHORIZER -> Authorizer.class;
                    case CREATE_TOPIC_POLICY -> CreateTopicPolicy.class;
                    case ALTER_CONFIG_POLICY -> AlterConfigPolicy.class;
                    case QUOTA_CALLBACK -> ClientQuotaCallback.class;
                    case METRICS_REPORTER -> MetricsReporter.class;
                    case YAMMER_REPORTER -> KafkaMetricsReporter.class;
                    case PRINCIPAL_BUILDER -> KafkaPrincipalBuilder.class;
                    case SERVER_CALLBACK_HANDLER, LOGIN_CALLBACK_HANDLER, CLIENT_CALLBACK_HANDLER ->
                        AuthenticateCallbackHandler.class;
                    case LOGIN -> Login.class;
                    case REMOTE_STORAGE_MANAGER -> RemoteStorageManager.class;
                    case TLS_ENGINE, SECURITY_PROVIDER, REPLICA_SELECTOR ->
                        throw new IllegalArgumentException(plugin.name() + " is not supported");
                };
        return check(
                plugin.name(),
                type == RemoteStorageManager.class
                        ? StorageManagerLoader.constructor(config)
                        : PluginLoader.constructor(plugin.name(), plugin.className(), type));
    }

    @Override
    public Optional<String> inspectLoginModule(String source, String className) {
        return check(source, PluginLoader.constructor(source, className, LoginModule.class));
    }

    private static Optional<String> check(String setting, Constructor<?> constructor) {
        Class<?> plugin = constructor.getDeclaringClass();
        if (Modifier.isAbstract(plugin.getModifiers()) || !Modifier.isPublic(plugin.getModifiers())) {
            throw new ConfigException(
                    setting + " names the class " + plugin.getName() + ", which is abstract or not public.");
        }
        return PluginLoader.missingClass(plugin);
    }
}
