package io.barnabas.server.config.keys;

import static io.barnabas.common.config.ConfigKey.bool;
import static io.barnabas.common.config.ConfigKey.int16;
import static io.barnabas.common.config.ConfigKey.int32;
import static io.barnabas.common.config.ConfigKey.list;
import static io.barnabas.common.config.Importance.MEDIUM;

import io.barnabas.common.config.ConfigKey;
import java.util.List;

/** The settings of share groups (KIP-932). */
public final class ShareGroupConfigs {
    public static final ConfigKey<Integer> GROUP_SHARE_HEARTBEAT_INTERVAL_MS = int32(
                    "group.share.heartbeat.interval.ms",
                    5000,
                    MEDIUM,
                    "Milliseconds between the heartbeats of a member of a share group. A member can take this"
                            + " long to learn of a new assignment.")
            .atLeast(1);
    public static final ConfigKey<Integer> GROUP_SHARE_MAX_HEARTBEAT_INTERVAL_MS = int32(
                    "group.share.max.heartbeat.interval.ms",
                    15_000,
                    MEDIUM,
                    "Upper bound of heartbeat intervals of share groups, milliseconds.")
            .atLeast(1);
    public static final ConfigKey<Integer> GROUP_SHARE_MAX_RECORD_LOCK_DURATION_MS = int32(
                    "group.share.max.record.lock.duration.ms",
                    60_000,
                    MEDIUM,
                    "Upper bound of record locks of share groups, milliseconds.")
            .between(30_000, 3_600_000);
    public static final ConfigKey<Integer> GROUP_SHARE_MAX_SESSION_TIMEOUT_MS = int32(
                    "group.share.max.session.timeout.ms",
                    60_000,
                    MEDIUM,
                    "Upper bound of session time-outs of share groups, milliseconds.")
            .atLeast(1);
    public static final ConfigKey<Integer> GROUP_SHARE_MIN_HEARTBEAT_INTERVAL_MS = int32(
                    "group.share.min.heartbeat.interval.ms",
                    5000,
                    MEDIUM,
                    "Lower bound of heartbeat intervals of share groups, milliseconds.")
            .atLeast(1);
    public static final ConfigKey<Integer> GROUP_SHARE_MIN_RECORD_LOCK_DURATION_MS = int32(
                    "group.share.min.record.lock.duration.ms",
                    15_000,
                    MEDIUM,
                    "Lower bound of record locks of share groups, milliseconds.")
            .between(1000, 30_000);
    public static final ConfigKey<Integer> GROUP_SHARE_MIN_SESSION_TIMEOUT_MS = int32(
                    "group.share.min.session.timeout.ms",
                    45_000,
                    MEDIUM,
                    "Lower bound of session time-outs of share groups, milliseconds.")
            .atLeast(1);
    public static final ConfigKey<Integer> GROUP_SHARE_RECORD_LOCK_DURATION_MS = int32(
                    "group.share.record.lock.duration.ms",
                    30_000,
                    MEDIUM,
                    "A record handed to a share consumer is locked for this long, milliseconds.")
            .between(1000, 3_600_000);
    public static final ConfigKey<Integer> GROUP_SHARE_SESSION_TIMEOUT_MS = int32(
                    "group.share.session.timeout.ms",
                    45_000,
                    MEDIUM,
                    "A member of a share group is removed after this many milliseconds without a heartbeat.")
            .atLeast(1);
    public static final ConfigKey<Integer> GROUP_SHARE_ASSIGNMENT_INTERVAL_MS = int32(
                    "group.share.assignment.interval.ms",
                    1000,
                    MEDIUM,
                    "Shortest pause between two assignments of one share group, milliseconds.")
            .atLeast(0);
    public static final ConfigKey<Integer> GROUP_SHARE_MIN_ASSIGNMENT_INTERVAL_MS = int32(
                    "group.share.min.assignment.interval.ms",
                    0,
                    MEDIUM,
                    "Lower bound of assignment intervals of share groups, milliseconds.")
            .atLeast(0);
    public static final ConfigKey<Integer> GROUP_SHARE_MAX_ASSIGNMENT_INTERVAL_MS = int32(
                    "group.share.max.assignment.interval.ms",
                    15_000,
                    MEDIUM,
                    "Upper bound of assignment intervals of share groups, milliseconds.")
            .atLeast(0);
    public static final ConfigKey<Integer> GROUP_SHARE_DELIVERY_COUNT_LIMIT = int32(
                    "group.share.delivery.count.limit",
                    5,
                    MEDIUM,
                    "The number of deliveries after which a share group gives up on a record.")
            .between(2, 10);
    public static final ConfigKey<Integer> GROUP_SHARE_MIN_DELIVERY_COUNT_LIMIT = int32(
                    "group.share.min.delivery.count.limit",
                    2,
                    MEDIUM,
                    "Lower bound of the delivery limits of share groups.")
            .between(2, 5);
    public static final ConfigKey<Integer> GROUP_SHARE_MAX_DELIVERY_COUNT_LIMIT = int32(
                    "group.share.max.delivery.count.limit",
                    10,
                    MEDIUM,
                    "Upper bound of the delivery limits of share groups.")
            .between(5, 25);
    public static final ConfigKey<Integer> GROUP_SHARE_PARTITION_MAX_RECORD_LOCKS = int32(
                    "group.share.partition.max.record.locks",
                    2000,
                    MEDIUM,
                    "The most records of one partition that a share group may have in flight.")
            .between(100, 10_000);
    public static final ConfigKey<Integer> GROUP_SHARE_MIN_PARTITION_MAX_RECORD_LOCKS = int32(
                    "group.share.min.partition.max.record.locks",
                    100,
                    MEDIUM,
                    "Lower bound of the records in flight that a share group may set.")
            .between(100, 2000);
    public static final ConfigKey<Integer> GROUP_SHARE_MAX_PARTITION_MAX_RECORD_LOCKS = int32(
                    "group.share.max.partition.max.record.locks",
                    4000,
                    MEDIUM,
                    "Upper bound of the records in flight that a share group may set.")
            .between(2000, 10_000);
    public static final ConfigKey<Boolean> GROUP_SHARE_ENABLE = bool(
                    "group.share.enable", true, MEDIUM, "Whether this broker offers share groups.")
            .hidden();
    public static final ConfigKey<Integer> GROUP_SHARE_MAX_SHARE_SESSIONS = int32(
                    "group.share.max.share.sessions",
                    2000,
                    MEDIUM,
                    "Most share sessions of this broker. A share consumer has one with each leader.")
            .atLeast(1);
    public static final ConfigKey<Integer> GROUP_SHARE_MAX_SIZE = int32(
                    "group.share.max.size", 200, MEDIUM, "Most consumers of one share group.")
            .between(1, 1000);

