package io.barnabas.feature.transaction.rules;

import io.barnabas.coordinator.common.CoordinatorMemory;

/**
 * The settings of the transaction coordinator.
 *
 * @param brokerId this broker's, for log lines
 * @param maxTimeoutMs transaction.max.timeout.ms: longest transaction that a producer may ask for
 * @param expirationMs transactional.id.expiration.ms: the time after which an unused id is removed
 * @param memory shared by all shards of the broker
 */
public record TransactionConfig(int brokerId, int maxTimeoutMs, long expirationMs, CoordinatorMemory memory) {}
