package io.barnabas.server.replica.append;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.coordinator.common.TransactionVersion;
import io.barnabas.partition.Partition;
import io.barnabas.server.replica.hosted.HostedPartition;
import io.barnabas.storage.log.AppendContext;
import io.barnabas.storage.log.LogAppendInfo;
import java.util.Collection;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Writes the end of a producer's transaction to its partitions: one control batch for each (KIP-98). It is complete
 * when all in-sync replicas have the batches.
 */
public final class TransactionMarkerOperation extends ProduceOperation {
    private final Marker marker;
    private final Consumer<TransactionMarkerOperation> done;

    /**
     * The content of a marker.
     *
     * @param producerId the producer whose transaction ends
     * @param producerEpoch the epoch from which on the producer may write; older ones are fenced
     * @param committed whether the transaction is committed, else it is aborted
     * @param coordinatorEpoch leader epoch of the coordinator's partition of {@code __transaction_state}
     * @param version 2 if the epoch is newer than that of the transaction's records
     */
    public record Marker(
            long producerId, short producerEpoch, boolean committed, int coordinatorEpoch, TransactionVersion version) {
        /** A batch that holds the marker. */
        MemoryRecords records(long timestampMs) {
            ControlRecordType type = committed ? ControlRecordType.COMMIT : ControlRecordType.ABORT;
            return MemoryRecords.withEndTransactionMarker(
                    0, timestampMs, producerId, producerEpoch, new EndTransactionMarker(type, coordinatorEpoch));
        }
    }

    /**
     * @param partitions where the transaction ends
     * @param timeoutMs how long the replicas may take, milliseconds
     * @param loop the event loop of the connection that asked
     * @param done called when all partitions have a result, on any thread
     */
    public TransactionMarkerOperation(
            Marker marker,
            Collection<TopicPartition> partitions,
            int timeoutMs,
            Executor loop,
            Consumer<TransactionMarkerOperation> done) {
        super(Partition.ACKS_ALL, timeoutMs, loop, partitions.size());
        this.marker = marker;
        this.done = done;
        for (TopicPartition partition : partitions) {
            add(partition.topic(), partition.partition(), MemoryRecords.EMPTY);
        }
    }

    /** Writes the batches; each partition gets its own, since its offsets are written into the bytes. */
    public void stamp(long timestampMs) {
        appends().forEach(append -> append.replaceRecords(marker.records(timestampMs)));
    }

    @Override
    AppendContext context() {
        return marker.version() == TransactionVersion.V2
                ? AppendContext.MARKER_THAT_RAISES_EPOCH
                : AppendContext.COORDINATOR;
    }

    /** Runs tasks at once, because a marker is written alone in any case. */
    @Override
    protected Executor turnEnd() {
        return Runnable::run;
    }

    @Override
    void onAppended(HostedPartition hosted, LogAppendInfo info) {
        hosted.onTransactionMarker(
                marker.producerId(), marker.producerEpoch(), marker.committed(), info.lastOffset() + 1);
    }

    @Override
    protected void onRecordsAppended() {
        // The batches do not point into the request's bytes, so there is nothing to release.
    }

    @Override
    protected void onComplete() {
        done.accept(this);
    }

    @Override
    protected boolean isAbandoned() {
        return false;
    }
}
