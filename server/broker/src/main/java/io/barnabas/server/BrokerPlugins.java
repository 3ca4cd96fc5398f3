package io.barnabas.server;

import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.config.PluginAdapters;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.config.BrokerConfigs;
import io.barnabas.server.config.PluginSetting;
import io.barnabas.server.config.PluginSetting.Kind;
import io.barnabas.server.handler.ConfigPolicy;
import io.barnabas.server.handler.TopicPolicy;
import io.barnabas.server.plugin.PluginHost;
import io.barnabas.server.quota.QuotaCallback;
import io.barnabas.server.security.Authorizer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The third-party plugins that take part in requests. Each is null if none is configured.
 *
 * @param host null in a broker that cannot have plugins, as in the simulation
 */
public record BrokerPlugins(
        PluginHost host,
        Authorizer authorizer,
        TopicPolicy topicPolicy,
        ConfigPolicy configPolicy,
        QuotaCallback quotaCallback) {
    public static final BrokerPlugins NONE = new BrokerPlugins(null, null, null, null, null);

    /** Implemented by the adapters. */
    public interface Factory {
        /** Creates and configures the plugins that the host's configuration names. Blocks. */
        BrokerPlugins load(PluginHost host);
    }

    /**
     * Returns the check of changed broker settings: first by the plugins that follow them, then by the policy. Null if the broker cannot
     * have plugins.
     */
    ConfigPolicy brokerConfigPolicy(Supplier<BrokerConfigs> current) {
        if (host == null) {
            return null;
        }
        return (resourceType, name, requested, overrides) -> {
            BrokerConfigs before = current.get();
            BrokerConfigs after =
                    name.isEmpty() ? before.withDefaultOverrides(overrides) : before.withBrokerOverrides(overrides);
            return host.validate(before.effective(), after.effective())
                    .exceptionally(failure -> {
                        String reason = Futures.cause(failure).getMessage();
                        throw new ApiException(Errors.INVALID_REQUEST, before.withoutResolvedValues(reason, after));
                    })
                    .thenCompose(valid -> configPolicy == null
                            ? CompletableFuture.completedFuture(null)
                            : configPolicy.check(resourceType, name, requested, overrides));
        };
    }

    /**
     * Loads the configured authorizer, policies and quota callback.
     *
     * @throws io.barnabas.common.config.ConfigException if a plugin cannot be loaded
     */
    static BrokerPlugins load(PluginHost host) {
        for (PluginSetting setting : PluginSetting.of(host.config())) {
            if (List.of(Kind.AUTHORIZER, Kind.CREATE_TOPIC_POLICY, Kind.ALTER_CONFIG_POLICY, Kind.QUOTA_CALLBACK)
                    .contains(setting.kind())) {
                return PluginAdapters.find(Factory.class, setting.name(), setting.className())
                        .load(host);
            }
        }
        return new BrokerPlugins(host, null, null, null, null);
    }
}
