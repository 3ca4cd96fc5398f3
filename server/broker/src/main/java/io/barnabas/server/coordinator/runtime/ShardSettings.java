package io.barnabas.server.coordinator.runtime;

import io.barnabas.common.record.Compression;
import io.barnabas.coordinator.common.CoordinatorShard;

/**
 * The record format and the log messages of one kind of coordinator.
 *
 * @param reporter notified of loads and of unexpected exceptions
 * @param compression the compression of the coordinator's batches
 * @param requiredAcks when a record counts as written: -1 on all in-sync replicas, 1 at once
 * @param commitTimeoutMs how long that may take, milliseconds
 * @param loadBufferBytes how much is read at once when a partition is loaded
 * @param meters counts loads and records
 */
public record ShardSettings<S extends CoordinatorShard>(
        LoadReporter<S> reporter,
        Compression compression,
        short requiredAcks,
        long commitTimeoutMs,
        int loadBufferBytes,
        ShardMeters meters) {}
