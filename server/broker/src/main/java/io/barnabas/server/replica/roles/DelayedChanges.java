package io.barnabas.server.replica.roles;

import io.barnabas.server.replica.hosted.PartitionRegistry;
import io.barnabas.server.replica.logs.PartitionLogs;

/** The parts that keep roles and stops for later, because a disk is stalled. */
public record DelayedChanges(WaitingRoles roles, DiskSteps steps, StalledReplicas stalled) {
    public static DelayedChanges of(
            int brokerId, PartitionRegistry partitions, PartitionLogs logs, ReplicaFetchers fetchers) {
        WaitingRoles roles = new WaitingRoles(brokerId);
        DiskSteps steps = new DiskSteps(logs);
        return new DelayedChanges(
                roles, steps, new StalledReplicas(brokerId, partitions, logs, roles, steps, fetchers));
    }
}
