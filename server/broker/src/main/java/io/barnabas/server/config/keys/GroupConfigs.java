package io.barnabas.server.config.keys;

import static io.barnabas.common.config.ConfigKey.bool;
import static io.barnabas.common.config.ConfigKey.int32;
import static io.barnabas.common.config.ConfigKey.list;
import static io.barnabas.common.config.ConfigKey.string;
import static io.barnabas.common.config.Importance.MEDIUM;

import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.config.Validators;
import java.util.List;

/** The settings of consumer groups: sessions, sizes, rebalances. */
public final class GroupConfigs {
    public static final ConfigKey<Integer> GROUP_CONSUMER_ASSIGNMENT_INTERVAL_MS = int32(
                    "group.consumer.assignment.interval.ms",
                    1000,
                    MEDIUM,
                    "Shortest pause between two assignments of one group (KIP-848), milliseconds.")
            .atLeast(0);
    public static final ConfigKey<List<String>> GROUP_CONSUMER_ASSIGNORS = list(
                    "group.consumer.assignors",
                    List.of("uniform", "range"),
                    MEDIUM,
                    "Assignors of consumer groups (KIP-848), the default first.")
            .eachOneOf(
                    "uniform",
                    "range",
                    "org.apache.kafka.coordinator.group.assignor.UniformAssignor",
                    "org.apache.kafka.coordinator.group.assignor.RangeAssignor");
    public static final ConfigKey<Integer> GROUP_CONSUMER_HEARTBEAT_INTERVAL_MS = int32(
                    "group.consumer.heartbeat.interval.ms",
                    5000,
                    MEDIUM,
                    "Milliseconds between the heartbeats of a member of a consumer group (KIP-848). A member can"
                            + " take this long to learn of a new assignment.")
            .atLeast(1);
    public static final ConfigKey<Integer> GROUP_CONSUMER_MAX_ASSIGNMENT_INTERVAL_MS = int32(
                    "group.consumer.max.assignment.interval.ms",
                    15_000,
                    MEDIUM,
                    "Upper bound of assignment intervals (KIP-848), milliseconds.")
            .atLeast(0);
    public static final ConfigKey<Integer> GROUP_CONSUMER_MAX_HEARTBEAT_INTERVAL_MS = int32(
                    "group.consumer.max.heartbeat.interval.ms",
                    15_000,
                    MEDIUM,
                    "Upper bound of heartbeat intervals (KIP-848), milliseconds.")
            .atLeast(1);
    public static final ConfigKey<Integer> GROUP_CONSUMER_MAX_SESSION_TIMEOUT_MS = int32(
                    "group.consumer.max.session.timeout.ms",
                    60_000,
                    MEDIUM,
                    "Upper bound of session time-outs (KIP-848), milliseconds.")
            .atLeast(1);
    public static final ConfigKey<Integer> GROUP_CONSUMER_MAX_SIZE = int32(
                    "group.consumer.max.size", Integer.MAX_VALUE, MEDIUM, "Most members of one group (KIP-848).")
            .atLeast(1);
    public static final ConfigKey<String> GROUP_CONSUMER_MIGRATION_POLICY = string(
                    "group.consumer.migration.policy",
                    "bidirectional",
                    MEDIUM,
                    "Which changes of protocol a group may make while it has members: upgrade allows only that"
                            + " from the classic to the consumer protocol, downgrade only the reverse, bidirectional both,"
                            + " and disabled neither.")
            .validatedBy(Validators.oneOfIgnoringCase("DISABLED", "DOWNGRADE", "UPGRADE", "BIDIRECTIONAL"));
    public static final ConfigKey<Integer> GROUP_CONSUMER_MIN_ASSIGNMENT_INTERVAL_MS = int32(
                    "group.consumer.min.assignment.interval.ms",
                    0,
                    MEDIUM,
                    "Lower bound of assignment intervals (KIP-848), milliseconds.")
            .atLeast(0);
    public static final ConfigKey<Integer> GROUP_CONSUMER_MIN_HEARTBEAT_INTERVAL_MS = int32(
                    "group.consumer.min.heartbeat.interval.ms",
                    5000,
                    MEDIUM,
                    "Lower bound of heartbeat intervals (KIP-848), milliseconds.")
            .atLeast(1);
    public static final ConfigKey<Integer> GROUP_CONSUMER_MIN_SESSION_TIMEOUT_MS = int32(
                    "group.consumer.min.session.timeout.ms",
                    45_000,
                    MEDIUM,
                    "Lower bound of session time-outs (KIP-848), milliseconds.")
            .atLeast(1);
    public static final ConfigKey<Integer> GROUP_CONSUMER_REGEX_REFRESH_INTERVAL_MS = int32(
                    "group.consumer.regex.refresh.interval.ms",
                    600_000,
                    MEDIUM,
                    "How often a group matches its regular expressions again (KIP-848), milliseconds.")
            .atLeast(10_000)
            .hidden();
    public static final ConfigKey<Integer> GROUP_CONSUMER_SESSION_TIMEOUT_MS = int32(
                    "group.consumer.session.timeout.ms",
                    45_000,
                    MEDIUM,
                    "A member of a consumer group (KIP-848) is removed after this many milliseconds without a"
                            + " heartbeat.")
            .atLeast(1);
    public static final ConfigKey<List<String>> GROUP_COORDINATOR_REBALANCE_PROTOCOLS = list(
                    "group.coordinator.rebalance.protocols",
                    List.of("classic", "consumer"),
                    MEDIUM,
                    "This broker offers consumer groups (KIP-848) only if the list has the word consumer.")
            .eachOneOf("consumer", "classic", "share", "unknown", "streams");
    public static final ConfigKey<Integer> GROUP_INITIAL_REBALANCE_DELAY_MS = int32(
            "group.initial.rebalance.delay.ms",
            3000,
            MEDIUM,
            "Wait for more members before an empty group first rebalances, milliseconds.");
    public static final ConfigKey<Integer> GROUP_MAX_SESSION_TIMEOUT_MS = int32(
            "group.max.session.timeout.ms",
            1_800_000,
            MEDIUM,
            "Longest session time-out a consumer may ask for, milliseconds.");
    public static final ConfigKey<Integer> GROUP_MAX_SIZE = int32(
                    "group.max.size", Integer.MAX_VALUE, MEDIUM, "Most members of one consumer group.")
            .atLeast(1);
    public static final ConfigKey<Integer> GROUP_MIN_SESSION_TIMEOUT_MS = int32(
            "group.min.session.timeout.ms",
            6000,
            MEDIUM,
            "Shortest session time-out a consumer may ask for, milliseconds.");

