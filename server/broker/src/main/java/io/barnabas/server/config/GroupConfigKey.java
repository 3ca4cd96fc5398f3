package io.barnabas.server.config;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.server.config.keys.GroupConfigs;
import java.util.List;
import java.util.Optional;

/**
 * A setting that one group can override (KIP-848). Its name is that of the broker's key without {@code group.} in front. Two more
 * keys of the broker limit its value.
 *
 * @param <T> the class of its values
 */
public final class GroupConfigKey<T> {
    public static final GroupConfigKey<Integer> CONSUMER_ASSIGNMENT_INTERVAL_MS = new GroupConfigKey<>(
            GroupConfigs.GROUP_CONSUMER_ASSIGNMENT_INTERVAL_MS,
            GroupConfigs.GROUP_CONSUMER_MIN_ASSIGNMENT_INTERVAL_MS,
            GroupConfigs.GROUP_CONSUMER_MAX_ASSIGNMENT_INTERVAL_MS);
    public static final GroupConfigKey<Integer> CONSUMER_HEARTBEAT_INTERVAL_MS = new GroupConfigKey<>(
            GroupConfigs.GROUP_CONSUMER_HEARTBEAT_INTERVAL_MS,
            GroupConfigs.GROUP_CONSUMER_MIN_HEARTBEAT_INTERVAL_MS,
            GroupConfigs.GROUP_CONSUMER_MAX_HEARTBEAT_INTERVAL_MS);
    public static final GroupConfigKey<Integer> CONSUMER_SESSION_TIMEOUT_MS = new GroupConfigKey<>(
            GroupConfigs.GROUP_CONSUMER_SESSION_TIMEOUT_MS,
            GroupConfigs.GROUP_CONSUMER_MIN_SESSION_TIMEOUT_MS,
            GroupConfigs.GROUP_CONSUMER_MAX_SESSION_TIMEOUT_MS);

    /** In alphabetical order. */
    static final List<GroupConfigKey<?>> ALL =
            List.of(CONSUMER_ASSIGNMENT_INTERVAL_MS, CONSUMER_HEARTBEAT_INTERVAL_MS, CONSUMER_SESSION_TIMEOUT_MS);

    private final ConfigKey<T> brokerKey;
    private final ConfigKey<T> definition;
    private final ConfigKey<Integer> min;
    private final ConfigKey<Integer> max;

    private GroupConfigKey(ConfigKey<T> brokerKey, ConfigKey<Integer> min, ConfigKey<Integer> max) {
        this.brokerKey = brokerKey;
        this.definition = brokerKey.named(brokerKey.name().substring("group.".length()));
        this.min = min;
        this.max = max;
    }

    static Optional<GroupConfigKey<?>> named(String name) {
        return ALL.stream().filter(key -> key.name().equals(name)).findFirst();
    }

    String name() {
        return definition.name();
    }

    ConfigKey<T> definition() {
        return definition;
    }

    /** The key whose value applies to groups without an override. */
    ConfigKey<T> brokerKey() {
        return brokerKey;
    }

    /**
     * Reads a new value.
     *
     * @throws ConfigException if it is malformed, or outside the broker's limits
     */
    T parse(KafkaConfig config, String text) {
        T value = definition.parse(text);
        if (!value.equals(clamp(config, value))) {
            throw new ConfigException(
                    name() + " must be in the range " + config.get(min) + " to " + config.get(max) + " inclusive.");
        }
        return value;
    }

    /** The nearest value within the broker's limits. */
    T clamp(KafkaConfig config, T value) {
        return definition.cast(Math.max(config.get(min), Math.min(config.get(max), (Integer) value)));
    }
}
