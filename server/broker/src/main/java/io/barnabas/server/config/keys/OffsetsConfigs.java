package io.barnabas.server.config.keys;

import static io.barnabas.common.config.ConfigKey.int16;
import static io.barnabas.common.config.ConfigKey.int32;
import static io.barnabas.common.config.ConfigKey.int64;
import static io.barnabas.common.config.Importance.HIGH;

import io.barnabas.common.config.ConfigKey;
import java.util.List;

/** The settings of committed offsets and of the topic that keeps them. */
public final class OffsetsConfigs {
    public static final ConfigKey<Integer> OFFSET_METADATA_MAX_BYTES =
            int32("offset.metadata.max.bytes", 4096, HIGH, "Longest note a consumer may attach to an offset, bytes.");
    public static final ConfigKey<Short> OFFSETS_COMMIT_REQUIRED_ACKS =
            int16("offsets.commit.required.acks", -1, HIGH, "Acks for writing a committed offset; keep -1.");
    public static final ConfigKey<Integer> OFFSETS_COMMIT_TIMEOUT_MS = int32(
                    "offsets.commit.timeout.ms",
                    5000,
                    HIGH,
                    "Longest wait for replicas when an offset is committed, milliseconds.")
            .atLeast(1);
    public static final ConfigKey<Integer> OFFSETS_LOAD_BUFFER_SIZE = int32(
                    "offsets.load.buffer.size", 5_242_880, HIGH, "Bytes read at once when offsets are loaded.")
            .atLeast(1);
    public static final ConfigKey<Long> OFFSETS_RETENTION_CHECK_INTERVAL_MS = int64(
                    "offsets.retention.check.interval.ms",
                    600_000L,
                    HIGH,
                    "Pause between searches for expired offsets, milliseconds.")
            .atLeast(1);
    public static final ConfigKey<Integer> OFFSETS_RETENTION_MINUTES = int32(
                    "offsets.retention.minutes",
                    10_080,
                    HIGH,
                    "Offsets of a group without members are kept this long, minutes.")
            .atLeast(1);
    public static final ConfigKey<Integer> OFFSETS_TOPIC_COMPRESSION_CODEC = int32(
            "offsets.topic.compression.codec",
            0,
            HIGH,
            "Codec of __consumer_offsets: 0 none, 1 gzip, 2 snappy, 3 lz4, 4 zstd.");
    public static final ConfigKey<Integer> OFFSETS_TOPIC_NUM_PARTITIONS = int32(
                    "offsets.topic.num.partitions",
                    50,
                    HIGH,
                    "Partitions of __consumer_offsets; never change it later.")
            .atLeast(1);
    public static final ConfigKey<Short> OFFSETS_TOPIC_REPLICATION_FACTOR = int16(
                    "offsets.topic.replication.factor", 3, HIGH, "Replicas of __consumer_offsets.")
            .atLeast(1);
    public static final ConfigKey<Integer> OFFSETS_TOPIC_SEGMENT_BYTES = int32(
                    "offsets.topic.segment.bytes", 104_857_600, HIGH, "Size of a segment of __consumer_offsets, bytes.")
            .atLeast(1);

    static final List<ConfigKey<?>> KEYS = List.of(
            OFFSET_METADATA_MAX_BYTES,
            OFFSETS_COMMIT_REQUIRED_ACKS,
            OFFSETS_COMMIT_TIMEOUT_MS,
            OFFSETS_LOAD_BUFFER_SIZE,
            OFFSETS_RETENTION_CHECK_INTERVAL_MS,
            OFFSETS_RETENTION_MINUTES,
            OFFSETS_TOPIC_COMPRESSION_CODEC,
            OFFSETS_TOPIC_NUM_PARTITIONS,
            OFFSETS_TOPIC_REPLICATION_FACTOR,
            OFFSETS_TOPIC_SEGMENT_BYTES);

    private OffsetsConfigs() {}
}
