package io.barnabas.server.config.keys;

import static io.barnabas.common.config.ConfigKey.bool;
import static io.barnabas.common.config.ConfigKey.int32;
import static io.barnabas.common.config.ConfigKey.int64;
import static io.barnabas.common.config.ConfigKey.string;
import static io.barnabas.common.config.Importance.HIGH;
import static io.barnabas.common.config.Importance.MEDIUM;

import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.security.SecurityProtocol;
import java.util.List;

/** The settings of replication, leader election and controlled shutdown. */
public final class ReplicationConfigs {
    public static final ConfigKey<Boolean> AUTO_LEADER_REBALANCE_ENABLE = bool(
            "auto.leader.rebalance.enable",
            true,
            HIGH,
            "Give leadership back to preferred replicas from time to time.");
    public static final ConfigKey<Boolean> CONTROLLED_SHUTDOWN_ENABLE =
            bool("controlled.shutdown.enable", true, MEDIUM, "Hand leadership over before stopping.");
    public static final ConfigKey<Integer> CONTROLLED_SHUTDOWN_MAX_RETRIES = int32(
            "controlled.shutdown.max.retries", 3, MEDIUM, "Further attempts when handing over leadership failed.");
    public static final ConfigKey<Long> CONTROLLED_SHUTDOWN_RETRY_BACKOFF_MS = int64(
            "controlled.shutdown.retry.backoff.ms",
            5000L,
            MEDIUM,
            "Pause before another attempt at a controlled shutdown, milliseconds.");
    public static final ConfigKey<Integer> CONTROLLER_SOCKET_TIMEOUT_MS = int32(
            "controller.socket.timeout.ms",
            30_000,
            MEDIUM,
            "Time-out of requests between controller and brokers, milliseconds.");
    public static final ConfigKey<Integer> DEFAULT_REPLICATION_FACTOR =
            int32("default.replication.factor", 1, MEDIUM, "Replicas of a topic created without saying how many.");
    public static final ConfigKey<String> INTER_BROKER_PROTOCOL_VERSION = string(
                    "inter.broker.protocol.version",
                    "3.9-IV0",
                    MEDIUM,
                    "Version of the requests between brokers; raise it after all brokers are upgraded.")
            .validatedBy(BrokerValidators.metadataVersion());
    public static final ConfigKey<Long> LEADER_IMBALANCE_CHECK_INTERVAL_SECONDS = int64(
                    "leader.imbalance.check.interval.seconds",
                    300L,
                    HIGH,
                    "Pause between checks for leaders that are not the preferred ones, seconds.")
            .atLeast(1);
    public static final ConfigKey<Integer> LEADER_IMBALANCE_PER_BROKER_PERCENTAGE = int32(
            "leader.imbalance.per.broker.percentage",
            10,
            HIGH,
            "Share of a broker's partitions led elsewhere that starts a rebalance, percent.");
    public static final ConfigKey<Integer> MIN_INSYNC_REPLICAS = int32(
                    "min.insync.replicas",
                    1,
                    HIGH,
                    "Replicas that must have a record before acks=all is answered; fewer refuses the write.")
            .atLeast(1)
            .clusterWide();
    public static final ConfigKey<Integer> NUM_REPLICA_FETCHERS = int32(
                    "num.replica.fetchers", 1, HIGH, "Threads that copy records from one other broker.")
            .clusterWide();
    public static final ConfigKey<Integer> REPLICA_FETCH_BACKOFF_MS = int32(
                    "replica.fetch.backoff.ms", 1000, MEDIUM, "Pause of a follower after a failed fetch, milliseconds.")
            .atLeast(0);
    public static final ConfigKey<Integer> REPLICA_FETCH_MAX_BYTES = int32(
                    "replica.fetch.max.bytes",
                    1_048_576,
                    MEDIUM,
                    "Bytes a follower asks for per partition; one batch may exceed it.")
            .atLeast(0);
    public static final ConfigKey<Integer> REPLICA_FETCH_MIN_BYTES =
            int32("replica.fetch.min.bytes", 1, HIGH, "Bytes for which a follower's fetch waits.");
    public static final ConfigKey<Integer> REPLICA_FETCH_RESPONSE_MAX_BYTES = int32(
                    "replica.fetch.response.max.bytes", 10_485_760, MEDIUM, "Bytes a follower asks for in all.")
            .atLeast(0);
    public static final ConfigKey<Integer> REPLICA_FETCH_WAIT_MAX_MS = int32(
            "replica.fetch.wait.max.ms",
            500,
            HIGH,
            "Longest wait of a follower's fetch, milliseconds; less than replica.lag.time.max.ms.");
    public static final ConfigKey<Long> REPLICA_HIGH_WATERMARK_CHECKPOINT_INTERVAL_MS = int64(
            "replica.high.watermark.checkpoint.interval.ms",
            5000L,
            HIGH,
            "Pause between writings of high watermarks, milliseconds.");
    public static final ConfigKey<Long> REPLICA_LAG_TIME_MAX_MS = int64(
            "replica.lag.time.max.ms",
            30_000L,
            HIGH,
            "A follower that has not caught up for this long is no longer in sync, milliseconds.");
    public static final ConfigKey<String> REPLICA_SELECTOR_CLASS = string(
            "replica.selector.class",
            null,
            MEDIUM,
            "Class that picks the replica a consumer reads from; unset is the leader.");
    public static final ConfigKey<Integer> REPLICA_SOCKET_RECEIVE_BUFFER_BYTES = int32(
            "replica.socket.receive.buffer.bytes",
            65_536,
            HIGH,
            "SO_RCVBUF of followers, bytes; unset or -1 leaves it to the system.");
    public static final ConfigKey<Integer> REPLICA_SOCKET_TIMEOUT_MS =
            int32("replica.socket.timeout.ms", 30_000, HIGH, "Time-out of a follower's requests, milliseconds.");
    public static final ConfigKey<String> SECURITY_INTER_BROKER_PROTOCOL = string(
                    "security.inter.broker.protocol",
                    "PLAINTEXT",
                    MEDIUM,
                    "Security protocol between brokers, when inter.broker.listener.name is not set.")
            .oneOf(SecurityProtocol.names());
    public static final ConfigKey<Boolean> UNCLEAN_LEADER_ELECTION_ENABLE = bool(
                    "unclean.leader.election.enable",
                    false,
                    HIGH,
                    "Let a replica that is not in sync lead when no other is left; may lose records.")
            .clusterWide();

