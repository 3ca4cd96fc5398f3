package io.barnabas.server.replica;

/** The parts that keep roles and stops for later, because a log is loading or its disk is stalled. */
record DelayedChanges(WaitingRoles roles, DiskSteps steps, StalledReplicas stalled) {
    static DelayedChanges of(int brokerId, PartitionRegistry partitions, PartitionLogs logs, ReplicaFetchers fetchers) {
        WaitingRoles roles = new WaitingRoles(brokerId);
        DiskSteps steps = new DiskSteps(logs);
        return new DelayedChanges(
                roles, steps, new StalledReplicas(brokerId, partitions, logs, roles, steps, fetchers));
    }
}
