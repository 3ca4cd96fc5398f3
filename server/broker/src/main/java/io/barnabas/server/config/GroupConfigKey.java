package io.barnabas.server.config;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.config.Importance;
import io.barnabas.server.config.keys.DeadLetterConfigs;
import io.barnabas.server.config.keys.GroupConfigs;
import io.barnabas.server.config.keys.ShareGroupConfigs;
import java.util.List;
import java.util.Optional;

/**
 * A setting that one group can override (KIP-848, KIP-932). A number has the name of the broker's key without {@code group.} in
 * front, and two more keys of the broker limit it. The other settings exist only for groups.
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
    public static final GroupConfigKey<Integer> SHARE_ASSIGNMENT_INTERVAL_MS = new GroupConfigKey<>(
            ShareGroupConfigs.GROUP_SHARE_ASSIGNMENT_INTERVAL_MS,
            ShareGroupConfigs.GROUP_SHARE_MIN_ASSIGNMENT_INTERVAL_MS,
            ShareGroupConfigs.GROUP_SHARE_MAX_ASSIGNMENT_INTERVAL_MS);
    public static final GroupConfigKey<Integer> SHARE_DELIVERY_COUNT_LIMIT = new GroupConfigKey<>(
            ShareGroupConfigs.GROUP_SHARE_DELIVERY_COUNT_LIMIT,
            ShareGroupConfigs.GROUP_SHARE_MIN_DELIVERY_COUNT_LIMIT,
            ShareGroupConfigs.GROUP_SHARE_MAX_DELIVERY_COUNT_LIMIT);
    public static final GroupConfigKey<Integer> SHARE_HEARTBEAT_INTERVAL_MS = new GroupConfigKey<>(
            ShareGroupConfigs.GROUP_SHARE_HEARTBEAT_INTERVAL_MS,
            ShareGroupConfigs.GROUP_SHARE_MIN_HEARTBEAT_INTERVAL_MS,
            ShareGroupConfigs.GROUP_SHARE_MAX_HEARTBEAT_INTERVAL_MS);
    public static final GroupConfigKey<Integer> SHARE_PARTITION_MAX_RECORD_LOCKS = new GroupConfigKey<>(
            ShareGroupConfigs.GROUP_SHARE_PARTITION_MAX_RECORD_LOCKS,
            ShareGroupConfigs.GROUP_SHARE_MIN_PARTITION_MAX_RECORD_LOCKS,
            ShareGroupConfigs.GROUP_SHARE_MAX_PARTITION_MAX_RECORD_LOCKS);
    public static final GroupConfigKey<Integer> SHARE_RECORD_LOCK_DURATION_MS = new GroupConfigKey<>(
            ShareGroupConfigs.GROUP_SHARE_RECORD_LOCK_DURATION_MS,
            ShareGroupConfigs.GROUP_SHARE_MIN_RECORD_LOCK_DURATION_MS,
            ShareGroupConfigs.GROUP_SHARE_MAX_RECORD_LOCK_DURATION_MS);
    public static final GroupConfigKey<Integer> SHARE_SESSION_TIMEOUT_MS = new GroupConfigKey<>(
            ShareGroupConfigs.GROUP_SHARE_SESSION_TIMEOUT_MS,
            ShareGroupConfigs.GROUP_SHARE_MIN_SESSION_TIMEOUT_MS,
            ShareGroupConfigs.GROUP_SHARE_MAX_SESSION_TIMEOUT_MS);
    /** The start position of a share group, in the form that {@link OffsetReset#parse} reads. */
    public static final GroupConfigKey<String> SHARE_AUTO_OFFSET_RESET = new GroupConfigKey<>(ConfigKey.string(
                    "share.auto.offset.reset",
                    "latest",
                    Importance.MEDIUM,
                    "Where a share group starts when it first fetches from a topic: latest, earliest, or a time"
                            + " ago, such as by_duration:PT1H. A partition that is added later starts at its first record.")
            .validatedBy(OffsetReset.VALIDATOR));

    public static final GroupConfigKey<String> SHARE_ISOLATION_LEVEL = new GroupConfigKey<>(ConfigKey.string(
                    "share.isolation.level",
                    "read_uncommitted",
                    Importance.MEDIUM,
                    "With read_committed, a share group skips aborted records, and waits for open transactions.")
            .oneOf("read_committed", "read_uncommitted"));
    public static final GroupConfigKey<Boolean> SHARE_RENEW_ACKNOWLEDGE_ENABLE = new GroupConfigKey<>(ConfigKey.bool(
            "share.renew.acknowledge.enable",
            true,
            Importance.MEDIUM,
            "Whether members may renew the locks of records."));

    public static final GroupConfigKey<String> DEAD_LETTER_TOPIC_NAME = new GroupConfigKey<>(ConfigKey.string(
            DeadLetterConfigs.TOPIC_NAME,
            "",
            Importance.MEDIUM,
            "The topic for the records that a share group gives up on, or empty for none. It must exist,"
                    + " and have errors.deadletterqueue.group.enable=true."));
    public static final GroupConfigKey<Boolean> DEAD_LETTER_COPY_RECORD = new GroupConfigKey<>(ConfigKey.bool(
            DeadLetterConfigs.COPY_RECORD,
            false,
            Importance.MEDIUM,
            "Whether a dead letter has the key and the value of its record."));

    /** All keys, in alphabetical order. */
    static final List<GroupConfigKey<?>> ALL = List.of(
            CONSUMER_ASSIGNMENT_INTERVAL_MS,
            CONSUMER_HEARTBEAT_INTERVAL_MS,
            CONSUMER_SESSION_TIMEOUT_MS,
            DEAD_LETTER_COPY_RECORD,
            DEAD_LETTER_TOPIC_NAME,
            SHARE_ASSIGNMENT_INTERVAL_MS,
            SHARE_AUTO_OFFSET_RESET,
            SHARE_DELIVERY_COUNT_LIMIT,
            SHARE_HEARTBEAT_INTERVAL_MS,
            SHARE_ISOLATION_LEVEL,
            SHARE_PARTITION_MAX_RECORD_LOCKS,
            SHARE_RECORD_LOCK_DURATION_MS,
            SHARE_RENEW_ACKNOWLEDGE_ENABLE,
            SHARE_SESSION_TIMEOUT_MS);

    private final ConfigKey<T> brokerKey;
    private final ConfigKey<T> definition;
    private final ConfigKey<Integer> min;
    private final ConfigKey<Integer> max;

    private GroupConfigKey(ConfigKey<T> brokerKey, ConfigKey<Integer> min, ConfigKey<Integer> max) {
        this.brokerKey = brokerKey;
        this.definition =
                brokerKey.named(brokerKey.name().substring("group.".length())).atLeast(0);
        this.min = min;
        this.max = max;
    }

    private GroupConfigKey(ConfigKey<T> definition) {
        this.brokerKey = null;
        this.definition = definition;
        this.min = null;
        this.max = null;
    }

    /** Whether groups have a setting with this name. */
    public static boolean exists(String name) {
        return named(name).isPresent();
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

    /** The key whose value applies to groups without an override; null if there is none. */
    ConfigKey<T> brokerKey() {
        return brokerKey;
    }

    /** The value for groups without an override. */
    T defaultIn(KafkaConfig config) {
        return brokerKey == null ? definition.defaultValue() : config.get(brokerKey);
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
        return min == null
                ? value
                : definition.cast(Math.max(config.get(min), Math.min(config.get(max), (Integer) value)));
    }
}
