package io.barnabas.server.replica;

import io.barnabas.server.config.HeapShare;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.ReplicationConfigs;
import io.barnabas.server.config.keys.TransactionConfigs;
import io.barnabas.server.replica.reads.RackAwareReplicaSelector;

/**
 * The settings of {@link ReplicaManager}.
 *
 * @param brokerId this broker
 * @param replicaLagTimeMaxMs replica.lag.time.max.ms
 * @param rackAwareReads whether consumers are sent to in-sync replicas in their own rack (KIP-392)
 * @param maxTransactionTimeoutMs transaction.max.timeout.ms
 * @param stateHeap the heap for the state of producers and coordinators
 */
public record ReplicaManagerConfig(
        int brokerId,
        long replicaLagTimeMaxMs,
        boolean rackAwareReads,
        long maxTransactionTimeoutMs,
        HeapShare stateHeap) {

    /** Reads the settings from the broker's configuration. */
    public static ReplicaManagerConfig of(int brokerId, KafkaConfig config, HeapShare stateHeap) {
        return new ReplicaManagerConfig(
                brokerId,
                config.replication().lagTimeMaxMs(),
                RackAwareReplicaSelector.CLASS_NAME.equals(config.get(ReplicationConfigs.REPLICA_SELECTOR_CLASS)),
                config.get(TransactionConfigs.TRANSACTION_MAX_TIMEOUT_MS),
                stateHeap);
    }
}
