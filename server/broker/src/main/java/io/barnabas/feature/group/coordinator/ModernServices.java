package io.barnabas.feature.group.coordinator;

import io.barnabas.coordinator.common.CoordinatorMemory;
import io.barnabas.feature.group.rules.assignor.Assignor;
import io.barnabas.feature.group.rules.modern.GroupType;
import io.barnabas.feature.group.rules.modern.ModernPorts;
import io.barnabas.feature.group.rules.modern.ShareStateAdmin;
import io.barnabas.server.config.GroupConfigKey;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.StoredGroupConfigs;
import io.barnabas.server.config.keys.GroupConfigs;
import io.barnabas.server.config.keys.ShareGroupConfigs;
import io.barnabas.server.metadata.MetadataCache;
import java.util.Locale;
import java.util.concurrent.Executor;

/**
 * The services that the group coordinator needs only for Kafka 4's groups.
 *
 * @param assignors computes their assignments
 */
public record ModernServices(
        StoredGroupConfigs configs, ShareStateAdmin shareStates, Executor assignors, CoordinatorMemory memory) {
    ModernPorts ports(KafkaConfig config, MetadataCache metadata, ModernPorts.Background background) {
        return new ModernPorts(metadata::image, this::timing, limits(config), background, shareStates, memory);
    }

    private static ModernPorts.Limits limits(KafkaConfig config) {
        String policy = config.get(GroupConfigs.GROUP_CONSUMER_MIGRATION_POLICY).toLowerCase(Locale.ROOT);
        return new ModernPorts.Limits(
                config.get(GroupConfigs.GROUP_CONSUMER_MAX_SIZE),
                config.get(ShareGroupConfigs.GROUP_SHARE_MAX_SIZE),
                config.get(GroupConfigs.GROUP_CONSUMER_ASSIGNORS).stream()
                        // Either the assignor's name, or that of Apache's class.
                        .map(name ->
                                name.toLowerCase(Locale.ROOT).contains("range") ? Assignor.RANGE : Assignor.UNIFORM)
                        .toList(),
                policy.equals("bidirectional") || policy.equals("upgrade"),
                policy.equals("bidirectional") || policy.equals("downgrade"),
                config.get(GroupConfigs.GROUP_CONSUMER_REGEX_REFRESH_INTERVAL_MS));
    }

    private ModernPorts.Timing timing(GroupType type, String groupId) {
        return switch (type) {
            case CONSUMER ->
                new ModernPorts.Timing(
                        configs.get(groupId, GroupConfigKey.CONSUMER_SESSION_TIMEOUT_MS),
                        configs.get(groupId, GroupConfigKey.CONSUMER_HEARTBEAT_INTERVAL_MS),
                        configs.get(groupId, GroupConfigKey.CONSUMER_ASSIGNMENT_INTERVAL_MS));
            case SHARE ->
                new ModernPorts.Timing(
                        configs.get(groupId, GroupConfigKey.SHARE_SESSION_TIMEOUT_MS),
                        configs.get(groupId, GroupConfigKey.SHARE_HEARTBEAT_INTERVAL_MS),
                        configs.get(groupId, GroupConfigKey.SHARE_ASSIGNMENT_INTERVAL_MS));
        };
    }
}
