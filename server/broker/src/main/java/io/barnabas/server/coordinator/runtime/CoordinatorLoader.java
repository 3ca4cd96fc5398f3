package io.barnabas.server.coordinator.runtime;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.EndTransactionMarker;
import io.barnabas.common.record.FileRecords;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.coordinator.common.CoordinatorShard;
import io.barnabas.storage.log.FetchDataInfo;
import io.barnabas.storage.log.FetchIsolation;
import io.barnabas.storage.log.PartitionLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Loads one partition of a coordinator's topic into a shard, in reads of limited size. It replays records, transactional records
 * and transaction markers in the order of the log.
 */
final class CoordinatorLoader {
    /**
     * The number of records and bytes read.
     *
     * @param records the number of records that changed the shard
     * @param bytes the number of bytes read
     */
    record Summary(long records, long bytes) {}

    private final TopicPartition topicPartition;
    private final Supplier<PartitionLog> currentLog;
    private final CoordinatorShard shard;
    private final RecordSerde serde;
    private final LoadReporter<?> reporter;
    private final Set<Short> unknownTypes = new HashSet<>();
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    /** The next offset to read; -1 before the first read. */
    private long offset = -1;

    private long records;
    private long bytes;

    /**
     * @param currentLog asked before each read, because a move to another log directory replaces the log
     * @param reporter notified of records with unknown types
     */
    CoordinatorLoader(
            TopicPartition topicPartition,
            Supplier<PartitionLog> currentLog,
            CoordinatorShard shard,
            RecordSerde serde,
            LoadReporter<?> reporter) {
        this.topicPartition = topicPartition;
        this.currentLog = currentLog;
        this.shard = shard;
        this.serde = serde;
        this.reporter = reporter;
    }

    /**
     * Reads everything. The next call reads what was appended since.
     *
     * @param bufferBytes offsets.load.buffer.size; a single batch may be larger
     * @param wanted checked between two reads; false ends the loading
     * @return null if the loading was cancelled
     * @throws IOException when the disk fails
     * @throws RuntimeException when what lies there is not what a coordinator writes
     */
    Summary load(int bufferBytes, BooleanSupplier wanted) throws IOException {
        offset = Math.max(offset, currentLog.get().logStartOffset());
        while (wanted.getAsBoolean()) {
            PartitionLog log = currentLog.get();
            long end = log.logEndOffset();
            if (offset >= end) {
                return new Summary(records, bytes);
            }
            FetchDataInfo piece = log.read(offset, bufferBytes, FetchIsolation.LOG_END, true);
            // An empty segment above a gap of compaction ends the log above its last batch.
            boolean isEnd = piece.records().sizeInBytes() == 0;
            long next = isEnd ? end : replay(inMemory(piece), offset);
            if (next == offset) {
                throw new CorruptRecordException(
                        "No whole batch at offset " + offset + ", though the log goes on to " + end);
            }
            offset = next;
        }
        return null;
    }

    /** Whether {@link #load} would read nothing. */
    boolean isAtEnd() {
        return offset >= currentLog.get().logEndOffset();
    }

    private MemoryRecords inMemory(FetchDataInfo piece) throws IOException {
        if (!(piece.records() instanceof FileRecords file)) {
            return (MemoryRecords) piece.records();
        }
        if (buffer.capacity() < file.sizeInBytes()) {
            buffer = ByteBuffer.allocate(file.sizeInBytes());
        }
        buffer.clear().limit(file.sizeInBytes());
        file.readInto(buffer, 0);
        return new MemoryRecords(buffer.flip());
    }

    /** Replays the batches of one read. Returns the next offset to read. */
    private long replay(MemoryRecords piece, long from) {
        long next = from;
        long gapStart = -1;
        for (RecordBatch batch : piece.batches()) {
            batch.ensureValid();
            // The checksum does not cover the offset.
            if (next > from && batch.headerOffset() < next) {
                throw new CorruptRecordException("The batch behind offset " + (next - 1) + " has a lower offset");
            }
            gapStart = batch.headerOffset() > next ? next : -1;
            if (batch.isControlBatch()) {
                endTransaction(batch);
            } else {
                for (Record record : batch) {
                    if (record.offset() >= from) {
                        take(batch, record);
                    }
                }
            }
            bytes += batch.sizeInBytes();
            next = batch.nextOffset();
        }
        if (gapStart > from) {
            // The last offset may be too high, which would skip batches. The log checks the first batch of a read.
            currentLog.get().read(gapStart, 1, FetchIsolation.LOG_END, false);
        }
        return next;
    }

    private void take(RecordBatch batch, Record record) {
        CoordinatorRecord content;
        try {
            content = serde.read(record.key(), record.value());
        } catch (SchemaException e) {
            throw new CorruptRecordException("The record at offset " + record.offset() + ": " + e.getMessage());
        }
        if (content == null) {
            noteUnknownType(RecordSerde.keyVersion(record.key()), record.offset());
        } else {
            if (batch.isTransactional()) {
                shard.replayTransactional(batch.producerId(), record.offset(), record.timestamp(), content);
            } else {
                shard.replay(record.offset(), record.timestamp(), content);
            }
            records++;
        }
    }

    private void endTransaction(RecordBatch batch) {
        EndTransactionMarker marker = batch.endTransactionMarker();
        if (marker != null) {
            shard.replayMarker(
                    batch.producerId(), batch.baseOffset(), marker.controlType() == ControlRecordType.COMMIT);
        }
    }

    private void noteUnknownType(short keyVersion, long offset) {
        if (unknownTypes.add(keyVersion)) {
            reporter.onUnknownType(topicPartition, keyVersion, offset);
        }
    }
}
