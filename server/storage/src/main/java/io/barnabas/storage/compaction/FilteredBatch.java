package io.barnabas.storage.compaction;

import io.barnabas.common.record.Compression;
import io.barnabas.common.record.LegacyBatchBuilder;
import io.barnabas.common.record.Record;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.common.record.TimestampType;
import io.barnabas.common.record.compression.BufferSupplier;
import java.util.BitSet;
import java.util.Iterator;
import java.util.OptionalLong;

/** Writes a batch again with some of its records, in its format. Its offsets, sequence numbers and epochs stay. */
final class FilteredBatch {
    private FilteredBatch() {}

    /**
     * Returns a copy of the batch with only the kept records.
     *
     * @param kept the indexes of the records that stay, at least one
     * @param newDeleteHorizonMs empty to keep the batch's own, if it has one
     */
    static RecordBatch of(RecordBatch batch, BitSet kept, OptionalLong newDeleteHorizonMs, BufferSupplier buffers) {
        if (batch.magic() < RecordBatch.MAGIC_VALUE_V2) {
            LegacyBatchBuilder builder = new LegacyBatchBuilder(
                    batch.magic(), Compression.of(batch.compressionType()), batch.timestampType());
            Iterator<Record> records = batch.iterator(buffers);
            for (int index = 0; records.hasNext(); index++) {
                Record record = records.next();
                if (kept.get(index)) {
                    builder.append(record);
                }
            }
            return builder.build().firstBatch();
        }
        RecordBatchBuilder builder = new RecordBatchBuilder(
                        Compression.of(batch.compressionType()), batch.isCompressed() ? 512 : batch.sizeInBytes() + 64)
                .baseOffset(batch.baseOffset())
                .producerState(batch.producerId(), batch.producerEpoch(), batch.baseSequence())
                .transactional(batch.isTransactional())
                .control(batch.isControlBatch())
                .partitionLeaderEpoch(batch.partitionLeaderEpoch());
        if (batch.timestampType() == TimestampType.LOG_APPEND_TIME) {
            builder.logAppendTime(batch.maxTimestamp());
        }
        if (newDeleteHorizonMs.isPresent()) {
            builder.deleteHorizonMs(newDeleteHorizonMs.getAsLong());
        } else if (batch.hasDeleteHorizonMs()) {
            builder.deleteHorizonMs(batch.baseTimestamp());
        }
        return builder.appendFrom(batch, kept, buffers)
                .lastOffset(batch.lastOffset())
                .build()
                .firstBatch();
    }
}