    static final List<ConfigKey<?>> KEYS = List.of(
            GROUP_SHARE_ASSIGNMENT_INTERVAL_MS,
            GROUP_SHARE_DELIVERY_COUNT_LIMIT,
            GROUP_SHARE_ENABLE,
            GROUP_SHARE_HEARTBEAT_INTERVAL_MS,
            GROUP_SHARE_MAX_ASSIGNMENT_INTERVAL_MS,
            GROUP_SHARE_MAX_DELIVERY_COUNT_LIMIT,
            GROUP_SHARE_MAX_HEARTBEAT_INTERVAL_MS,
            GROUP_SHARE_MAX_PARTITION_MAX_RECORD_LOCKS,
            GROUP_SHARE_MAX_RECORD_LOCK_DURATION_MS,
            GROUP_SHARE_MAX_SESSION_TIMEOUT_MS,
            GROUP_SHARE_MAX_SHARE_SESSIONS,
            GROUP_SHARE_MAX_SIZE,
            GROUP_SHARE_MIN_ASSIGNMENT_INTERVAL_MS,
            GROUP_SHARE_MIN_DELIVERY_COUNT_LIMIT,
            GROUP_SHARE_MIN_HEARTBEAT_INTERVAL_MS,
            GROUP_SHARE_MIN_PARTITION_MAX_RECORD_LOCKS,
            GROUP_SHARE_MIN_RECORD_LOCK_DURATION_MS,
            GROUP_SHARE_MIN_SESSION_TIMEOUT_MS,
            GROUP_SHARE_PARTITION_MAX_RECORD_LOCKS,
            GROUP_SHARE_RECORD_LOCK_DURATION_MS,
            GROUP_SHARE_SESSION_TIMEOUT_MS,
            int16("group.share.max.groups", 10, MEDIUM, "Has no effect: Kafka 4 has dropped this limit.")
                    .between(1, 100),
            list("group.share.assignors", List.of("simple"), MEDIUM, "The assignor of share groups.")
                    .eachOneOf("simple", "org.apache.kafka.coordinator.group.assignor.SimpleAssignor"));

    private ShareGroupConfigs() {}
}
