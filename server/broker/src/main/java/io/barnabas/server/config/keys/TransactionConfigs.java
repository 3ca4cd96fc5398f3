package io.barnabas.server.config.keys;

import static io.barnabas.common.config.ConfigKey.bool;
import static io.barnabas.common.config.ConfigKey.int16;
import static io.barnabas.common.config.ConfigKey.int32;
import static io.barnabas.common.config.Importance.HIGH;
import static io.barnabas.common.config.Importance.LOW;

import io.barnabas.common.config.ConfigKey;
import java.util.List;

/** The settings of transactions and producer ids. */
public final class TransactionConfigs {
    public static final ConfigKey<Integer> PRODUCER_ID_EXPIRATION_CHECK_INTERVAL_MS = int32(
                    "producer.id.expiration.check.interval.ms",
                    600_000,
                    LOW,
                    "Pause between searches for expired producer ids, milliseconds.")
            .atLeast(1)
            .hidden();
    public static final ConfigKey<Integer> PRODUCER_ID_EXPIRATION_MS = int32(
                    "producer.id.expiration.ms",
                    86_400_000,
                    LOW,
                    "A producer id idle for this long is forgotten, milliseconds.")
            .atLeast(1)
            .clusterWide();
    public static final ConfigKey<Integer> TRANSACTION_ABORT_TIMED_OUT_TRANSACTION_CLEANUP_INTERVAL_MS = int32(
                    "transaction.abort.timed.out.transaction.cleanup.interval.ms",
                    10_000,
                    LOW,
                    "Pause between searches for timed-out transactions, milliseconds.")
            .atLeast(1);
    public static final ConfigKey<Integer> TRANSACTION_MAX_TIMEOUT_MS = int32(
                    "transaction.max.timeout.ms",
                    900_000,
                    HIGH,
                    "Longest transaction a producer may ask for, milliseconds.")
            .atLeast(1);
    public static final ConfigKey<Boolean> TRANSACTION_PARTITION_VERIFICATION_ENABLE = bool(
                    "transaction.partition.verification.enable",
                    true,
                    LOW,
                    "Check with the coordinator that a partition belongs to the transaction. Always on once transaction.version has been set.")
            .clusterWide();
    public static final ConfigKey<Integer> TRANSACTION_REMOVE_EXPIRED_TRANSACTION_CLEANUP_INTERVAL_MS = int32(
                    "transaction.remove.expired.transaction.cleanup.interval.ms",
                    3_600_000,
                    LOW,
                    "Pause between searches for expired transactional ids, milliseconds.")
            .atLeast(1);
    public static final ConfigKey<Integer> TRANSACTION_STATE_LOG_LOAD_BUFFER_SIZE = int32(
                    "transaction.state.log.load.buffer.size",
                    5_242_880,
                    HIGH,
                    "Bytes read at once when transactions are loaded.")
            .atLeast(1);
    public static final ConfigKey<Integer> TRANSACTION_STATE_LOG_MIN_ISR = int32(
                    "transaction.state.log.min.isr", 2, HIGH, "min.insync.replicas of __transaction_state.")
            .atLeast(1);
    public static final ConfigKey<Integer> TRANSACTION_STATE_LOG_NUM_PARTITIONS = int32(
                    "transaction.state.log.num.partitions",
                    50,
                    HIGH,
                    "Partitions of __transaction_state; never change it later.")
            .atLeast(1);
    public static final ConfigKey<Short> TRANSACTION_STATE_LOG_REPLICATION_FACTOR = int16(
                    "transaction.state.log.replication.factor", 3, HIGH, "Replicas of __transaction_state.")
            .atLeast(1);
    public static final ConfigKey<Integer> TRANSACTION_STATE_LOG_SEGMENT_BYTES = int32(
                    "transaction.state.log.segment.bytes",
                    104_857_600,
                    HIGH,
                    "Size of a segment of __transaction_state, bytes.")
            .atLeast(1);
    public static final ConfigKey<Integer> TRANSACTIONAL_ID_EXPIRATION_MS = int32(
                    "transactional.id.expiration.ms",
                    604_800_000,
                    HIGH,
                    "A transactional id idle for this long is forgotten, milliseconds.")
            .atLeast(1);

    static final List<ConfigKey<?>> KEYS = List.of(
            PRODUCER_ID_EXPIRATION_CHECK_INTERVAL_MS,
            PRODUCER_ID_EXPIRATION_MS,
            TRANSACTION_ABORT_TIMED_OUT_TRANSACTION_CLEANUP_INTERVAL_MS,
            TRANSACTION_MAX_TIMEOUT_MS,
            TRANSACTION_PARTITION_VERIFICATION_ENABLE,
            TRANSACTION_REMOVE_EXPIRED_TRANSACTION_CLEANUP_INTERVAL_MS,
            TRANSACTION_STATE_LOG_LOAD_BUFFER_SIZE,
            TRANSACTION_STATE_LOG_MIN_ISR,
            TRANSACTION_STATE_LOG_NUM_PARTITIONS,
            TRANSACTION_STATE_LOG_REPLICATION_FACTOR,
            TRANSACTION_STATE_LOG_SEGMENT_BYTES,
            TRANSACTIONAL_ID_EXPIRATION_MS);

    private TransactionConfigs() {}
}
