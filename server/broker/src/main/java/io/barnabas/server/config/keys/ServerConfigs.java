package io.barnabas.server.config.keys;

import static io.barnabas.common.config.ConfigKey.bool;
import static io.barnabas.common.config.ConfigKey.int32;
import static io.barnabas.common.config.ConfigKey.string;
import static io.barnabas.common.config.Importance.HIGH;
import static io.barnabas.common.config.Importance.MEDIUM;

import io.barnabas.common.config.ConfigKey;
import java.util.List;

/** Settings of the whole broker: its id, its threads, its requests. */
public final class ServerConfigs {
    public static final ConfigKey<Integer> BACKGROUND_THREADS = int32(
                    "background.threads", 10, HIGH, "Threads for housekeeping such as deletion of files.")
            .atLeast(1)
            .clusterWide();
    public static final ConfigKey<Integer> BROKER_ID =
            int32("broker.id", -1, HIGH, "Number of this broker in the cluster; -1 has one generated.");
    public static final ConfigKey<Boolean> BROKER_ID_GENERATION_ENABLE = bool(
            "broker.id.generation.enable",
            true,
            MEDIUM,
            "Give a broker without an id the next free one above reserved.broker.max.id.");
    public static final ConfigKey<String> BROKER_RACK = string(
            "broker.rack",
            null,
            MEDIUM,
            "Where this broker stands, for spreading replicas and for fetching from near.");
    public static final ConfigKey<Integer> FETCH_MAX_BYTES = int32(
                    "fetch.max.bytes", 57_671_680, MEDIUM, "Largest answer to a fetch, bytes; one batch may exceed it.")
            .atLeast(1024);
    public static final ConfigKey<Integer> MAX_INCREMENTAL_FETCH_SESSION_CACHE_SLOTS = int32(
                    "max.incremental.fetch.session.cache.slots", 1000, MEDIUM, "Fetch sessions remembered.")
            .atLeast(0);
    public static final ConfigKey<Integer> NUM_IO_THREADS = int32(
                    "num.io.threads", 8, HIGH, "Threads for requests, beside those of num.network.threads.")
            .atLeast(1)
            .clusterWide();
    public static final ConfigKey<Integer> REQUEST_TIMEOUT_MS =
            int32("request.timeout.ms", 30_000, HIGH, "Time-out of requests this broker sends, milliseconds.");
    public static final ConfigKey<Integer> RESERVED_BROKER_MAX_ID = int32(
                    "reserved.broker.max.id",
                    1000,
                    MEDIUM,
                    "Largest broker.id set by hand; generated ones are above it.")
            .atLeast(0);

    static final List<ConfigKey<?>> KEYS = List.of(
            BACKGROUND_THREADS,
            BROKER_ID,
            BROKER_ID_GENERATION_ENABLE,
            BROKER_RACK,
            FETCH_MAX_BYTES,
            MAX_INCREMENTAL_FETCH_SESSION_CACHE_SLOTS,
            int32(
                            "max.request.partition.size.limit",
                            2000,
                            MEDIUM,
                            "Most partitions in one answer to DescribeTopicPartitions.")
                    .atLeast(1),
            NUM_IO_THREADS,
            REQUEST_TIMEOUT_MS,
            RESERVED_BROKER_MAX_ID);

    private ServerConfigs() {}
}
