package io.barnabas.server.config.keys;

import static io.barnabas.common.config.ConfigKey.int16;
import static io.barnabas.common.config.ConfigKey.int32;
import static io.barnabas.common.config.Importance.MEDIUM;

import io.barnabas.common.config.ConfigKey;
import java.util.List;

/** The settings of the share coordinator and its topic (KIP-932). */
public final class ShareCoordinatorConfigs {
    public static final ConfigKey<Integer> COLD_PARTITION_SNAPSHOT_INTERVAL_MS = int32(
                    "share.coordinator.cold.partition.snapshot.interval.ms",
                    300_000,
                    MEDIUM,
                    "Age at which a snapshot of a share partition is renewed to let the log shrink, milliseconds.")
            .atLeast(1)
            .hidden();
    public static final ConfigKey<Integer> LOAD_BUFFER_SIZE = int32(
                    "share.coordinator.load.buffer.size",
                    5_242_880,
                    MEDIUM,
                    "Size of one read while __share_group_state is loaded, bytes.")
            .atLeast(1);
    public static final ConfigKey<Integer> UPDATE_RECORDS_PER_SNAPSHOT = int32(
                    "share.coordinator.snapshot.update.records.per.snapshot",
                    500,
                    MEDIUM,
                    "Updates of a share partition between two of its snapshots.")
            .between(0, 500);
    public static final ConfigKey<Short> STATE_TOPIC_MIN_ISR = int16(
                    "share.coordinator.state.topic.min.isr",
                    2,
                    MEDIUM,
                    "min.insync.replicas of __share_group_state; at most its replication factor is used.")
            .atLeast(1);
    public static final ConfigKey<Integer> STATE_TOPIC_NUM_PARTITIONS = int32(
                    "share.coordinator.state.topic.num.partitions",
                    50,
                    MEDIUM,
                    "Partitions of __share_group_state when it is created.")
            .atLeast(1);
    public static final ConfigKey<Integer> STATE_TOPIC_PRUNE_INTERVAL_MS = int32(
                    "share.coordinator.state.topic.prune.interval.ms",
                    300_000,
                    MEDIUM,
                    "Pause between deletions of obsolete records of __share_group_state, milliseconds.")
            .atLeast(1)
            .hidden();
    public static final ConfigKey<Short> STATE_TOPIC_REPLICATION_FACTOR = int16(
                    "share.coordinator.state.topic.replication.factor",
                    3,
                    MEDIUM,
                    "Replicas of __share_group_state. If not set, offsets.topic.replication.factor applies.")
            .atLeast(1);
    public static final ConfigKey<Integer> STATE_TOPIC_SEGMENT_BYTES = int32(
                    "share.coordinator.state.topic.segment.bytes",
                    104_857_600,
                    MEDIUM,
                    "Size of a segment of __share_group_state, bytes.")
            .atLeast(1);
    public static final ConfigKey<Integer> WRITE_TIMEOUT_MS = int32(
                    "share.coordinator.write.timeout.ms",
                    5000,
                    MEDIUM,
                    "Time for the replicas of __share_group_state to copy a write, milliseconds.")
            .atLeast(1);

    static final List<ConfigKey<?>> KEYS = List.of(
            COLD_PARTITION_SNAPSHOT_INTERVAL_MS,
            LOAD_BUFFER_SIZE,
            UPDATE_RECORDS_PER_SNAPSHOT,
            STATE_TOPIC_MIN_ISR,
            STATE_TOPIC_NUM_PARTITIONS,
            STATE_TOPIC_PRUNE_INTERVAL_MS,
            STATE_TOPIC_REPLICATION_FACTOR,
            STATE_TOPIC_SEGMENT_BYTES,
            WRITE_TIMEOUT_MS);

    private ShareCoordinatorConfigs() {}
}
