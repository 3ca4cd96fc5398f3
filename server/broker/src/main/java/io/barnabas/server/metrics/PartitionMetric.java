package io.barnabas.server.metrics;

import io.barnabas.common.metrics.MetricName;
import io.barnabas.partition.Leader;
import io.barnabas.partition.Partition;
import io.barnabas.storage.log.PartitionLog;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * A value that every partition of this broker has. There may be tens of thousands of partitions, so nothing is stored for
 * them.
 *
 * @param name without the tags of the partition
 * @param value calculates it without blocking
 */
public record PartitionMetric(MetricName name, ToLongFunction<Partition> value) {
    /** All of them, as Apache Kafka has them. Only the leader of a partition has values other than 0 for its replicas. */
    public static final List<PartitionMetric> ALL = List.of(
            ofPartition("UnderReplicated", partition -> is(isUnderReplicated(partition))),
            ofPartition("InSyncReplicasCount", PartitionMetric::inSyncReplicas),
            ofPartition("ReplicasCount", PartitionMetric::replicas),
            ofPartition("UnderMinIsr", partition -> is(partition.inSyncSet().isUnderMinIsr())),
            ofPartition("AtMinIsr", partition -> is(isAtMinIsr(partition))),
            ofPartition("LastStableOffsetLag", PartitionMetric::lastStableOffsetLag),
            ofLog("NumLogSegments", PartitionLog::numberOfSegments),
            ofLog("LogStartOffset", PartitionLog::logStartOffset),
            ofLog("LogEndOffset", PartitionLog::logEndOffset),
            ofLog("Size", PartitionLog::size));

    private static PartitionMetric ofPartition(String name, ToLongFunction<Partition> value) {
        return new PartitionMetric(MetricName.of("kafka.cluster", "Partition", name), value);
    }

    private static PartitionMetric ofLog(String name, ToLongFunction<PartitionLog> value) {
        return new PartitionMetric(MetricName.of("kafka.log", "Log", name), partition -> {
            PartitionLog log = partition.log();
            return log == null ? 0 : value.applyAsLong(log);
        });
    }

    private static long is(boolean condition) {
        return condition ? 1 : 0;
    }

    /** Whether this broker leads a partition that lacks an in-sync replica. */
    public static boolean isUnderReplicated(Partition partition) {
        return partition.state() instanceof Leader leader
                && leader.isr().size() < leader.followers().size() + 1;
    }

    /** Whether one more failure leaves too few in-sync replicas for acks=all. */
    public static boolean isAtMinIsr(Partition partition) {
        return partition.state() instanceof Leader leader
                && leader.isr().size() == partition.log().minInSyncReplicas();
    }

    private static long inSyncReplicas(Partition partition) {
        return partition.state() instanceof Leader leader ? leader.isr().size() : 0;
    }

    private static long replicas(Partition partition) {
        return partition.state() instanceof Leader leader ? leader.followers().size() + 1 : 0;
    }

    private static long lastStableOffsetLag(Partition partition) {
        PartitionLog log = partition.log();
        return partition.state() instanceof Leader ? log.highWatermark() - log.lastStableOffset() : 0;
    }
}
