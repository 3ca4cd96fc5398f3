package io.barnabas.plugins.requests;

import io.barnabas.plugins.LoadedPlugin;
import io.barnabas.plugins.PluginConfigs;
import io.barnabas.plugins.PluginLoader;
import io.barnabas.server.BrokerPlugins;
import io.barnabas.server.config.PluginSetting;
import io.barnabas.server.config.PluginSetting.Kind;
import io.barnabas.server.plugin.PluginHost;
import java.util.function.BiFunction;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.apache.kafka.server.quota.ClientQuotaCallback;

/** Loads the plugins that take part in requests. */
public final class RequestPlugins implements BrokerPlugins.Factory {
    @Override
    public BrokerPlugins load(PluginHost host) {
        return new BrokerPlugins(
                host,
                load(host, Kind.AUTHORIZER, Authorizer.class, AuthorizerAdapter::new),
                load(host, Kind.CREATE_TOPIC_POLICY, CreateTopicPolicy.class, PolicyAdapters::forTopics),
                load(host, Kind.ALTER_CONFIG_POLICY, AlterConfigPolicy.class, PolicyAdapters::forConfigs),
                load(host, Kind.QUOTA_CALLBACK, ClientQuotaCallback.class, QuotaCallbackAdapter::new));
    }

    /** Loads the plugin of this kind and wraps it in its adapter. Returns null if none is configured. */
    private static <T extends Configurable, A> A load(
            PluginHost host, Kind kind, Class<T> type, BiFunction<PluginHost, LoadedPlugin<T>, A> adapter) {
        if (PluginSetting.of(host.config(), kind).isEmpty()) {
            return null;
        }
        String className = (String) host.config().value(kind.key());
        return adapter.apply(
                host,
                PluginLoader.load(
                        host, kind.key(), className, type, plugin -> plugin.configure(PluginConfigs.originals(host))));
    }
}
