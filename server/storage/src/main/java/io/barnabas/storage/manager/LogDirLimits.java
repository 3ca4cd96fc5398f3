package io.barnabas.storage.manager;

/**
 * Limits of each log directory.
 *
 * @param unflushedBytes {@code barnabas.log.dir.unflushed.bytes}: more than this is forced to the device before the next
 *     checkpoint of recovery points; {@link Long#MAX_VALUE} to force only what is rolled
 * @param reservedBytes {@code barnabas.log.dir.reserved.bytes}: room on the volume that clients' records must leave
 * @param timeoutMs {@code barnabas.log.dir.timeout.ms}: the time without progress after which the directory hangs
 */
public record LogDirLimits(long unflushedBytes, long reservedBytes, long timeoutMs) {}
