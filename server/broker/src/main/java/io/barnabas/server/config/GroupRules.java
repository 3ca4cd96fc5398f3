package io.barnabas.server.config;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.server.config.keys.DeadLetterConfigs;
import io.barnabas.server.config.keys.GroupConfigs;
import io.barnabas.server.config.keys.ShareGroupConfigs;
import java.util.List;

/** Checks the settings of the group coordinator, such as the minimum, default and maximum of each duration. */
final class GroupRules {
    /** The minimum, default and maximum of each setting. In each row, no key may be greater than the next. */
    private static final List<List<ConfigKey<Integer>>> ASCENDING = List.of(
            List.of(
                    ShareGroupConfigs.GROUP_SHARE_MIN_ASSIGNMENT_INTERVAL_MS,
                    ShareGroupConfigs.GROUP_SHARE_ASSIGNMENT_INTERVAL_MS,
                    ShareGroupConfigs.GROUP_SHARE_MAX_ASSIGNMENT_INTERVAL_MS),
            List.of(
                    ShareGroupConfigs.GROUP_SHARE_MIN_DELIVERY_COUNT_LIMIT,
                    ShareGroupConfigs.GROUP_SHARE_DELIVERY_COUNT_LIMIT,
                    ShareGroupConfigs.GROUP_SHARE_MAX_DELIVERY_COUNT_LIMIT),
            List.of(
                    ShareGroupConfigs.GROUP_SHARE_MIN_PARTITION_MAX_RECORD_LOCKS,
                    ShareGroupConfigs.GROUP_SHARE_PARTITION_MAX_RECORD_LOCKS,
                    ShareGroupConfigs.GROUP_SHARE_MAX_PARTITION_MAX_RECORD_LOCKS),
            List.of(
                    GroupConfigs.GROUP_CONSUMER_MIN_ASSIGNMENT_INTERVAL_MS,
                    GroupConfigs.GROUP_CONSUMER_ASSIGNMENT_INTERVAL_MS,
                    GroupConfigs.GROUP_CONSUMER_MAX_ASSIGNMENT_INTERVAL_MS),
            List.of(
                    GroupConfigs.GROUP_CONSUMER_MIN_HEARTBEAT_INTERVAL_MS,
                    GroupConfigs.GROUP_CONSUMER_HEARTBEAT_INTERVAL_MS,
                    GroupConfigs.GROUP_CONSUMER_MAX_HEARTBEAT_INTERVAL_MS),
            List.of(
                    GroupConfigs.GROUP_CONSUMER_MIN_SESSION_TIMEOUT_MS,
                    GroupConfigs.GROUP_CONSUMER_SESSION_TIMEOUT_MS,
                    GroupConfigs.GROUP_CONSUMER_MAX_SESSION_TIMEOUT_MS),
            List.of(
                    ShareGroupConfigs.GROUP_SHARE_MIN_HEARTBEAT_INTERVAL_MS,
                    ShareGroupConfigs.GROUP_SHARE_HEARTBEAT_INTERVAL_MS,
                    ShareGroupConfigs.GROUP_SHARE_MAX_HEARTBEAT_INTERVAL_MS),
            List.of(
                    ShareGroupConfigs.GROUP_SHARE_MIN_SESSION_TIMEOUT_MS,
                    ShareGroupConfigs.GROUP_SHARE_SESSION_TIMEOUT_MS,
                    ShareGroupConfigs.GROUP_SHARE_MAX_SESSION_TIMEOUT_MS),
            List.of(
                    ShareGroupConfigs.GROUP_SHARE_MIN_RECORD_LOCK_DURATION_MS,
                    ShareGroupConfigs.GROUP_SHARE_RECORD_LOCK_DURATION_MS,
                    ShareGroupConfigs.GROUP_SHARE_MAX_RECORD_LOCK_DURATION_MS));

    private GroupRules() {}

    static void throwIfInvalid(KafkaConfig config) {
        for (List<ConfigKey<Integer>> keys : ASCENDING) {
            for (int i = 1; i < keys.size(); i++) {
                int smaller = config.get(keys.get(i - 1));
                int larger = config.get(keys.get(i));
                if (larger < smaller) {
                    throw ConfigException.invalidValue(
                            keys.get(i).name(), larger, "it must not be less than " + keys.get(i - 1) + ", " + smaller);
                }
            }
        }
        throwUnlessLess(
                config,
                GroupConfigs.GROUP_CONSUMER_HEARTBEAT_INTERVAL_MS,
                GroupConfigs.GROUP_CONSUMER_SESSION_TIMEOUT_MS);
        throwUnlessLess(
                config,
                ShareGroupConfigs.GROUP_SHARE_HEARTBEAT_INTERVAL_MS,
                ShareGroupConfigs.GROUP_SHARE_SESSION_TIMEOUT_MS);
        if (config.get(DeadLetterConfigs.AUTO_CREATE_TOPICS_ENABLE)) {
            throw ConfigException.invalidValue(
                    DeadLetterConfigs.AUTO_CREATE_TOPICS_ENABLE.name(),
                    true,
                    "brokers do not create dead-letter topics. Create each with " + DeadLetterConfigs.GROUP_ENABLE
                            + "=true");
        }
        if (config.get(GroupConfigs.GROUP_CONSUMER_ASSIGNORS).isEmpty()) {
            throw ConfigException.invalidValue(
                    GroupConfigs.GROUP_CONSUMER_ASSIGNORS.name(), "", "it must name uniform, range or both");
        }
    }

    private static void throwUnlessLess(KafkaConfig config, ConfigKey<Integer> heartbeat, ConfigKey<Integer> session) {
        if (config.get(heartbeat) >= config.get(session)) {
            throw ConfigException.invalidValue(
                    heartbeat.name(),
                    config.get(heartbeat),
                    "it must be less than " + session + ", " + config.get(session));
        }
    }
}
