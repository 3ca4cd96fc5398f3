package io.barnabas.plugins.requests;

import io.barnabas.common.Time;
import io.barnabas.common.logging.LogLimit;
import io.barnabas.common.logging.LogText;
import io.barnabas.plugins.LoadedPlugin;
import io.barnabas.server.handler.ConfigPolicy;
import io.barnabas.server.handler.TopicPolicy;
import io.barnabas.server.plugin.PluginHost;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adapts third-party policies. A policy that fails or times out refuses the change. */
final class PolicyAdapters {
    private static final Logger LOG = LoggerFactory.getLogger(PolicyAdapters.class);
    private static final LogLimit LINES = new LogLimit(Time.SYSTEM);

    private PolicyAdapters() {}

    static TopicPolicy forTopics(PluginHost host, LoadedPlugin<CreateTopicPolicy> plugin) {
        return (wanted, valid) -> {
            boolean isAssigned = !wanted.assignments().isEmpty();
            CreateTopicPolicy.RequestMetadata topic = new CreateTopicPolicy.RequestMetadata(
                    wanted.name(),
                    isAssigned ? null : valid.numPartitions(),
                    isAssigned ? null : valid.replicationFactor(),
                    isAssigned ? wanted.assignments() : null,
                    wanted.configs());
            return check(host, plugin, "topic " + wanted.name(), policy -> policy.validate(topic));
        };
    }

    static ConfigPolicy forConfigs(PluginHost host, LoadedPlugin<AlterConfigPolicy> plugin) {
        boolean getsResults = (Boolean) host.config().value("alter.config.policy.kraft.compatibility.enable");
        return (resourceType, name, requested, overrides) -> {
            Map<String, String> values = new HashMap<>(requested);
            if (getsResults) {
                values.replaceAll((key, operand) -> overrides.get(key));
            }
            // Kafka 3.9 has no type for groups, so they get UNKNOWN. The policy must still be able to refuse the
            // change.
            ConfigResource resource = new ConfigResource(ConfigResource.Type.forId(resourceType), name);
            return check(
                    host,
                    plugin,
                    "a change of " + resource.type() + " " + LogText.escape(name),
                    policy -> policy.validate(new AlterConfigPolicy.RequestMetadata(resource, values)));
        };
    }

    private static <T> CompletableFuture<Void> check(
            PluginHost host, LoadedPlugin<T> plugin, String subject, LoadedPlugin.Action<T> validate) {
        return host.pool("policies")
                .submit(() -> plugin.call(policy -> {
                    try {
                        validate.apply(policy);
                        return null;
                    } catch (org.apache.kafka.common.errors.ApiException | ConfigException veto) {
                        return veto;
                    }
                }))
                .handle((veto, failure) -> {
                    if (veto == null && failure == null) {
                        return null;
                    }
                    // A client that causes an automatic creation gets only the error code.
                    String omitted = veto == null ? null : LINES.admit();
                    if (omitted != null) {
                        LOG.info(
                                "The plugin {} refuses {}: {}{}",
                                plugin.className(),
                                subject,
                                LogText.escape(veto.getMessage()),
                                omitted);
                    }
                    throw ApacheTypes.error(plugin.className(), veto == null ? failure : veto);
                });
    }
}
