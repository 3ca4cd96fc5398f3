package io.barnabas.server.metrics;

import io.barnabas.common.metrics.MetricName;
import io.barnabas.partition.Leader;
import io.barnabas.partition.Partition;
import io.barnabas.storage.log.PartitionLog;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * A value that every partition of this broker has. There may be tens of thousands of partitions, so nothing is stored for them.
 *
 * @param name the metric's name without the tags of the partition
 * @param isInt whether Apache Kafka shows it as an {@link Integer} instead of a {@link Long}
 * @param value calculates it without blocking
 */
public record PartitionMetric(MetricName name, boolean isInt, ToLongFunction<Partition> value) {
    /** All metrics of a partition, as Apache Kafka has them. Only the leader of a partition has values other than 0 for its replicas. */
    public static final List<PartitionMetric> ALL = List.of(
            ofPartition("UnderReplicated", true, partition -> is(isUnderReplicated(partition))),
            ofPartition("InSyncReplicasCount", true, PartitionMetric::inSyncReplicas),
            ofPartition("ReplicasCount", true, PartitionMetric::replicas),
            ofPartition(
                    "UnderMinIsr", true, partition -> is(partition.inSyncSet().isUnderMinIsr())),
            ofPartition("AtMinIsr", true, partition -> is(isAtMinIsr(partition))),
            ofPartition("LastStableOffsetLag", false, PartitionMetric::lastStableOffsetLag),
            ofLog("NumLogSegments", true, PartitionLog::numberOfSegments),
            ofLog("LogStartOffset", false, PartitionLog::logStartOffset),
            ofLog("LogEndOffset", false, PartitionLog::logEndOffset),
            ofLog("Size", false, PartitionLog::size));

    private static PartitionMetric ofPartition(String name, boolean isInt, ToLongFunction<Partition> value) {
        return new PartitionMetric(MetricName.of("kafka.cluster", "Partition", name), isInt, value);
    }

    private static PartitionMetric ofLog(String name, boolean isInt, ToLongFunction<PartitionLog> value) {
        return new PartitionMetric(MetricName.of("kafka.log", "Log", name), isInt, partition -> {
            PartitionLog log = partition.log();
            return log == null ? 0 : value.applyAsLong(log);
        });
    }

    /** The value in Apache Kafka's class, to which reporters cast it. */
    Number boxed(Partition partition) {
        long number = value.applyAsLong(partition);
        if (isInt) {
            return (int) number;
        }
        return number;
    }

    private static long is(boolean condition) {
        return condition ? 1 : 0;
    }

    /** Whether this broker leads the partition, and a replica is missing from its ISR. */
    public static boolean isUnderReplicated(Partition partition) {
        return partition.state() instanceof Leader leader
                && leader.isr().size() < leader.followers().size() + 1;
    }

    /** Whether this broker leads the partition, and its ISR has exactly the minimum size for acks=all. */
    public static boolean isAtMinIsr(Partition partition) {
        return partition.state() instanceof Leader leader
                && leader.isr().size() == partition.log().config().minInSyncReplicas();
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
