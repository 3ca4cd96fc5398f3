package io.barnabas.server.replica;

import io.barnabas.server.quota.ReplicationQuotaManager;
import io.barnabas.server.replica.roles.ReplicaFetchers;
import java.util.function.LongSupplier;

/**
 * The services through which replicas reach the rest of the cluster.
 *
 * @param brokerEpoch the epoch of this broker's registration, -1 while there is none
 * @param fetchers replicate the partitions that this broker follows
 * @param inSyncReplicas takes proposals of in-sync sets to the controller
 * @param leaderQuota limits the records sent to followers that are not in sync (KIP-73)
 * @param alterLogDirsQuota limit on copying from one of this broker's log directories to another (KIP-113)
 */
public record ReplicaPeers(
        LongSupplier brokerEpoch,
        ReplicaFetchers fetchers,
        InSyncReplicas inSyncReplicas,
        ReplicationQuotaManager leaderQuota,
        ReplicationQuotaManager alterLogDirsQuota) {
    /** Creates the services without replication quotas. */
    public ReplicaPeers(LongSupplier brokerEpoch, ReplicaFetchers fetchers, InSyncReplicas inSyncReplicas) {
        this(brokerEpoch, fetchers, inSyncReplicas, unlimited(), unlimited());
    }

    private static ReplicationQuotaManager unlimited() {
        return new ReplicationQuotaManager(1, 1, () -> 0);
    }
}
