package io.barnabas.server.replica;

import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.diagnosis.ProblemGauge;
import io.barnabas.partition.Leader;
import io.barnabas.partition.Offline;
import io.barnabas.server.metrics.PartitionMetric;
import io.barnabas.server.replica.hosted.HostedPartition;
import io.barnabas.server.replica.hosted.PartitionRegistry;
import io.barnabas.storage.log.PartitionLog;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/** Publishes how many partitions of this broker are in which state. Each value is counted when it is read. */
final class ReplicaMetrics {
    /** A transaction is late when it exceeds the maximum transaction time-out by this much. */
    private static final long LATE_BUFFER_MS = 5 * 60 * 1000L;

    private final Metrics metrics;
    private final PartitionRegistry partitions;

    private ReplicaMetrics(Metrics metrics, PartitionRegistry partitions) {
        this.metrics = metrics;
        this.partitions = partitions;
    }

    /**
     * Registers the gauges.
     *
     * @param maxTransactionTimeoutMs transaction.max.timeout.ms
     */
    static void register(Metrics metrics, PartitionRegistry partitions, long maxTransactionTimeoutMs) {
        ReplicaMetrics replicas = new ReplicaMetrics(metrics, partitions);
        replicas.count("PartitionCount", hosted -> true);
        replicas.count("LeaderCount", ReplicaMetrics::leads);
        replicas.count(
                "OfflineReplicaCount",
                hosted -> hosted.partition().state() instanceof Offline offline && offline.logFailed());
        replicas.count("UnderReplicatedPartitions", hosted -> PartitionMetric.isUnderReplicated(hosted.partition()));
        replicas.count(
                "UnderMinIsrPartitionCount",
                hosted -> hosted.partition().inSyncSet().isUnderMinIsr());
        replicas.count("AtMinIsrPartitionCount", hosted -> PartitionMetric.isAtMinIsr(hosted.partition()));
        replicas.count("ReassigningPartitions", hosted -> leads(hosted) && hosted.isReassigning());
        replicas.sum(ProblemGauge.LATE_TRANSACTIONS.metricName(), hosted -> {
            PartitionLog log = hosted.partition().log();
            return leads(hosted) && log.isUnstableFor(maxTransactionTimeoutMs + LATE_BUFFER_MS) ? 1 : 0;
        });
        replicas.sum("ProducerIdCount", hosted -> {
            PartitionLog log = hosted.partition().log();
            return log == null ? 0 : log.producerCount();
        });
    }

    private static boolean leads(HostedPartition hosted) {
        return hosted.partition().state() instanceof Leader;
    }

    private void count(String name, Predicate<HostedPartition> isCounted) {
        sum(name, hosted -> isCounted.test(hosted) ? 1 : 0);
    }

    private void sum(String name, ToIntFunction<HostedPartition> value) {
        sum(MetricName.of("kafka.server", "ReplicaManager", name), value);
    }

    private void sum(MetricName name, ToIntFunction<HostedPartition> value) {
        metrics.gauge(name, () -> {
            int[] sum = new int[1];
            partitions.forEach((tp, hosted) -> sum[0] += value.applyAsInt(hosted));
            return sum[0];
        });
    }
}