    static final List<ConfigKey<?>> KEYS = List.of(
            AUTO_LEADER_REBALANCE_ENABLE,
            CONTROLLED_SHUTDOWN_ENABLE,
            CONTROLLED_SHUTDOWN_MAX_RETRIES,
            CONTROLLED_SHUTDOWN_RETRY_BACKOFF_MS,
            CONTROLLER_SOCKET_TIMEOUT_MS,
            DEFAULT_REPLICATION_FACTOR,
            int32(
                    "delete.records.purgatory.purge.interval.requests",
                    1,
                    MEDIUM,
                    "Finished delete-records requests kept before they are swept out."),
            int32(
                    "fetch.purgatory.purge.interval.requests",
                    1000,
                    MEDIUM,
                    "Finished fetches kept before they are swept out."),
            INTER_BROKER_PROTOCOL_VERSION,
            LEADER_IMBALANCE_CHECK_INTERVAL_SECONDS,
            LEADER_IMBALANCE_PER_BROKER_PERCENTAGE,
            MIN_INSYNC_REPLICAS,
            int32(
                    "num.replica.alter.log.dirs.threads",
                    null,
                    HIGH,
                    "Threads that move replicas between log directories; unset is one per directory."),
            NUM_REPLICA_FETCHERS,
            int32(
                    "producer.purgatory.purge.interval.requests",
                    1000,
                    MEDIUM,
                    "Finished produce requests kept before they are swept out."),
            REPLICA_FETCH_BACKOFF_MS,
            REPLICA_FETCH_MAX_BYTES,
            REPLICA_FETCH_MIN_BYTES,
            REPLICA_FETCH_RESPONSE_MAX_BYTES,
            REPLICA_FETCH_WAIT_MAX_MS,
            REPLICA_HIGH_WATERMARK_CHECKPOINT_INTERVAL_MS,
            REPLICA_LAG_TIME_MAX_MS,
            REPLICA_SELECTOR_CLASS,
            REPLICA_SOCKET_RECEIVE_BUFFER_BYTES,
            REPLICA_SOCKET_TIMEOUT_MS,
            SECURITY_INTER_BROKER_PROTOCOL,
            UNCLEAN_LEADER_ELECTION_ENABLE,
            int64(
                            "unclean.leader.election.interval.ms",
                            300_000L,
                            MEDIUM,
                            "Pause between searches for partitions that need an unclean election, milliseconds.")
                    .atLeast(1)
                    .hidden());

    private ReplicationConfigs() {}
}
