package io.barnabas.server.coordinator.runtime;

import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.coordinator.common.CoordinatorLog;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.common.TransactionalProducer;
import io.barnabas.partition.Partition;
import io.barnabas.server.replica.hosted.OwnedPartition;
import io.barnabas.storage.producer.VerificationGuard;
import java.util.List;
import java.util.function.Consumer;

/** Appends a shard's records to its partition. */
final class TopicPartitionLog implements CoordinatorLog {
    private final OwnedPartition owned;
    private final RecordSerde serde;
    private final Compression compression;
    private final short requiredAcks;
    private final Consumer<List<CoordinatorRecord>> onAppended;

    /**
     * @param requiredAcks offsets.commit.required.acks: with -1 the in-sync set must be large enough, and is waited for
     * @param onAppended receives all records that were appended
     */
    TopicPartitionLog(
            OwnedPartition owned,
            RecordSerde serde,
            Compression compression,
            short requiredAcks,
            Consumer<List<CoordinatorRecord>> onAppended) {
        this.onAppended = onAppended;
        this.owned = owned;
        this.serde = serde;
        this.compression = compression;
        this.requiredAcks = requiredAcks;
    }

    @Override
    public boolean isOnOwner() {
        return owned.partition().isOnOwner();
    }

    @Override
    public long append(List<CoordinatorRecord> records, long timestampMs) {
        return append(new RecordBatchBuilder(compression), records, timestampMs, null);
    }

    /** Appends a transactional batch. It has no sequence numbers, because a coordinator writes each batch just once. */
    @Override
    public long appendTransactional(TransactionalProducer producer, List<CoordinatorRecord> records, long timestampMs) {
        RecordBatchBuilder batch = new RecordBatchBuilder(compression)
                .producerState(producer.producerId(), producer.producerEpoch(), RecordBatch.NO_SEQUENCE)
                .transactional(true);
        return append(batch, records, timestampMs, producer.guard());
    }

    private long append(
            RecordBatchBuilder batch, List<CoordinatorRecord> records, long timestampMs, VerificationGuard guard) {
        for (int i = 0; i < records.size(); i++) {
            CoordinatorRecord record = records.get(i);
            batch.append(timestampMs, serde.writeKey(record), serde.writeValue(record));
        }
        long firstOffset = owned.append(batch.build(), requiredAcks, guard).firstOffset();
        onAppended.accept(records);
        return firstOffset;
    }

    @Override
    public Errors acknowledgement(long endOffset) {
        // Only the current term calls this.
        // Its records stay in the log as long as this broker leads without interruption.
        Partition partition = owned.partition();
        return requiredAcks == Partition.ACKS_ALL
                ? partition.acknowledgement(endOffset, partition.state().leaderEpoch())
                : Errors.NONE;
    }

    @Override
    public long highWatermark() {
        return requiredAcks == Partition.ACKS_ALL ? owned.partition().log().highWatermark() : endOffset();
    }

    @Override
    public long endOffset() {
        return owned.partition().log().logEndOffset();
    }
}
