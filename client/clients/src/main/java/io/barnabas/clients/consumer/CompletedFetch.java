package io.barnabas.clients.consumer;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.fetch.CommittedFilter;
import io.barnabas.common.message.FetchResponseData.AbortedTransaction;
import io.barnabas.common.record.BatchReader;
import io.barnabas.common.record.CorruptRecordException;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.TimestampType;
import io.barnabas.common.record.UpConverter;
import io.barnabas.common.record.compression.BufferSupplier;
import java.util.Iterator;
import java.util.List;

/** The fetched records of one partition. The consumer takes them in portions. */
final class CompletedFetch {
    private final TopicPartition partition;
    private final boolean checkCrcs;
    private final BufferSupplier buffers;
    private final Iterator<RecordBatch> batches;
    private final CommittedFilter committed;
    private final long endOffset;
    private RecordBatch batch;
    private BatchReader records;
    private TimestampType timestampType;
    private int batchEpoch;
    /** Whether the reader's current record has not been returned yet. */
    private boolean pending;

    private RuntimeException failure;
    private long nextOffset;
    private int lastEpoch;
    private boolean drained;

    CompletedFetch(
            TopicPartition partition,
            long fetchOffset,
            int fetchEpoch,
            MemoryRecords data,
            List<AbortedTransaction> abortedTransactions,
            ConsumerConfig config,
            BufferSupplier buffers) {
        this.partition = partition;
        this.nextOffset = fetchOffset;
        this.lastEpoch = fetchEpoch;
        this.checkCrcs = config.flag(ConsumerConfig.CHECK_CRCS);
        this.buffers = buffers;
        this.batches = data.batches().iterator();
        this.endOffset = endOf(data, fetchOffset);
        this.committed = new CommittedFilter(config.readCommitted() ? abortedTransactions : null);
    }

    private static long endOf(MemoryRecords data, long fetchOffset) {
        long end = fetchOffset;
        try {
            for (RecordBatch each : data.batches()) {
                end = Math.max(end, each.nextOffset());
            }
        } catch (CorruptRecordException e) {
            // The consumer gets the records before the damage first, and then this exception from drainTo.
        }
        return end;
    }

    /** The offset after the last batch. */
    long endOffset() {
        return endOffset;
    }

    TopicPartition partition() {
        return partition;
    }

    /** The offset after the last record that was returned or skipped. */
    long nextOffset() {
        return nextOffset;
    }

    /** Epoch of the leader that wrote the last returned record, or the epoch of the position; -1 if unknown. */
    int lastEpoch() {
        return lastEpoch;
    }

    boolean isDrained() {
        return drained;
    }

    /** Drops the records that have not been returned. */
    void discard() {
        drained = true;
        closeBatch();
    }

    /**
     * Returns up to {@code max} records. An invalid record throws when it is the next one, and again each time until
     * the position has moved past it.
     *
     * @return how many
     * @throws CorruptRecordException when a batch is damaged
     */
    <K, V> int drainTo(int max, RecordReader<K, V> reader, List<ConsumerRecord<K, V>> into) {
        int count = 0;
        try {
            while (count < max && advance()) {
                into.add(reader.read(partition, records, timestampType, batchEpoch, 0));
                pending = false;
                nextOffset = records.offset() + 1;
                lastEpoch = batchEpoch;
                count++;
            }
        } catch (RuntimeException e) {
            if (count == 0) {
                throw e;
            }
        }
        return count;
    }

    /** Advances to the next record to return. Returns false if there is none. */
    private boolean advance() {
        if (failure != null) {
            throw failure;
        }
        try {
            while (!pending && !drained) {
                if (records == null || !records.next()) {
                    nextBatch();
                } else {
                    pending = records.offset() >= nextOffset;
                }
            }
            return pending;
        } catch (RuntimeException e) {
            failure = e;
            throw e;
        }
    }

    private void closeBatch() {
        pending = false;
        if (records != null) {
            records.close();
            records = null;
        }
    }

    private void nextBatch() {
        closeBatch();
        if (batch != null) {
            // Compaction may have removed the batch's last records. The position still moves to its end.
            nextOffset = Math.max(nextOffset, batch.nextOffset());
            lastEpoch = batch.partitionLeaderEpoch();
            batch = null;
        }
        if (!batches.hasNext()) {
            drained = true;
            return;
        }
        batch = batches.next();
        if (checkCrcs) {
            ensureValid(partition, batch);
        }
        if (committed.accepts(batch)) {
            records = new BatchReader(inNewestFormat(batch, buffers), buffers);
            timestampType = batch.timestampType();
            batchEpoch = batch.partitionLeaderEpoch();
        }
    }

    /** Logs of old brokers may have older formats. They are rare, so they are converted. */
    static RecordBatch inNewestFormat(RecordBatch read, BufferSupplier buffers) {
        return read.magic() == RecordBatch.CURRENT_MAGIC_VALUE ? read : UpConverter.convertStored(read, buffers);
    }

    static void ensureValid(TopicPartition partition, RecordBatch batch) {
        if (!batch.isValid()) {
            throw new CorruptRecordException("Record batch for partition " + partition + " at offset "
                    + batch.baseOffset() + " is invalid, its checksum does not fit");
        }
    }
}
