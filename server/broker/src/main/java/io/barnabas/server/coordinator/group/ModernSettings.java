package io.barnabas.server.coordinator.group;

import io.barnabas.coordinator.group.assignor.Assignor;
import io.barnabas.coordinator.group.modern.GroupType;
import io.barnabas.coordinator.group.modern.ModernPorts;
import io.barnabas.server.config.GroupConfigKey;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.StoredGroupConfigs;
import io.barnabas.server.config.keys.GroupConfigs;
import java.util.Locale;

/** Reads the settings of Kafka 4's groups for the shards. */
final class ModernSettings {
    private ModernSettings() {}

    static ModernPorts.Limits limits(KafkaConfig config) {
        String policy = config.get(GroupConfigs.GROUP_CONSUMER_MIGRATION_POLICY).toLowerCase(Locale.ROOT);
        return new ModernPorts.Limits(
                config.get(GroupConfigs.GROUP_CONSUMER_MAX_SIZE),
                config.get(GroupConfigs.GROUP_CONSUMER_ASSIGNORS).stream()
                        // Either the assignor's name, or that of Apache's class.
                        .map(name ->
                                name.toLowerCase(Locale.ROOT).contains("range") ? Assignor.RANGE : Assignor.UNIFORM)
                        .toList(),
                policy.equals("bidirectional") || policy.equals("upgrade"),
                policy.equals("bidirectional") || policy.equals("downgrade"),
                config.get(GroupConfigs.GROUP_CONSUMER_REGEX_REFRESH_INTERVAL_MS));
    }

    static ModernPorts.Timing timing(StoredGroupConfigs configs, GroupType type, String groupId) {
        return new ModernPorts.Timing(
                configs.get(groupId, GroupConfigKey.CONSUMER_SESSION_TIMEOUT_MS),
                configs.get(groupId, GroupConfigKey.CONSUMER_HEARTBEAT_INTERVAL_MS),
                configs.get(groupId, GroupConfigKey.CONSUMER_ASSIGNMENT_INTERVAL_MS));
    }
}