    static final List<ConfigKey<?>> KEYS = List.of(
            GROUP_CONSUMER_ASSIGNMENT_INTERVAL_MS,
            GROUP_CONSUMER_ASSIGNORS,
            GROUP_CONSUMER_HEARTBEAT_INTERVAL_MS,
            GROUP_CONSUMER_MAX_ASSIGNMENT_INTERVAL_MS,
            GROUP_CONSUMER_MAX_HEARTBEAT_INTERVAL_MS,
            GROUP_CONSUMER_MAX_SESSION_TIMEOUT_MS,
            GROUP_CONSUMER_MAX_SIZE,
            GROUP_CONSUMER_MIGRATION_POLICY,
            GROUP_CONSUMER_MIN_ASSIGNMENT_INTERVAL_MS,
            GROUP_CONSUMER_MIN_HEARTBEAT_INTERVAL_MS,
            GROUP_CONSUMER_MIN_SESSION_TIMEOUT_MS,
            GROUP_CONSUMER_REGEX_REFRESH_INTERVAL_MS,
            GROUP_CONSUMER_SESSION_TIMEOUT_MS,
            int32(
                            "group.coordinator.append.linger.ms",
                            10,
                            MEDIUM,
                            "How long the coordinator gathers records before writing, milliseconds.")
                    .atLeast(0),
            bool("group.coordinator.new.enable", false, MEDIUM, "Use the coordinator of KIP-848.")
                    .hidden(),
            GROUP_COORDINATOR_REBALANCE_PROTOCOLS,
            int32("group.coordinator.threads", 1, MEDIUM, "Threads of the group coordinator.")
                    .atLeast(1),
            GROUP_INITIAL_REBALANCE_DELAY_MS,
            GROUP_MAX_SESSION_TIMEOUT_MS,
            GROUP_MAX_SIZE,
            GROUP_MIN_SESSION_TIMEOUT_MS);

    private GroupConfigs() {}
}
