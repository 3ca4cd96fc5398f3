package io.barnabas.server.replica.logs;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.replica.hosted.HostedPartition;
import io.barnabas.server.replica.hosted.PartitionRegistry;
import io.barnabas.storage.log.LogRepair;
import io.barnabas.storage.log.PartitionLog;
import io.barnabas.storage.producer.ProducerStateEntry;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Lets queries wait for a partition's disk without blocking a thread that other disks need. Thread-safe. */
public final class DiskQueries {
    private final PartitionRegistry partitions;
    private final PartitionLogs logs;

    public DiskQueries(PartitionRegistry partitions, PartitionLogs logs) {
        this.partitions = partitions;
        this.logs = logs;
    }

    /** See {@link LogRepair#confirmIntact}. */
    public boolean confirmIntact(TopicPartition tp) {
        return logs.repair(tp).filter(LogRepair::confirmIntact).isPresent();
    }

    /** The threads of the partition's log directory while that is stalled but does not hang, or else null. */
    public @Nullable Executor threadsOfStalledDisk(String topic, int partition) {
        HostedPartition hosted = partitions.get(topic, partition);
        PartitionLog log = hosted != null && hosted.isStalled() && !hosted.isHanging()
                ? hosted.partition().log()
                : null;
        return log == null ? null : log.diskThreads();
    }

    /**
     * Reads the producers in an event of the partition's owner, because an append that waits for the disk holds the log's lock.
     *
     * @throws ApiException KAFKA_STORAGE_ERROR if the disk hangs or too many events wait, or as {@code ReplicaManager#partition}
     */
    public CompletableFuture<List<ProducerStateEntry>> activeProducers(String topic, int partition) {
        HostedPartition hosted = partitions.getOrThrow(topic, partition);
        return CompletableFuture.supplyAsync(hosted.partition()::activeProducers, event -> {
            if (hosted.isHanging() || !hosted.execute(event)) {
                throw new ApiException(Errors.KAFKA_STORAGE_ERROR);
            }
        });
    }
}
